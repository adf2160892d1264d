/** Generates secrets, and compares them in constant time. */
import { createHash, randomBytes, timingSafeEqual } from 'node:crypto';

export function freshSecret(): string {
  return randomBytes(32).toString('base64url');
}

/** Compares fixed-length hashes, so that timing does not even reveal the secret's length. */
export function isSameSecret(candidate: string, secret: string): boolean {
  const digest = (text: string): Buffer => createHash('sha256').update(text).digest();
  return timingSafeEqual(digest(candidate), digest(secret));
}
