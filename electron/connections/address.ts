/** Parses an address entered by the user: either any format that KAPACITOR_URL allows, or just a host and port. */
import { isIPv6 } from 'node:net';
import { err, ok, type Result } from '../../member/base/errors/result.ts';

export interface Address {
  /** The URL, without credentials, query parameters or a trailing slash. */
  readonly url: string;
  readonly user: string | null;
  readonly password: string | null;
}

const defaultPort = '9092';

/** Splits a list of addresses at its commas. */
export function splitAddresses(text: string): string[] {
  return text.split(separatorIn(text)).map((word) => word.trim());
}

/** Matches the commas between addresses. A password may have commas too, before an `@` or in the parameter `p`. */
function separatorIn(text: string): RegExp {
  if (text.includes('@')) return /,(?=\s*https?:\/\/)/;
  return text.includes('?') ? /,(?=\s*(?:https?:\/\/|[\w.-]+:\d))/ : /,/;
}

/**
 * Splits an address into its URL and its login. The error never echoes the input, because it may contain a password.
 */
export function readAddress(text: string): Result<Address, string> {
  const trimmed = text
    .trim()
    .replace(/^KAPACITOR_URL=/, '')
    .replace(/^(['"])(.*)\1$/, '$2');
  const hasScheme = /^[a-z][a-z0-9+.-]*:\/\//i.test(trimmed);
  const host = isIPv6(trimmed) ? `[${trimmed}]` : trimmed;
  const whole = hasScheme ? trimmed : `http://${host}`;

  const url = trimmed !== '' && URL.canParse(whole) ? new URL(whole) : null;
  if (url === null || url.hostname === '') return err('This is not a valid address. Use the format https://host:9092.');
  if (!/^https?:$/.test(url.protocol)) return err('The address must begin with http:// or https://.');

  // As in KAPACITOR_URL, a whole URL without a port means the scheme's own. The URL class drops a typed port 80.
  const authority = whole.replace(/^[^/]*\/\//, '').replace(/[/?#].*/s, '');
  const hasPort = url.port !== '' || /:\d+$/.test(authority);
  if (!hasScheme && !hasPort) url.port = defaultPort;

  const user = decoded(url.username) || url.searchParams.get('u');
  const password = decoded(url.password) || url.searchParams.get('p');
  const path = url.pathname.replace(/(?<!\/)\/+$/, '').replace(/\/kapacitor\/v1.*/, '');
  return ok({ url: `${url.protocol}//${url.host}${path}`, user: user || null, password: password || null });
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
