/** InfluxQL results in the output format of Kapacitor 1.5.4. `httpOut`, `httpPost` and alert data share this format. */

/**
 * A value in a result row. A bigint always means an integer, so a timestamp (nanoseconds since 1970) is wrapped in an
 * object.
 */
export type ResultValue = number | bigint | string | boolean | null | ResultTime;

export interface ResultTime {
  readonly timeNs: bigint;
}

export interface ResultRow {
  readonly name: string;
  readonly tags: Readonly<Record<string, string>>;
  /** The `time` column comes first, then the others in byte order. Empty for a batch without points. */
  readonly columns: readonly string[];
  readonly values: readonly (readonly ResultValue[])[];
}

export interface QueryResult {
  /** Null before any data has arrived. */
  readonly series: readonly (ResultRow | null)[] | null;
}
