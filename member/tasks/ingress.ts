/** Counts received points by database, retention policy and measurement, for the `ingress` statistics. */
import type { WriteBody } from '../influx/block.ts';

export interface IngressCount {
  readonly db: string;
  readonly rp: string;
  readonly measurement: string;
  readonly points: number;
}

export class Ingress {
  private readonly byDatabase = new Map<string, Map<string, Map<string, number>>>();

  count(body: WriteBody, db: string, rp: string): void {
    const measurements = child(child(this.byDatabase, db), rp);
    for (const { name, length } of body.blocks) measurements.set(name, (measurements.get(name) ?? 0) + length);
    for (const { name, length } of body.skipped ?? []) measurements.set(name, (measurements.get(name) ?? 0) + length);
  }

  /** The counts, in the order in which their first points arrived. */
  counts(): readonly IngressCount[] {
    return [...this.byDatabase].flatMap(([db, policies]) =>
      [...policies].flatMap(([rp, measurements]) =>
        [...measurements].map(([measurement, points]) => ({ db, rp, measurement, points })),
      ),
    );
  }
}

function child<V>(parent: Map<string, Map<string, V>>, key: string): Map<string, V> {
  let held = parent.get(key);
  if (held === undefined) {
    held = new Map();
    parent.set(key, held);
  }
  return held;
}
