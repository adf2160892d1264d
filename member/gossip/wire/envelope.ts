import type { Encryption } from './encryption.ts';

/**
 * The wrapping around gossip messages (label and encryption) that this member adds when sending and expects when
 * receiving.
 */
export interface Envelope {
  /** The label in UTF-8. Empty means no label. Encryption authenticates the label as well. */
  readonly label: Uint8Array;
  /** Replaced when keys are rotated. */
  encryption: Encryption | null;
  readonly isVerifyingIncoming: boolean;
  readonly isEncryptingOutgoing: boolean;
  readonly isCompressing: boolean;
}

/** How to encrypt outgoing messages. Null if they are not encrypted. */
export function outgoingEncryption(envelope: Envelope): Encryption | null {
  return envelope.isEncryptingOutgoing ? envelope.encryption : null;
}
