/**
 * Notices that InfluxDB 1.x drops writes, because a subscriber's buffer is full. It counts those only in the untagged row
 * of its statistics, together with the failures that the subscriptions' own rows have too.
 */
import { finding, type Warning } from './warnings/warning.ts';

export const subscriberStatistics = "SHOW STATS FOR 'subscriber'";

interface StatisticsRow {
  readonly tags?: Readonly<Record<string, unknown>> | undefined;
  readonly columns: readonly string[];
  readonly values: readonly (readonly unknown[])[];
}

interface Reading {
  readonly total: number;
  /** By subscription and destination. */
  readonly failures: ReadonlyMap<string, number>;
}

function readingOf(rows: readonly StatisticsRow[]): Reading | null {
  const failuresIn = ({ columns, values }: StatisticsRow): number =>
    Number(values[0]?.[columns.indexOf('writeFailures')] ?? 0);
  const untagged = rows.find(({ tags }) => tags?.['name'] === undefined);
  if (untagged === undefined) return null;
  const tagged = rows.filter((row) => row !== untagged);
  return {
    total: failuresIn(untagged),
    failures: new Map(tagged.map((row) => [JSON.stringify(row.tags), failuresIn(row)])),
  };
}

const droppedIn = ({ total, failures }: Reading): number =>
  [...failures.values()].reduce((rest, count) => rest - count, total);

export class DroppedWrites {
  #last: Reading | null = null;
  #isRising = false;

  /** Only a second reading tells whether it goes on. */
  get hasFailures(): boolean {
    return (this.#last?.total ?? 0) > 0;
  }

  /** Takes the answer to `subscriberStatistics`, or no rows if there was none. */
  take(rows: readonly StatisticsRow[]): void {
    const before = this.#last;
    const reading = (this.#last = readingOf(rows));
    this.#isRising =
      before !== null &&
      reading !== null &&
      // A subscription that is removed leaves its failures in the total.
      [...before.failures].every(([key, count]) => (reading.failures.get(key) ?? -1) >= count) &&
      reading.total > before.total &&
      droppedIn(reading) > droppedIn(before);
  }

  /** The count doesn't say whose writes they were. */
  warnings(hasOtherSubscribers: boolean): readonly Warning[] {
    if (!this.#isRising) return [];
    const whose = hasOtherSubscribers
      ? 'it is unknown whether that is one of these servers'
      : 'tasks miss those points';
    const found = finding(
      'subscription-dropping',
      [],
      `InfluxDB is dropping writes for a slow subscriber, and ${whose}`,
    );
    return [hasOtherSubscribers ? { ...found, impact: 'unknown' } : found];
  }
}
