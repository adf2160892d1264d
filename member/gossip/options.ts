import type { Random } from '../base/cores/random.ts';
import type { GossipMember } from './output.ts';
import type { GossipSettings } from './settings.ts';
import type { AesGcm } from './wire/aes-gcm.ts';

/** A member's record as received from the network, before any processing. */
export type OfferedMember = Omit<GossipMember, 'sinceMs'>;

export interface GossipOptions {
  /** The member ID. Must be non-empty and unique in the cluster. */
  readonly name: string;
  /** The address advertised to other members: an IP address as text and a port. */
  readonly advertise: { readonly host: string; readonly port: number };
  /**
   * The port to use when a received message has port 0 or a join address has no port. Defaults to the advertised port.
   */
  readonly bindPort?: number;
  /** At most 512 bytes. */
  readonly meta: Uint8Array;
  readonly settings: GossipSettings;
  readonly random: Random;
  /**
   * A prefix added to every message, to keep clusters on the same network apart. At most 255 bytes in UTF-8. Empty (the
   * default) means no label. memberlist 0.2.2 does not support labels.
   */
  readonly label?: string;
  /**
   * Each key is 16, 24 or 32 bytes long. The first one encrypts outgoing messages. Incoming messages may use any of the
   * keys.
   */
  readonly encryption?: { readonly keys: readonly Uint8Array[]; readonly aesGcm: AesGcm };
  /**
   * Called for each message that announces a member as alive, no matter who sent it. Returns a reason to reject the
   * member's record, or null to accept it. Must be pure. It is not called when this member announces itself, at startup
   * or after updating its record.
   */
  readonly aliveVeto?: (offered: OfferedMember) => string | null;
}
