/** The cookie of a login (rule D44). It is encrypted, and only the members of the cluster can read it. */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';
import { jsonObject } from '../../json/json-object.ts';

export interface Login {
  readonly name: string;
  readonly password: string;
  /** When the person has logged in, by the wall clock. */
  readonly sinceMs: number;
}

export interface CookiePlace {
  readonly path: string;
  readonly isSecure: boolean;
}

const cookieName = 'kapacitor-on-call';
const [nonceBytes, tagBytes] = [12, 16];
/** The content is padded to a multiple of this, so that the cookie doesn't give away the password's length. */
const paddingBytes = 256;

/** The value of `Set-Cookie`. `secret` has 64 hexadecimal digits. */
export function loginCookie(login: Login, secret: string, place: CookiePlace, lifetimeMs: number): string {
  const json = Buffer.from(JSON.stringify(login));
  const content = Buffer.alloc(Math.ceil(json.length / paddingBytes) * paddingBytes, ' ').fill(json, 0, json.length);
  const nonce = randomBytes(nonceBytes);
  const cipher = createCipheriv('aes-256-gcm', Buffer.from(secret, 'hex'), nonce);
  const sealed = Buffer.concat([nonce, cipher.update(content), cipher.final(), cipher.getAuthTag()]);
  return cookie(sealed.toString('base64url'), place, Math.floor(lifetimeMs / 1_000));
}

export function endedCookie(place: CookiePlace): string {
  return cookie('', place, 0);
}

/** With `SameSite=Strict`, a link from a pager's web page would not find its reader logged in. */
function cookie(value: string, { path, isSecure }: CookiePlace, seconds: number): string {
  return `${cookieName}=${value}; Path=${path}; Max-Age=${seconds}; HttpOnly; SameSite=Lax${isSecure ? '; Secure' : ''}`;
}

/** Reads a `Cookie` header. Another cluster on the same host may have set a cookie of the same name. */
export function readLogin(header: string | undefined, secrets: readonly string[]): Login | undefined {
  return (header ?? '')
    .split(/;\s*/)
    .filter((pair) => pair.startsWith(`${cookieName}=`))
    .map((pair) => Buffer.from(pair.slice(cookieName.length + 1), 'base64url'))
    .flatMap((sealed) => secrets.flatMap((secret) => opened(sealed, secret) ?? []))[0];
}

function opened(sealed: Buffer, secret: string): Login | undefined {
  if (sealed.length <= nonceBytes + tagBytes) return undefined;
  const decipher = createDecipheriv('aes-256-gcm', Buffer.from(secret, 'hex'), sealed.subarray(0, nonceBytes));
  const content = decipher.setAuthTag(sealed.subarray(-tagBytes)).update(sealed.subarray(nonceBytes, -tagBytes));
  try {
    decipher.final();
  } catch {
    // The cookie is forged, or was made with another key.
    return undefined;
  }
  const json = jsonObject(content.toString());
  const { name, password, sinceMs } = json.ok ? json.value : {};
  const isLogin = typeof name === 'string' && typeof password === 'string' && typeof sinceMs === 'number';
  return isLogin ? { name, password, sinceMs } : undefined;
}
