/**
 * Measures the rate of the user's own points, which the map shows beside the sample data. It is the average of the
 * last minute, counted in buckets of two seconds. The timer runs only while such points come.
 */
import type { StoredWrite } from '../../../member/api/lab-store.ts';
import type { DataSource } from '../../contract/state.ts';

const bucketSeconds = 2;
/** Long enough for a writer that reports once a minute. */
const keptBuckets = 30;
const mostNames = 1_000;

export class PointRate {
  readonly #show: (rate: DataSource['own']) => void;
  #buckets: { points: number; readonly names: Set<string> }[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(show: (rate: DataSource['own']) => void) {
    this.#show = show;
  }

  add(counts: StoredWrite['counts']): void {
    const bucket = this.#buckets.at(-1) ?? this.#startBucket();
    for (const { db, rp, name, points } of counts) {
      bucket.points += points;
      if (bucket.names.size < mostNames) bucket.names.add(JSON.stringify([db, rp, name]));
    }
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#buckets = [];
  }

  #startBucket() {
    const bucket = { points: 0, names: new Set<string>() };
    this.#buckets = [...this.#buckets, bucket].slice(-keptBuckets);
    this.#timer = setTimeout(() => this.#report(), bucketSeconds * 1_000);
    return bucket;
  }

  #report(): void {
    const points = this.#buckets.reduce((sum, bucket) => sum + bucket.points, 0);
    if (points === 0) {
      this.#show(undefined);
      return this.close();
    }

    const measurements = new Set(this.#buckets.flatMap(({ names }) => [...names])).size;
    const seconds = this.#buckets.length * bucketSeconds;
    this.#show({ measurements, pointsPerSecond: Math.ceil(points / seconds) });
    this.#startBucket();
  }
}
