/**
 * Bearer tokens: JSON Web Tokens signed with HMAC and the shared secret. Any other algorithm is rejected
 * (users.md#who-may-call).
 *
 * A token needs `exp` and `username`. `nbf` and `iat` are checked if present.
 */
import { createHmac, timingSafeEqual } from 'node:crypto';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { jsonObject } from '../documents/json-object.ts';

const hashes: ReadonlyMap<string, string> = new Map([
  ['HS256', 'sha256'],
  ['HS384', 'sha384'],
  ['HS512', 'sha512'],
]);

/** Makes a token for another server that knows the secret. */
export function signToken(claims: Readonly<Record<string, string | number>>, secret: string): string {
  const encoded = (part: object): string => Buffer.from(JSON.stringify(part)).toString('base64url');
  const content = `${encoded({ alg: 'HS512', typ: 'JWT' })}.${encoded(claims)}`;
  return `${content}.${createHmac('sha512', secret).update(content).digest('base64url')}`;
}

/** Returns the user name from the token. `nowMs` is the wall-clock time. */
export function verifyToken(token: string, secret: string, nowMs: number): Result<string, string> {
  if (secret === '') return err('invalid token: [http] shared-secret is not set');
  const segments = token.split('.');
  if (segments.length !== 3) return err('invalid token: token contains an invalid number of segments');
  const [head = '', body = '', signature = ''] = segments;
  const header = jsonObject(Buffer.from(head, 'base64url').toString());
  const claims = jsonObject(Buffer.from(body, 'base64url').toString());
  if (!header.ok || !claims.ok) return err('invalid token: segments are not JSON objects');
  const algorithm = String(header.value['alg']);
  const hash = hashes.get(algorithm);
  if (hash === undefined) return err(`invalid token: unexpected signing method: ${algorithm}`);
  const expected = createHmac(hash, secret).update(`${head}.${body}`).digest();
  const given = Buffer.from(signature, 'base64url');
  if (expected.length !== given.length || !timingSafeEqual(expected, given))
    return err('invalid token: signature is invalid');
  return checkClaims(claims.value, nowMs / 1000);
}

function checkClaims(claims: Readonly<Record<string, unknown>>, now: number): Result<string, string> {
  const { exp, nbf, iat, username } = claims;
  if (typeof exp === 'number' && exp !== 0 && now > exp) return err('invalid token: Token is expired');
  if (typeof iat === 'number' && now < iat) return err('invalid token: Token used before issued');
  if (typeof nbf === 'number' && now < nbf) return err('invalid token: Token is not valid yet');
  if (typeof exp !== 'number' || exp <= 0) return err('token expiration required');
  if (typeof username !== 'string') return err('username in token must be a string');
  if (username === '') return err('token must contain a username');
  return ok(username);
}
