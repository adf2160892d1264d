/** What a backtest reports about its runs and its data, wherever that data comes from. */
import type { LevelChange } from '../../contract/jobs/backtest.ts';
import type { Block } from '../../../member/influx/block.ts';
import type { ScriptRun } from './script-run.ts';

export interface VersionRun {
  readonly version: LevelChange['version'];
  readonly run: ScriptRun;
}

/** A shorter silence is not reported as a gap in the data. */
const shortestGapMs = 900_000;

export function troublesOf({ version, run }: VersionRun): readonly string[] {
  return run.troubles().map((text) => `In the ${version}, ${text}`);
}

export function changesOf({ version, run }: VersionRun): LevelChange[] {
  const changes = run.takeChanges();
  if (!changes.ok) throw new Error(`in the ${version}, ${changes.error}`);
  return changes.value.map(({ timeNs, id, level, message, tags }) => ({
    version,
    at: Number(timeNs / 1_000_000n),
    id,
    level,
    message,
    tags,
  }));
}

/** Finds the times without any point. It looks at one point a minute. */
export class Gaps {
  private lastMs: number;

  constructor(fromMs: number) {
    this.lastMs = fromMs;
  }

  in(blocks: readonly Block[], endMs: number | null): { fromMs: number; toMs: number }[] {
    const times = endMs === null ? [] : [endMs];
    for (const { seconds } of blocks) {
      for (let row = 0, next = -Infinity; row < seconds.length; row++) {
        const second = seconds[row] ?? 0;
        if (second < next) continue;
        times.push(second * 1_000);
        next = second + 60;
      }
    }
    return times
      .sort((a, b) => a - b)
      .flatMap((toMs) => {
        const fromMs = this.lastMs;
        this.lastMs = toMs;
        return toMs - fromMs < shortestGapMs ? [] : [{ fromMs, toMs }];
      });
  }
}
