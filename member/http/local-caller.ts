/**
 * Tells callers on this computer from all others. A member without logins serves only the former (rule D27).
 *
 * A caller is local if it comes from loopback or one of the computer's own addresses, and has no `Forwarded` or
 * `X-Forwarded-For` header. A request with the owner secret counts as a login. `allow-without-login` has no effect
 * while the configuration has a mistyped key for logins, TLS or secrets (rule D3).
 */
import type { IncomingHttpHeaders } from 'node:http';
import { isThisComputer } from '../io/senders/this-computer.ts';

export interface Caller {
  readonly headers: IncomingHttpHeaders;
  /** A connection that has been reset has no addresses. */
  readonly socket: { readonly remoteAddress?: string | undefined; readonly localAddress?: string | undefined };
}

export function isLocalCaller({ headers, socket: { remoteAddress, localAddress } }: Caller): boolean {
  // A proxy on this computer calls for somebody else.
  if (headers.forwarded !== undefined || headers['x-forwarded-for'] !== undefined) return false;
  if (remoteAddress === undefined) return false;

  return remoteAddress === localAddress || isThisComputer(remoteAddress.replace(/^::ffff:/, ''));
}
