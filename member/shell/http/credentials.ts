/** Reads a request's credentials (http-api.md#who-may-call). They are verified in `users/admission.ts`. */
import { err, ok, type Result } from '../../base/result.ts';
import type { Query } from './query.ts';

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
    const words = authorization.split(' ');
    const [scheme = '', token = ''] = words;
    if (words.length === 2 && scheme === 'Bearer') return ok({ kind: 'bearer', token });
    const basic = readBasic(authorization);
    if (basic?.name === '') return err('username required');
    if (basic?.name === subscriber) return ok({ kind: 'subscription', token: basic.password });
    if (basic !== undefined) return ok({ kind: 'password', ...basic });
  }
  const [name, password] = [query.get('u'), query.get('p')];
  if (name !== '' && password !== '') return ok({ kind: 'password', name, password });
  return err('unable to parse authentication credentials');
}

/** The value of an `Authorization` header for basic authentication. */
export function basicAuthorization(name: string, password: string): string {
  return `Basic ${Buffer.from(`${name}:${password}`).toString('base64')}`;
}

/** Undefined if the header does not use basic authentication. */
function readBasic(authorization: string): { readonly name: string; readonly password: string } | undefined {
  const match = /^basic (.+)$/i.exec(authorization);
  if (match === null) return undefined;
  const text = Buffer.from(match[1] ?? '', 'base64').toString('utf8');
  const colon = text.indexOf(':');
  return colon < 0 ? undefined : { name: text.slice(0, colon), password: text.slice(colon + 1) };
}

/** The user name for the access log, or `-` if there are no credentials. Credentials are not verified here. */
export function nameForLog(authorization: string | undefined, query: Query): string {
  const basic = authorization === undefined ? undefined : readBasic(authorization);
  const name = basic?.name ?? query.get('u');
  return name === '' ? '-' : name;
}
