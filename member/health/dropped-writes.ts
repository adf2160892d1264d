/**
 * Notices that InfluxDB 1.x drops writes, because a subscriber's buffer is full. It counts those only in the untagged row
 * of its statistics, together with the failures that the subscriptions' own rows have too.
 */
import { finding, type Warning } from './warnings/warning.ts';

/** The query that asks InfluxDB for its counts of failed writes to subscribers. */
export const subscriberStatistics = "SHOW STATS FOR 'subscriber'";

interface StatisticsRow {
  readonly tags?: Readonly<Record<string, unknown>> | undefined;
  readonly columns: readonly string[];
  readonly values: readonly (readonly unknown[])[];
}

/** InfluxDB's counts of failed writes at one moment. */
interface Reading {
  readonly total: number;
  /** By subscription and destination. */
  readonly failures: ReadonlyMap<string, number>;
}

function countFailures({ columns, values }: StatisticsRow): number {
  const column = columns.indexOf('writeFailures');
  return Number(values[0]?.[column] ?? 0);
}

function parseReading(rows: readonly StatisticsRow[]): Reading | null {
  const untagged = rows.find(({ tags }) => tags?.['name'] === undefined);
  if (untagged === undefined) return null;

  const tagged = rows.filter((row) => row !== untagged);
  return {
    total: countFailures(untagged),
    failures: new Map(tagged.map((row) => [JSON.stringify(row.tags), countFailures(row)])),
  };
}

/** Counts the failures that no subscription accounts for. */
function countDropped({ total, failures }: Reading): number {
  let dropped = total;
  for (const count of failures.values()) dropped -= count;
  return dropped;
}

function hasDroppedMore(before: Reading, now: Reading): boolean {
  // A subscription that is removed leaves its failures in the total.
  const isComparable = [...before.failures].every(([key, count]) => (now.failures.get(key) ?? -1) >= count);
  return isComparable && now.total > before.total && countDropped(now) > countDropped(before);
}

/** Compares each reading with the one before, and warns while the number of dropped writes rises. */
export class DroppedWrites {
  #last: Reading | null = null;
  #isRising = false;

  /** Whether any write has ever failed. Only a second reading tells whether that goes on. */
  get hasFailures(): boolean {
    return (this.#last?.total ?? 0) > 0;
  }

  /** Takes the answer to `subscriberStatistics`, or no rows if there was none. */
  take(rows: readonly StatisticsRow[]): void {
    const before = this.#last;
    const reading = parseReading(rows);

    this.#last = reading;
    this.#isRising = before !== null && reading !== null && hasDroppedMore(before, reading);
  }

  /** Warns if writes are being dropped. The count doesn't say whose, so other subscribers make the impact unknown. */
  warnings(hasOtherSubscribers: boolean): readonly Warning[] {
    if (!this.#isRising) return [];

    const lead = 'InfluxDB is dropping writes for a slow subscriber';
    if (!hasOtherSubscribers) return [finding('subscription-dropping', [], `${lead}, and tasks miss those points`)];

    const summary = `${lead}, and it is unknown whether that is one of these servers`;
    return [{ ...finding('subscription-dropping', [], summary), impact: 'unknown' }];
  }
}
