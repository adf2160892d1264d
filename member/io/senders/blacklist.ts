/** `kapacitord -blacklist-cidrs`: the addresses that outgoing HTTP requests may not reach. */
import { lookup, type LookupAddress } from 'node:dns';
import { BlockList, isIP, type LookupFunction } from 'node:net';
import { err, ok, type Result } from '../../base/errors/result.ts';

const privateRanges = [
  '0.0.0.0/8',
  '10.0.0.0/8',
  '127.0.0.0/8',
  '169.254.0.0/16',
  '172.16.0.0/12',
  '192.168.0.0/16',
  '::1/128',
  'fc00::/7',
  'fe80::/10',
];

/** A connection to one of these goes to the loopback address. */
const unspecified: ReadonlyMap<string, string> = new Map([
  ['0.0.0.0', '127.0.0.1'],
  ['::', '::1'],
]);

export class BlacklistError extends Error {
  constructor(address: string) {
    super(`the address ${address} is blocked by -blacklist-cidrs`);
  }
}

export interface Blacklist {
  /** False for a host name. Names are checked by `lookup`. */
  blocks(host: string): boolean;
  /**
   * Resolves a name to its allowed addresses. The connection uses these very addresses, so a name can't change between
   * the check and its use.
   */
  readonly lookup: LookupFunction;
}

/** Reads the flag's value. Null if it is empty. */
export function readBlacklist(text: string): Result<Blacklist | null, string> {
  if (text === '') return ok(null);
  const ranges = new BlockList();
  const items = text.split(',').map((item) => item.trim());
  for (const range of items.flatMap((item) => (item === 'private' ? privateRanges : [item]))) {
    const [, network = '', bits] = /^(.+)\/(\d{1,3})$/.exec(range) ?? [];
    if (isIP(network) === 0 || Number(bits) > (isIP(network) === 4 ? 32 : 128))
      return err(
        `-blacklist-cidrs: each item must be a range such as 10.0.0.0/8, or private, not ${JSON.stringify(range)}`,
      );
    ranges.addSubnet(network, Number(bits), familyOf(network));
  }
  const blocks = (host: string): boolean =>
    isIP(host) !== 0 &&
    [host, unspecified.get(host) ?? host].some((address) => ranges.check(address, familyOf(address)));
  return ok({
    blocks,
    lookup: (name, options, done) =>
      lookup(name, { ...options, all: true }, (error, found: readonly LookupAddress[]) => {
        if (error !== null) return done(error, []);
        const allowed = found.filter(({ address }) => !blocks(address));
        const [first] = allowed;
        if (first === undefined) return done(new BlacklistError(found[0]?.address ?? name), []);
        return options.all === true ? done(null, allowed) : done(null, first.address, first.family);
      }),
  });
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return isIP(address) === 4 ? 'ipv4' : 'ipv6';
}
