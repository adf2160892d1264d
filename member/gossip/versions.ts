/**
 * A member's six version bytes: the minimum, maximum and current version of the gossip protocol, and the same three for
 * the application (the "delegate").
 */
export interface ProtocolVersions {
  readonly protocolMin: number;
  readonly protocolMax: number;
  readonly protocolCurrent: number;
  readonly delegateMin: number;
  readonly delegateMax: number;
  readonly delegateCurrent: number;
}

export const noVersions: ProtocolVersions = {
  protocolMin: 0,
  protocolMax: 0,
  protocolCurrent: 0,
  delegateMin: 0,
  delegateMax: 0,
  delegateCurrent: 0,
};

/** The protocol versions that this member supports. `current` is the one it uses, 2 by default. */
export function ownVersions(current: number): ProtocolVersions {
  return { ...noVersions, protocolMin: 1, protocolMax: 5, protocolCurrent: current };
}

/** The minimum protocol version that a receiver needs for each feature. */
export const versionOf = { streamPing: 3, nack: 4, crc: 5 } as const;

export function versionBytes(versions: ProtocolVersions): Uint8Array {
  return Uint8Array.of(
    versions.protocolMin,
    versions.protocolMax,
    versions.protocolCurrent,
    versions.delegateMin,
    versions.delegateMax,
    versions.delegateCurrent,
  );
}

/** Parses the version bytes. Missing bytes are treated as zero. */
export function parseVersions(bytes: Uint8Array): ProtocolVersions {
  const [protocolMin = 0, protocolMax = 0, protocolCurrent = 0, delegateMin = 0, delegateMax = 0, delegateCurrent = 0] =
    bytes;
  return { protocolMin, protocolMax, protocolCurrent, delegateMin, delegateMax, delegateCurrent };
}

/** The fields used by the version check during a full sync. */
export interface VersionedRecord {
  readonly name: string;
  readonly isAlive: boolean;
  readonly versions: ProtocolVersions;
  /**
   * Whether the record has at least five version bytes, enough to include its minimum and maximum versions. If not, it
   * is ignored when calculating the version range that all members support.
   */
  readonly hasRange: boolean;
}

/**
 * Checks whether all members can communicate: the versions that each member currently uses must be supported by all
 * live members. Returns the same error message as HashiCorp's memberlist, or null.
 */
export function findIncompatibility(
  remote: readonly VersionedRecord[],
  local: readonly VersionedRecord[],
): string | null {
  const range = { protocolMin: 0, protocolMax: 255, delegateMin: 0, delegateMax: 255 };
  const narrow = ({ versions }: VersionedRecord): void => {
    range.protocolMin = Math.max(range.protocolMin, versions.protocolMin);
    range.protocolMax = Math.min(range.protocolMax, versions.protocolMax);
    range.delegateMin = Math.max(range.delegateMin, versions.delegateMin);
    range.delegateMax = Math.min(range.delegateMax, versions.delegateMax);
  };
  for (const record of remote) if (record.isAlive && record.hasRange) narrow(record);
  for (const record of local) if (record.isAlive) narrow(record);
  for (const { name, versions } of [...remote, ...local]) {
    const { protocolCurrent, delegateCurrent } = versions;
    if (protocolCurrent < range.protocolMin || protocolCurrent > range.protocolMax) {
      return `Node '${name}' protocol version (${protocolCurrent}) is incompatible: [${range.protocolMin}, ${range.protocolMax}]`;
    }
    if (delegateCurrent < range.delegateMin || delegateCurrent > range.delegateMax) {
      return `Node '${name}' delegate protocol version (${delegateCurrent}) is incompatible: [${range.delegateMin}, ${range.delegateMax}]`;
    }
  }
  return null;
}
