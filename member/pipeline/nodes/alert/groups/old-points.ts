/**
 * Keeps old points from taking an alert below the level that current data has given it (rule D50). Only a live node that gets
 * written points has one. Times are those of the data, in seconds. Names that end in `Ms` are of the monotonic clock.
 *
 * A level that is refused is *held*. A current point drops it. If none comes, it counts after all, because a source that
 * reports only changes would never send that OK again.
 *
 * A point is *old* if it is over ten minutes older than its group's newest, and that one was current by the member's
 * clock. The points that follow it are old too, until they reach the newest.
 *
 * A group is protected from its second current point on, and only while its points are at most 7.5 minutes apart. A
 * restart, a reload or an edit begins that anew.
 *
 * Old points count again once no current one has come for two minutes, or for two of the group's intervals if that is
 * longer. The level of the last old point then counts, even if no further point comes. Why: the host's clock may have
 * gone back, and a source that reports only changes would not send its OK again.
 *
 * Results of windows, `stats` and queries are never old.
 */
import { never, type Millis } from '../../../../base/time/deadline.ts';
import { GroupStates } from '../../../engine/group-states.ts';
import type { Group } from '../../../engine/groups.ts';
import type { MachineContext } from '../../../engine/machine.ts';
import { Present, type ArrivalTime } from '../../../engine/present.ts';
import { compacted, rowRange, type Rows } from '../../../engine/rows.ts';
import type { LevelRank } from '../definition/levels.ts';

/** A timer that is later than this shows a stall. Current points may then be waiting, so they get the same time again. */
const stallMs = 5_000;

/** The level of an old point. `rows` has only that point, so that its block can be freed. */
export interface HeldLevel {
  readonly level: LevelRank;
  readonly isWorstCase: boolean;
  readonly rows: Rows;
}

/** A group whose current data is not OK. */
interface Guarded {
  readonly present: Present;
  /** The level of its last current point. */
  level: LevelRank;
  /** Undefined unless its last point was refused. */
  held: HeldLevel | undefined;
  /** When its timer is due. `never` while none is set. */
  timerMs: Millis;
}

export class OldPoints {
  readonly #context: MachineContext;
  readonly #release: (group: Group, held: HeldLevel) => void;
  readonly #guarded = new GroupStates<Guarded>();

  /** `release` is called when a held level counts after all. */
  constructor(context: MachineContext, release: (group: Group, held: HeldLevel) => void) {
    this.#context = context;
    this.#release = release;
  }

  /** Records a point's level. If it returns false, the node must call `hold`, and act as if the point had not come. */
  admits(group: Group, level: LevelRank, time: number, arrival: ArrivalTime): boolean {
    const guarded = this.#guarded.get(group.number);
    if (guarded === undefined) {
      if (level !== 0) this.#begin(group, level, time, arrival);
      return true;
    }

    guarded.held = undefined;
    if (this.isOld(group, time, arrival.nowMs)) return level >= guarded.level;

    if (level === 0) {
      this.delete(group);
    } else if (guarded.present.isOld(time)) {
      // No current point has come for too long.
      this.delete(group);
      this.#begin(group, level, time, arrival);
    } else {
      guarded.level = level;
      guarded.present.noteCurrent(time, arrival);
    }
    return true;
  }

  /** Whether a point with this time says nothing about the end of the group's alert. It may be a sibling's. */
  isOld({ number }: Group, time: number, nowMs: Millis): boolean {
    const present = this.#guarded.get(number)?.present;
    if (present === undefined || !present.isOld(time) || nowMs >= present.endMs) return false;

    present.noteOld();
    return true;
  }

  hold(group: Group, { level, isWorstCase, rows }: HeldLevel, row: number): void {
    const guarded = this.#guarded.get(group.number);
    if (guarded === undefined) return;

    guarded.held = { level, isWorstCase, rows: compacted(rows, rowRange(row, row + 1), 1) };
    if (guarded.present.endMs < guarded.timerMs) this.#wait(group, guarded, guarded.present.endMs);
  }

  delete(group: Group): void {
    this.#guarded.delete(group);
  }

  #begin({ number }: Group, level: LevelRank, time: number, arrival: ArrivalTime): void {
    const present = Present.at(time, arrival);
    if (present !== undefined) this.#guarded.set(number, { present, level, held: undefined, timerMs: never });
  }

  #wait(group: Group, guarded: Guarded, untilMs: Millis): void {
    const { environment, outside } = this.#context;
    guarded.timerMs = untilMs;

    environment.live?.member.later(untilMs - environment.clock.monotonicMs(), () => {
      const isCurrent = this.#guarded.get(group.number) === guarded && guarded.timerMs === untilMs;
      if (isCurrent) outside(() => this.#wake(group, guarded));
    });
  }

  #wake(group: Group, guarded: Guarded): void {
    const nowMs = this.#context.environment.clock.monotonicMs();
    const { held, present, timerMs } = guarded;
    guarded.timerMs = never;
    if (held === undefined) return;
    if (nowMs < present.endMs) return this.#wait(group, guarded, present.endMs);
    if (nowMs - timerMs > stallMs) return this.#wait(group, guarded, nowMs + stallMs);

    this.delete(group);
    this.#release(group, held);
  }
}
