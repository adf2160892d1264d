/** Reads proxy settings as 1.5.4 does: from HTTP_PROXY, HTTPS_PROXY and NO_PROXY, following Go's rules. */
import { request as httpRequest } from 'node:http';
import { Agent as HttpsAgent, request as httpsRequest, type AgentOptions } from 'node:https';
import { BlockList, isIP } from 'node:net';
import { unescape } from 'node:querystring';
import type { Duplex } from 'node:stream';
import { connect as connectTls } from 'node:tls';

export interface Proxy {
  /** `https:` if the connection to the proxy itself is encrypted. */
  readonly protocol: string;
  readonly hostname: string;
  readonly port: number;
  /** The value of `Proxy-Authorization`. Null if there are no credentials. */
  readonly authorization: string | null;
}

export type Environment = Readonly<Record<string, string | undefined>>;

/** Requests to this machine are never proxied. */
const loopback = ['127.0.0.0/8', '::1'];

/** Returns the proxy for a URL, or null for a direct connection. */
export function proxyFor(target: URL, environment: Environment): Proxy | null {
  const read = (name: string): string => environment[name] || environment[name.toLowerCase()] || '';
  const setting = read(target.protocol === 'https:' ? 'HTTPS_PROXY' : 'HTTP_PROXY');
  if (setting === '' || target.hostname === 'localhost') return null;
  const exceptions = [...loopback, ...read('NO_PROXY').toLowerCase().split(',')];
  if (exceptions.some((entry) => covers(entry.trim(), target))) return null;
  const text = setting.includes('://') ? setting : `http://${setting}`;
  if (!URL.canParse(text)) return null;
  const url = new URL(text);
  const login = `${unescape(url.username)}:${unescape(url.password)}`;
  return {
    protocol: url.protocol,
    hostname: withoutBrackets(url.hostname),
    port: portOf(url),
    authorization: url.username === '' ? null : `Basic ${Buffer.from(login).toString('base64')}`,
  };
}

/**
 * Whether an entry of NO_PROXY covers the URL. `example.org` matches the domain and its subdomains, `.example.org` and
 * `*.example.org` only the subdomains, `10.0.0.0/8` a range of addresses, and `*` everything. A name or an address may
 * have a port.
 */
function covers(entry: string, target: URL): boolean {
  if (entry === '*') return true;
  const host = withoutBrackets(target.hostname);
  const [, network, bits] = /^(.+)\/(\d+)$/.exec(entry) ?? [];
  if (network !== undefined) return isInRange(host, network, Number(bits));
  const [, named = entry, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
  if (named === '' || (port !== undefined && Number(port) !== portOf(target))) return false;
  const name = withoutBrackets(named).replace(/^\*\./, '.');
  if (isIP(name) !== 0 || isIP(host) !== 0) return isInRange(host, name);
  return name === host || host.endsWith(name.startsWith('.') ? name : `.${name}`);
}

/** Without `bits`, the range is that one address. */
function isInRange(host: string, network: string, bits?: number): boolean {
  const allBits = isIP(network) === 4 ? 32 : 128;
  if (isIP(host) === 0 || isIP(network) === 0 || (bits ?? 0) > allBits) return false;
  const familyOf = (address: string) => (isIP(address) === 4 ? 'ipv4' : 'ipv6');
  const range = new BlockList();
  range.addSubnet(network, bits ?? allBits, familyOf(network));
  return range.check(host, familyOf(host));
}

function portOf({ port, protocol }: URL): number {
  return port !== '' ? Number(port) : protocol === 'https:' ? 443 : 80;
}

function withoutBrackets(host: string): string {
  return host.replace(/^\[|\]$/g, '');
}

/** The name in a proxy's certificate. Node would take it from the `Host` header, which names the target. */
export function serverNameOf({ hostname }: Proxy): string {
  return isIP(hostname) === 0 ? hostname : '';
}

export function proxyHeaders({ authorization }: Proxy): Record<string, string> {
  return authorization === null ? {} : { 'Proxy-Authorization': authorization };
}

/** Tunnels TLS connections through a proxy. The proxy sees only the target's host and port, not the traffic. */
export class TunnelAgent extends HttpsAgent {
  readonly #proxy: Proxy;
  readonly #proxyTls: AgentOptions;

  /** `options` apply to the target, and `proxyTls` to an encrypted connection to the proxy. */
  constructor(proxy: Proxy, options: AgentOptions, proxyTls: AgentOptions) {
    super(options);
    this.#proxyTls = proxyTls;
    this.#proxy = proxy;
  }

  override createConnection(
    options: AgentOptions & { readonly host?: string; readonly servername?: string },
    done?: (error: Error | null, stream: Duplex) => void,
  ): undefined {
    const { protocol, hostname, port } = this.#proxy;
    const { host = '' } = options;
    const path = `${isIP(host) === 6 ? `[${host}]` : host}:${options.port ?? 443}`;
    const headers = { Host: path, ...proxyHeaders(this.#proxy) };
    const request = { method: 'CONNECT', hostname, port, path, headers, agent: false };
    const asked =
      protocol === 'https:'
        ? httpsRequest({ ...this.#proxyTls, ...request, servername: serverNameOf(this.#proxy) })
        : httpRequest(request);
    // The signature of `done` requires a stream even on failure. There is none, so pass the request in its place. This
    // is safe, because Node ignores that argument when there is an error.
    const fail = (reason: string): void => done?.(new Error(`proxy ${hostname}:${port}: ${reason}`), asked as never);
    asked.once('error', (error) => fail(error.message));
    asked.once('connect', ({ statusCode }, socket) => {
      if (statusCode === 200) return done?.(null, connectTls({ ...options, socket }));
      socket.destroy();
      fail(`answered with status ${statusCode} to CONNECT`);
    });
    asked.end();
    return undefined;
  }
}
