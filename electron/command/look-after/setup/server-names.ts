/** The names of a cluster's servers. Has no side effects. */
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { quotedArgument } from '../../arguments/options.ts';

/** A connection has room for this many addresses. */
const mostServers = 64;
const label = /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/;

/** Checks the names, and returns them in lower case. Whatever passes is harmless in a URL, a file and a shell. */
export function parseServers(words: readonly string[]): Result<readonly string[], string> {
  const malformed = words.find((word) => !isHostName(word.toLowerCase()));
  if (malformed !== undefined)
    return err(
      `${quotedArgument(malformed)} is no server's name; write it as hostname prints it, without a port, and put spaces between the names`,
    );

  const servers = words.map((word) => word.toLowerCase());
  const repeated = servers.find((server, index) => servers.indexOf(server) < index);
  if (repeated !== undefined) return err(`${repeated} is named twice; name each server once`);

  if (servers.length < 2 || servers.length > mostServers)
    return err(
      `a cluster needs 2 to ${mostServers} servers, and usually has 3; name them after the cluster's own name`,
    );
  return ok(servers);
}

/** Whether a cluster's name is made like a server's, as `kapacitor-1` beside `kapacitor-2`. It may have been left out. */
export function looksLikeServer(name: string, servers: readonly string[]): boolean {
  const patternOf = (text: string): string => text.replaceAll(/\d+/g, '#').replace(/-[a-z]$/, '-#');
  const domainOf = (text: string): string => text.split('.').slice(1).join('.');

  const own = name.toLowerCase();
  const hasSameDomain = (server: string): boolean => domainOf(own) !== '' && domainOf(own) === domainOf(server);
  return servers.some((server) => patternOf(server) === patternOf(own) || hasSameDomain(server));
}

/** A URL would read a name such as `10.1` as another address. */
function isHostName(name: string): boolean {
  const hasValidLabels = name.length <= 253 && name.split('.').every((part) => label.test(part));
  return hasValidLabels && hostOf(name) === name;
}

/** The host of a URL, of `host:port` or of a bare name. Empty if the text is none of these. */
export function hostOf(address: string): string {
  const url = `http://${address.replace(/^[a-z]+:\/\//i, '')}`;
  return URL.canParse(url) ? new URL(url).hostname : '';
}

/** Whether an address means whichever computer uses it. */
export function isLoopback(address: string): boolean {
  return /^((.+\.)?localhost\.?|127\.[\d.]+|0\.0\.0\.0|\[::1?\])$/.test(hostOf(address));
}
