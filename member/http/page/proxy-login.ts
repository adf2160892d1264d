/**
 * Takes the visitor's name from a proxy that has logged the person in (rule D44).
 *
 * The headers open nothing of the API. Without the right secret they are ignored, and the page asks for a password. The
 * proxy ends these logins, so the page has no *Log out*. The audit log shows a person's visit as a login, at most once
 * an hour on each member.
 */
import { createHash, timingSafeEqual } from 'node:crypto';

export interface ProxyLogin {
  /** The header in which the proxy names the person. */
  readonly header: string;
  readonly secret: string;
}

const secretHeader = 'x-kapacitor-proxy-secret';

/** Undefined unless the request proves that it comes from the proxy, and names exactly one person. */
export function nameFromProxy(proxy: ProxyLogin, header: (name: string) => string | undefined): string | undefined {
  const digest = (text: string): Buffer => createHash('sha256').update(text).digest();
  // Node reads a header's bytes as Latin-1.
  const read = (name: string): string => Buffer.from(header(name) ?? '', 'latin1').toString();
  if (proxy.secret === '' || !timingSafeEqual(digest(read(secretHeader)), digest(proxy.secret))) return undefined;
  const name = read(proxy.header.toLowerCase());
  // A comma means that the proxy has added its header to one that the sender has made up.
  return /^[^,\p{Cc}]{1,200}$/u.test(name) ? name : undefined;
}
