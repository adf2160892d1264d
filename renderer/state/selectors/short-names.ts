/** Shortens members' names without losing what tells them apart. */
import type { LabMember } from '../../../electron/contract/state.ts';

/** A name of this length fits wherever names are shown. */
const alwaysFits = 12;

/** Splits a long name after the words that another member's name begins with too. */
export function splitName(name: string, names: readonly string[]): readonly [shared: string, own: string] {
  const others = names.filter((other) => other !== name);
  const ends = name.length <= alwaysFits ? [] : Array.from(name.matchAll(/[^\p{L}\p{N}]/gu), ({ index }) => index);

  const at = ends.findLast((end) => others.some((other) => other.startsWith(name.slice(0, end)))) ?? 0;
  return [name.slice(0, at), name.slice(at)];
}

/** The name in at most `length` characters. */
export function shortName(name: string, names: readonly string[], length: number): string {
  if (name.length <= length) return name;

  const [shared, own] = splitName(name, names);
  const kept = shared === '' ? own : `${shared.slice(0, Math.max(0, length - own.length - 1))}…${own}`;
  return kept.length <= length ? kept : `${kept.slice(0, length - 1)}…`;
}

type Addressed = Pick<LabMember, 'name' | 'api'>;

/**
 * How the window calls a connection's member. Members on one host are told apart by their ports. Their names, which
 * commands accept and stored changes use, end in a number for that, as in `127.0.0.1:9093 #2`.
 */
export function shownName(name: string, members: readonly Addressed[]): string {
  const addresses = members.flatMap((member) =>
    URL.canParse(member.api) ? { name: member.name, url: new URL(member.api) } : [],
  );
  const url = addresses.find((address) => address.name === name)?.url;
  if (url === undefined) return name;

  const neighbours = addresses.filter((other) => other.name !== name && other.url.hostname === url.hostname);
  const differsByPort = neighbours.length > 0 && neighbours.every((other) => other.url.port !== url.port);
  if (!differsByPort) return name;

  const isIpAddress = /^[\d.]+$|^\[/.test(url.hostname);
  const host = isIpAddress ? url.hostname : url.hostname.replace(/\..*/, '');
  const usualPort = url.protocol === 'https:' ? '443' : '80';
  return `${host}:${url.port || usualPort}`;
}

/** Puts the shown names into a text, in place of the names that end in a number such as `#2`. */
export function withShownNames(text: string, members: readonly Addressed[]): string {
  const numbered = members.filter(({ name }) => name.includes(' #'));
  return numbered.reduce((result, { name }) => result.replaceAll(name, shownName(name, members)), text);
}
