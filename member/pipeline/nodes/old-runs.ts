/**
 * Keeps old points from ending the run that `stateDuration` or `stateCount` measures in a group's current points (rule D50).
 * They get a run of their own. That replaces the current one if no current point comes any more, because the host's clock
 * has then gone back. Only a live node that gets written points uses this.
 */
import { Present, type ArrivalTime } from '../engine/present.ts';
import { timeAt, type Rows } from '../engine/rows.ts';

/** Consecutive points that have met a condition. */
export interface Run {
  count: number;
  /** When the condition became true. Undefined while it is false. */
  seconds: number | undefined;
  nanos: number;
}

export interface CurrentRun extends Run {
  /** Undefined unless the condition holds for current points. */
  present?: Present | undefined;
  /** Undefined unless only old points have come since. */
  old?: OldRun | undefined;
}

interface OldRun extends Run {
  /** True once an old point has not met the condition. Until then, the old points continue the current run. */
  isBroken: boolean;
}

const brokenRun: Readonly<OldRun> = { count: 0, seconds: undefined, nanos: 0, isBroken: true };

export class OldRuns {
  readonly #onReplaced: (group: number, isBroken: boolean) => void;

  /** `onReplaced` is called when a group's old run has become its current one. */
  constructor(onReplaced: (group: number, isBroken: boolean) => void) {
    this.#onReplaced = onReplaced;
  }

  /** Returns the run that an old point was added to. It returns undefined for any other, which the node must add to `run`. */
  take(run: CurrentRun, holds: boolean, rows: Rows, row: number, arrival: ArrivalTime): Run | undefined {
    const { present } = run;
    if (present === undefined && !holds) return undefined;

    const group = rows.groups[row] ?? 0;
    const time = timeAt(rows, row);
    if (present?.isOld(time) === true) {
      const old = holds ? extended(run, present, rows, row) : brokenRun;
      present.noteOld();
      run.old = old;
      if (arrival.nowMs >= present.endMs) this.#replace(group, run, old);
      return old;
    }

    // A source that reports only changes has sent nothing since its old point, so that point has ended the run.
    const hasEnded = run.old?.isBroken === true && arrival.nowMs >= (present?.endMs ?? 0);
    if (hasEnded) this.#replace(group, run, brokenRun);
    if (run.old !== undefined) run.old = undefined;

    if (!holds) run.present = undefined;
    else if (run.present === undefined) run.present = Present.at(time, arrival);
    else run.present.noteCurrent(time, arrival);
    return undefined;
  }

  #replace(group: number, run: CurrentRun, { count, seconds, nanos, isBroken }: OldRun): void {
    Object.assign(run, { count, seconds, nanos, present: undefined, old: undefined });
    this.#onReplaced(group, isBroken);
  }
}

/** The old run after a point that meets the condition. Unless that run is broken, `run` counts the point too. */
function extended(run: CurrentRun, present: Present, rows: Rows, row: number): OldRun {
  const { old } = run;
  const seconds = rows.seconds[row] ?? 0;
  const nanos = rows.nanos[row] ?? 0;
  if (old?.isBroken === true)
    return old.seconds === undefined ? { ...old, count: 1, seconds, nanos } : { ...old, count: old.count + 1 };

  // The duration stands still. It must neither fall if the host's clock has gone back, nor race through a backfill.
  const lastedSeconds = Math.max(0, Math.floor(present.time) - (run.seconds ?? present.time));
  run.count++;
  return { count: run.count, seconds: seconds - lastedSeconds, nanos, isBroken: false };
}
