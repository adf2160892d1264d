/**
 * The cookie of a login (rule D44). It is encrypted, and only the members of the cluster can read it.
 *
 * Members have their own users, and the same password has another hash on each. At the login, a member hashes the
 * password with every member's salt, and puts a digest of each result into the cookie. A member accepts the cookie only
 * if the digest of its own hash is there. Neither the cookie nor a backup has a salt, so they can't even confirm a
 * guess. The cookie also holds the name, the time and the name's mark, which show whether the login has ended (rule
 * D27). It is encrypted with a secret that is derived from the cluster's key (rule D28).
 */
import { createCipheriv, createDecipheriv, createHash, randomBytes } from 'node:crypto';
import { jsonObject } from '../../io/documents/json-object.ts';
import { digestIn } from '../../services/users/bcrypt.ts';

export interface Login {
  readonly name: string;
  /** When the person has logged in, by the wall clock. */
  readonly sinceMs: number;
  /** See `Ending`. */
  readonly markMs: number;
  /** See `proofOf`. There is one for each member that had a user of this name. */
  readonly proofs: readonly string[];
  readonly isOfMetaService: boolean;
}

export interface CookiePlace {
  readonly path: string;
  readonly isSecure: boolean;
}

const cookieName = 'kapacitor-on-call';
const [nonceBytes, tagBytes] = [12, 16];

/**
 * A digest of a bcrypt hash. The salt is in neither the cookie nor a backup, and without it nobody can even test a guess
 * at the password. All users who have no hash get the same proof.
 */
export function proofOf(hash: string): string {
  return createHash('sha256')
    .update(`on-call page\n${digestIn(hash)}`)
    .digest('base64url')
    .slice(0, 22);
}

/** The value of `Set-Cookie`. `secret` has 64 hexadecimal digits. */
export function loginCookie(login: Login, secret: string, place: CookiePlace, lifetimeMs: number): string {
  const content = Buffer.from(JSON.stringify(login));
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
  const { name, sinceMs, markMs, proofs, isOfMetaService } = json.ok ? json.value : {};
  if (typeof name !== 'string' || typeof sinceMs !== 'number' || typeof markMs !== 'number') return undefined;
  if (!Array.isArray(proofs)) return undefined;

  return { name, sinceMs, markMs, proofs: proofs.map(String), isOfMetaService: isOfMetaService === true };
}
