/** Warns of written points that are dated far ahead. One such point can stop a join until that time. */
import { farSeconds } from '../../alerts/publishing/place.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import type { Block, WriteBody } from '../../influx/block.ts';

/** A warning ends this long after the last such point. */
const recentMs = 3_600_000;

interface Sighting {
  readonly series: string;
  readonly aheadSeconds: number;
  readonly atMs: number;
}

export class FuturePoints {
  private readonly wallMs: () => number;
  private last: Sighting | undefined;

  constructor(wallMs: () => number) {
    this.wallMs = wallMs;
  }

  check({ blocks }: WriteBody): void {
    const atMs = this.wallMs();
    const limit = atMs / 1000 + farSeconds;
    for (const block of blocks) {
      const { seconds, length } = block;
      for (let row = 0; row < length; row++) {
        if ((seconds[row] ?? 0) <= limit) continue;
        this.last = { series: seriesOf(block, row), aheadSeconds: (seconds[row] ?? 0) - atMs / 1000, atMs };
        return;
      }
    }
  }

  warnings(): readonly Warning[] {
    const { last } = this;
    if (last === undefined || this.wallMs() - last.atMs >= recentMs) return [];
    const example = `${JSON.stringify(last.series)} was ${Math.round(last.aheadSeconds / 60)} minutes ahead`;
    const summary = 'points are dated in the future, which can stop joins until that time';
    return [warning('points-from-future', [], summary, `: ${example}; check its writer's clock and precision`)];
  }
}

function seriesOf({ name, tagTable, tagIds }: Block, row: number): string {
  const tags = Object.entries(tagTable.at(tagIds[row] ?? 0).toRecord());
  return [name, ...tags.map(([key, value]) => `${key}=${value}`)].join(',').slice(0, 200);
}
