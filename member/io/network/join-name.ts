import { lookup } from 'node:dns/promises';
import { formatHostPort, parseListenAddress } from './listen-address.ts';

/**
 * For a join list that is one name. The returned function gives the latest known addresses, and starts the next lookup.
 * A name that has one address or none is given as it is, so that a call to it reports the cause.
 */
export function joinNameLookup([name, ...others]: readonly string[]): (() => readonly string[]) | undefined {
  const parsed = parseListenAddress(name ?? '');
  if (name === undefined || others.length > 0 || !parsed.ok) return undefined;
  const { host, port } = parsed.value;
  let known: readonly string[] = [];
  let isLooking = false;
  const look = async (): Promise<void> => {
    isLooking = true;
    const found = await lookup(host, { all: true }).catch(() => []);
    // A member with addresses of both families must count once.
    const family = Math.min(...found.map((one) => one.family));
    const all = new Set(
      found.filter((one) => one.family === family).map(({ address }) => formatHostPort(address, port)),
    );
    known = all.size > 1 ? [...all] : [name];
    isLooking = false;
  };
  return () => {
    if (!isLooking) void look();
    return known;
  };
}
