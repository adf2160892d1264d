/** Batches from InfluxDB responses and from recordings, before they enter a pipeline. */
export type QueriedValue = number | bigint | string | boolean | null;

export interface QueriedField {
  readonly name: string;
  /** One value per point, with null for a missing value. Only Flux has integers. InfluxQL's numbers are all floats. */
  readonly values: readonly QueriedValue[];
}

export interface QueriedBatch {
  readonly name: string;
  readonly tags: Readonly<Record<string, string>>;
  /** Whether the data is grouped by measurement as well as by tags. */
  readonly byName: boolean;
  /** Nanoseconds since 1970. Null if the batch has no timestamp yet. */
  readonly timeNs: bigint | null;
  /** Each point's timestamp. */
  readonly timesNs: readonly bigint[];
  readonly fields: readonly QueriedField[];
  /** Each point's tags. Set only if a recording's points have different tags from their batch. */
  readonly pointTags?: readonly Readonly<Record<string, string>>[];
}
