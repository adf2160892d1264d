/** The faults that a lab can give one running member. The member applies them itself, like those of its links. */
export interface MemberFaults {
  /** How far its wall clock is ahead of the computer's. Negative if it is behind. */
  readonly clockAheadMs: number;
  /** If true, it refuses every write, whoever sends it. */
  readonly isDataCut: boolean;
}

export const healthyMember: MemberFaults = { clockAheadMs: 0, isDataCut: false };
