/**
 * The protocol's messages as plain values. Addresses have 4 bytes for IPv4 and 16 for IPv6. If a port is 0, the
 * receiver substitutes the port that it listens on itself.
 */

/**
 * Where to send the response. Very old memberlist versions omit these fields, leaving them zero or empty. In that case,
 * the response goes to the packet's source address.
 */
export interface MessageSource {
  readonly sourceAddress: Uint8Array;
  readonly sourcePort: number;
  readonly sourceName: string;
}

export interface Ping extends MessageSource {
  readonly kind: 'ping';
  readonly seqNo: number;
  /** The name of the member that should respond. If empty, any member may respond. */
  readonly node: string;
}

export interface IndirectPing extends MessageSource {
  readonly kind: 'indirect-ping';
  readonly seqNo: number;
  readonly target: Uint8Array;
  readonly port: number;
  readonly node: string;
  readonly wantsNack: boolean;
}

export interface Ack {
  readonly kind: 'ack';
  readonly seqNo: number;
  readonly payload: Uint8Array;
}

export interface Nack {
  readonly kind: 'nack';
  readonly seqNo: number;
}

export interface Alive {
  readonly kind: 'alive';
  readonly incarnation: number;
  readonly node: string;
  readonly address: Uint8Array;
  readonly port: number;
  readonly meta: Uint8Array;
  /**
   * The protocol version numbers, one byte each. Every known release of memberlist sends six, but fewer must also be
   * accepted.
   */
  readonly versions: Uint8Array;
}

export interface Suspect {
  readonly kind: 'suspect';
  readonly incarnation: number;
  readonly node: string;
  readonly from: string;
}

export interface Dead {
  readonly kind: 'dead';
  readonly incarnation: number;
  readonly node: string;
  readonly from: string;
}

export interface UserMessage {
  readonly kind: 'user';
  readonly payload: Uint8Array;
}

export type PacketMessage = Ping | IndirectPing | Ack | Nack | Alive | Suspect | Dead | UserMessage;

/** One record in a full sync. */
export interface SyncRecord {
  readonly name: string;
  readonly address: Uint8Array;
  readonly port: number;
  readonly meta: Uint8Array;
  readonly incarnation: number;
  /** 0 alive, 1 suspect, 2 dead, 3 left. A record with any other value is skipped. */
  readonly state: number;
  readonly versions: Uint8Array;
}

export interface FullSync {
  readonly kind: 'full-sync';
  readonly isJoin: boolean;
  readonly records: readonly SyncRecord[];
  readonly userState: Uint8Array;
}

interface ErrorReply {
  readonly kind: 'error';
  readonly text: string;
}

export type StreamMessage = Ping | Ack | FullSync | UserMessage | ErrorReply;
