import type { GossipObservation, MemberStatus } from '../base/cores/observation.ts';
import type { Millis } from '../base/time/deadline.ts';
import type { Result } from '../base/errors/result.ts';
import type { Endpoint, StreamId } from './input.ts';
import type { ProtocolVersions } from './versions.ts';

/** Our view of one member, which may be this member itself. */
export interface GossipMember {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** Metadata from the application. Gossip passes it on without interpreting it. At most 512 bytes. */
  readonly meta: Uint8Array;
  readonly versions: ProtocolVersions;
  readonly incarnation: number;
  readonly status: MemberStatus;
  /** When the status last changed. */
  readonly sinceMs: Millis;
}

export type GossipEvent =
  /**
   * A new member joined, or a member that had died or left came back. The very first `join` event is always about the
   * local member itself.
   */
  | { readonly kind: 'join'; readonly member: GossipMember }
  /** The member died or left; its status says which. */
  | { readonly kind: 'leave'; readonly member: GossipMember }
  /** The metadata changed. */
  | { readonly kind: 'update'; readonly member: GossipMember }
  /**
   * Any change of status, including to `suspect`. If the change also causes a `join` or `leave` event, that event comes
   * first.
   */
  | { readonly kind: 'status'; readonly member: GossipMember; readonly previous: MemberStatus | null }
  /** The member's record was removed, some time after it died or left. */
  | { readonly kind: 'forgotten'; readonly name: string }
  /** Two processes use the same member name. The record that we already have stays unchanged. */
  | { readonly kind: 'conflict'; readonly name: string; readonly ours: Endpoint; readonly theirs: Endpoint }
  | { readonly kind: 'user-message'; readonly payload: Uint8Array }
  | { readonly kind: 'user-state'; readonly state: Uint8Array; readonly isJoin: boolean };

export type GossipReply =
  | { readonly kind: 'joined'; readonly contacted: number; readonly errors: readonly string[] }
  | { readonly kind: 'done' };

/** The outputs of a step must be processed in order. */
export type GossipOutput =
  | { readonly kind: 'send-packet'; readonly to: Endpoint; readonly bytes: Uint8Array }
  | { readonly kind: 'dial-stream'; readonly stream: StreamId; readonly to: Endpoint }
  /**
   * `to` is the other side's gossip address, if known. It is included because an incoming stream can come from any
   * port, so the socket's remote address does not identify the other member.
   */
  | {
      readonly kind: 'write-stream';
      readonly stream: StreamId;
      readonly to: Endpoint | null;
      readonly bytes: Uint8Array;
    }
  /** Flushes the data written so far, then closes the stream. No further inputs arrive for it. */
  | { readonly kind: 'close-stream'; readonly stream: StreamId }
  /** Closes the stream immediately and drops unsent data. No further inputs arrive for it. */
  | { readonly kind: 'abort-stream'; readonly stream: StreamId }
  /** Respond to this output with a `host-resolved` input. */
  | { readonly kind: 'resolve-host'; readonly query: number; readonly host: string }
  | { readonly kind: 'event'; readonly event: GossipEvent }
  | { readonly kind: 'observation'; readonly observation: GossipObservation }
  | { readonly kind: 'reply'; readonly request: number; readonly result: Result<GossipReply, string> };

export type GossipNetworkOutput = Exclude<GossipOutput, { readonly kind: 'event' | 'observation' | 'reply' }>;
