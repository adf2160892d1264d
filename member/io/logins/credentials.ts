/**
 * Reads a request's credentials (users.md#who-may-call). They are verified in `admission.ts`.
 *
 * `Token` and `Bearer` mean the same. With Basic, the user `~subscriber` sends the token of an InfluxDB subscription as
 * its password. The access log shows the query parameter `p` as `[REDACTED]`.
 */
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Query } from '../network/query.ts';
import { readBasic } from '../network/basic-auth.ts';

/** The user name that InfluxDB's subscriptions send with their token. */
export const subscriber = '~subscriber';

export type Credentials =
  | { readonly kind: 'password'; readonly name: string; readonly password: string }
  /** A JSON Web Token. */
  | { readonly kind: 'bearer'; readonly token: string }
  | { readonly kind: 'subscription'; readonly token: string };

/** Returns the credentials, or the error text for a 401 response. */
export function readCredentials(authorization: string | undefined, query: Query): Result<Credentials, string> {
  if (authorization !== undefined) {
    const basic = loginIn(authorization);
    const [, token] = /^(?:Bearer|Token) (\S*)$/.exec(authorization) ?? [];
    if (basic === undefined && token !== undefined) return ok({ kind: 'bearer', token });
    if (basic?.name === '') return err('username required');
    if (basic?.name === subscriber) return ok({ kind: 'subscription', token: basic.password });
    if (basic !== undefined) return ok({ kind: 'password', ...basic });
  }
  const [name, password] = [query.get('u'), query.get('p')];
  if (name !== '' && password !== '') return ok({ kind: 'password', name, password });
  return err('unable to parse authentication credentials');
}

/** The clients of InfluxDB 2 and 3 have only a token, so it may be `name:password`. A JSON Web Token has no colon. */
function loginIn(authorization: string): ReturnType<typeof readBasic> {
  const [, name, password] = /^(?:Bearer|Token) ([^:]*):(.*)$/.exec(authorization) ?? [];
  if (name === undefined || password === undefined) return readBasic(authorization);
  // Node reads a header's bytes as Latin-1.
  const decoded = (text: string): string => Buffer.from(text, 'latin1').toString();
  return { name: decoded(name), password: decoded(password) };
}

/** The user name for the access log, or `-` if there are no credentials. Credentials are not verified here. */
export function nameForLog(authorization: string | undefined, query: Query): string {
  const basic = authorization === undefined ? undefined : loginIn(authorization);
  const name = basic?.name ?? query.get('u');
  return name === '' ? '-' : name;
}
