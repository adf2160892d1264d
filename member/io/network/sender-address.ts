/** Where a request comes from, if a proxy may have passed it on. */
import { formatIp, parseIp } from '../../gossip/ip-address.ts';

/**
 * The address that the last proxy has seen, without its port. Whatever stands before it is the sender's own claim.
 * Undefined if no proxy has named one.
 */
export function forwardedAddress(header: (name: string) => string | undefined): string | undefined {
  const last = (name: string): string | undefined => header(name)?.split(',').at(-1);
  const named = last('x-forwarded-for') ?? /(?:^|[;\s])for=([^;]*)/i.exec(last('forwarded') ?? '')?.[1];
  return named === undefined ? undefined : plainAddress(named);
}

/** Takes off quotes, brackets, a zone and a port. A proxy may also write a name, such as `unknown`. */
export function plainAddress(text: string): string {
  const bare = text.trim().slice(0, 80).replaceAll('"', '');
  const host = (/^\[(.*)\]/.exec(bare)?.[1] ?? bare).replace(/%.*/, '');
  const withoutPort = host.replace(/:(?:\d+|_[\w.-]+)$/, '');
  const address = parseIp(host) ?? parseIp(withoutPort);
  return address === null ? withoutPort : formatIp(address);
}

/** One subscriber usually has a whole /64 of IPv6, and may use any address in it. */
export function senderOf(address: string): string {
  const bytes = parseIp(address);
  return bytes?.length === 16 ? `${formatIp(bytes.fill(0, 8))}/64` : address;
}
