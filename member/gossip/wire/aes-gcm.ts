/**
 * AES-GCM with 12-byte nonces and 16-byte tags. The caller provides the implementation, because the core must not
 * depend on a cryptography library.
 */
export interface AesGcm {
  /**
   * Returns 12 bytes that have never been used with the same key. They must come from the system's random number
   * generator rather than the seeded one, because a repeated nonce breaks the encryption.
   */
  nonce(): Uint8Array;
  /** Ciphertext followed by the tag. */
  seal(key: Uint8Array, nonce: Uint8Array, plain: Uint8Array, additionalData: Uint8Array): Uint8Array;
  /** The decrypted bytes. Null if the tag does not match. */
  open(key: Uint8Array, nonce: Uint8Array, sealed: Uint8Array, additionalData: Uint8Array): Uint8Array | null;
}
