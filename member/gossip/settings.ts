/**
 * Timings and limits of the protocol. All members of a cluster should use the same values. The LAN values are those of
 * memberlist's `DefaultLANConfig`.
 */
export interface GossipSettings {
  readonly gossipMembers: number;
  readonly gossipIntervalMs: number;
  readonly fullSyncIntervalMs: number;
  readonly probeIntervalMs: number;
  readonly probeTimeoutMs: number;
  readonly indirectChecks: number;
  readonly suspicionMult: number;
  readonly suspicionMaxTimeoutMult: number;
  readonly retransmitMult: number;
  readonly awarenessMaxMultiplier: number;
  readonly gossipToTheDeadMs: number;
  /** How long a member must be dead before its name can be reused at another address. 0 means never. */
  readonly deadNodeReclaimMs: number;
  readonly streamTimeoutMs: number;
  readonly packetSizeLimit: number;
  readonly isCompressing: boolean;
  readonly isVerifyingIncoming: boolean;
  readonly isEncryptingOutgoing: boolean;
  readonly isStreamPinging: boolean;
  readonly protocolVersion: number;
}

export const lanSettings: GossipSettings = {
  gossipMembers: 3,
  gossipIntervalMs: 200,
  fullSyncIntervalMs: 30_000,
  probeIntervalMs: 1_000,
  probeTimeoutMs: 500,
  indirectChecks: 3,
  suspicionMult: 4,
  suspicionMaxTimeoutMult: 6,
  retransmitMult: 4,
  awarenessMaxMultiplier: 8,
  gossipToTheDeadMs: 30_000,
  deadNodeReclaimMs: 0,
  streamTimeoutMs: 10_000,
  packetSizeLimit: 1_400,
  isCompressing: true,
  isVerifyingIncoming: true,
  isEncryptingOutgoing: true,
  isStreamPinging: true,
  protocolVersion: 2,
};

/** Hard limits on what this member stores or reads, regardless of what other members send. */
export const limits = {
  metaBytes: 512,
  labelBytes: 255,
  /** Maximum number of records in the member table. Once it is full, new members are rejected. */
  members: 16_384,
  inboundQueue: 1_024,
  userBroadcasts: 1_024,
  /** The maximum number of parts per compound message. memberlist 0.2.2 can't read more than this correctly. */
  compoundPartsWritten: 127,
  frameBytes: 20 * 1024 * 1024,
  decompressedBytes: 40 * 1024 * 1024,
  syncRecords: 1_048_576,
  inboundFullSyncs: 127,
  streams: 512,
  /** Maximum total size in bytes of the incomplete incoming messages in all streams. */
  streamBufferBytes: 64 * 1024 * 1024,
  relays: 1_024,
} as const;
