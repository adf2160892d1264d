/** An IP address as text (never a host name) and a port. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/**
 * Identifies a stream (TCP connection). The state machine assigns IDs to outgoing streams (`dialled-1`, …), and the
 * shell assigns them to incoming streams (`accepted-1`, …). An ID is never reused within an instance.
 */
export type StreamId = string;

/** The commands that the gossip layer accepts. Each command gets exactly one `reply` output. */
export type GossipCommand =
  /**
   * Joins a cluster. Each address is `host`, `host:port`, `[v6]:port` or `name/host:port`. The command succeeds if at
   * least one address responds.
   */
  | { readonly kind: 'join'; readonly addresses: readonly string[] }
  /**
   * Leaves the cluster. The command finishes once other members have been notified or the timeout expires. Leaving
   * can't be undone; to rejoin, create a new instance.
   */
  | { readonly kind: 'leave'; readonly timeoutMs: number }
  | { readonly kind: 'update-meta'; readonly meta: Uint8Array; readonly timeoutMs: number }
  /**
   * Broadcasts a message by piggybacking it on gossip packets. It is sent only up to the transmit limit, so some
   * members may miss it and others may receive it more than once. A later message with the same name replaces a queued
   * one.
   */
  | { readonly kind: 'broadcast-user-message'; readonly payload: Uint8Array; readonly name: string | null }
  | {
      readonly kind: 'send-user-message';
      readonly member: string;
      readonly payload: Uint8Array;
      readonly via: 'packet' | 'stream';
    }
  /**
   * The first key encrypts outgoing messages. Incoming messages may use any of the keys. Allowed only if this instance
   * was created with encryption.
   */
  | { readonly kind: 'set-keys'; readonly keys: readonly Uint8Array[] }
  /** Sets the application data that is sent to the peer in every full sync. */
  | { readonly kind: 'set-user-state'; readonly state: Uint8Array };

export type GossipInput =
  | { readonly kind: 'start' }
  | { readonly kind: 'wake' }
  | { readonly kind: 'command'; readonly request: number; readonly command: GossipCommand }
  | { readonly kind: 'packet'; readonly from: Endpoint; readonly bytes: Uint8Array }
  /** The operating system refused to send a packet to this address. */
  | { readonly kind: 'packet-failed'; readonly to: Endpoint; readonly reason: string }
  | {
      readonly kind: 'host-resolved';
      readonly query: number;
      readonly hosts: readonly string[];
      readonly error: string | null;
    }
  | { readonly kind: 'stream-accepted'; readonly stream: StreamId; readonly from: Endpoint }
  | { readonly kind: 'stream-connected'; readonly stream: StreamId }
  | { readonly kind: 'stream-bytes'; readonly stream: StreamId; readonly bytes: Uint8Array }
  /** The other side will send no more data. */
  | { readonly kind: 'stream-ended'; readonly stream: StreamId }
  /** The connection was refused or reset, or a write failed. The stream no longer exists. */
  | { readonly kind: 'stream-failed'; readonly stream: StreamId; readonly reason: string };

export type GossipNetworkInput = Exclude<GossipInput, { readonly kind: 'start' | 'wake' | 'command' }>;
