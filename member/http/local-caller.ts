/** Tells callers on this computer from all others. A member without logins serves only the former (rule D27). */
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
