/**
 * Two members are rarely at the same point. A seam says which of the taker's points a copy has already had, so that
 * none counts twice and none is left out (rule D49). It is for one group on one edge. Times are in seconds.
 */
import { remembered } from '../../../base/remembered.ts';
import type { TagSet } from '../../../influx/tag-table.ts';
import type { KeptPoint } from '../../engine/kept-points.ts';
import { fieldOf, isPresent, tagsAt, timeAt } from '../../engine/rows.ts';

/** How far a group's points have come. Members that get them in the same order pass the same positions. */
export interface Position {
  /** The newest time so far, apart from those of wrong clocks. */
  readonly newest: number;
  /** The number of points since the first one with that time, which counts too. */
  readonly count: number;
}

/** The giver's position. */
export interface Mark extends Position {
  /** The count that the time before `newest` has reached, or 0. */
  readonly previousCount: number;
  /** Whether one of the counted points has another time than `newest`. */
  readonly hasLate: boolean;
}

/** One of the taker's points, with its position. */
export interface Arrival extends KeptPoint, Position {
  /** The taker's first time. It may have missed earlier points with that time, so their count says nothing. */
  readonly first: number;
}

/** `backlog` is a point from before the taker's data. The copy has very likely had it, but it may be late everywhere. */
export type Coverage = 'covered' | 'new' | 'backlog' | 'unsure';

/** How far back the copied points are recognized one by one. */
const recognizedSeconds = 15 * 60;
/** Each member dates a point without a timestamp itself. Their times for it differ by less than this. */
const twinSeconds = 0.5;

export class Seam {
  readonly mark: Mark;
  /** The copied points that the taker has not had yet, by series. Undefined if they can't be told apart. */
  private readonly held: ReadonlyMap<string, KeptPoint[]> | undefined;
  /** After this time, a point that is not held is new to the copy. */
  private readonly horizon: number;
  private hasMetMark = false;
  /** Whether a point was taken as covered only because it came before the mark. */
  private hasPresumed = false;

  /** `points` are those that the copied node holds. See `Past` for `holdsAllAfter`. */
  constructor(mark: Mark, points: readonly KeptPoint[], holdsAllAfter: number) {
    this.mark = mark;

    const since = mark.newest - recognizedSeconds;
    this.held = indexPoints(points, since, mark.newest);
    this.horizon = this.held === undefined ? Number.POSITIVE_INFINITY : Math.max(since, holdsAllAfter);
  }

  /** The taker has come this far with points that are no longer known one by one. */
  noteEarlierPoints({ newest }: Position): void {
    this.hasPresumed = true;
    this.hasMetMark = newest === this.mark.newest;
  }

  /** Call this once for each point, in order. */
  judge(arrival: Arrival): Coverage {
    const { mark } = this;
    const time = timeAt(arrival.rows, arrival.row);
    this.hasMetMark ||= arrival.newest === mark.newest;
    if (time <= mark.newest && this.takeHeld(arrival, time)) return 'covered';

    if (arrival.newest > mark.newest && !this.hasMetMark) {
      const mayBeTwin = arrival.newest === arrival.first && time - mark.newest < twinSeconds;
      if (this.hasPresumed || mayBeTwin) return 'unsure';
    }

    return time > this.horizon && time <= arrival.newest ? 'new' : this.judgeByPosition(arrival, time);
  }

  private judgeByPosition({ newest, count, first }: Arrival, time: number): Coverage {
    const { mark } = this;
    if (time < first && time <= mark.newest && newest >= mark.newest) return 'backlog';

    if (newest < mark.newest) {
      this.hasPresumed = true;
      // The mark may have come from a clock that was ahead, and then covers nothing.
      return mark.hasLate ? 'unsure' : 'covered';
    }

    const isUpToMark = newest === mark.newest && count <= mark.count;
    if (newest === mark.newest && first === newest) {
      const hasWholeMoment = !mark.hasLate && mark.count === Math.max(1, mark.previousCount);
      return isUpToMark && hasWholeMoment && time === newest ? 'covered' : 'unsure';
    }
    return isUpToMark ? 'covered' : 'new';
  }

  private takeHeld(point: KeptPoint, time: number): boolean {
    const series = this.held?.get(seriesKey(point)) ?? [];
    const index = series.findLastIndex((held) => timeAt(held.rows, held.row) === time && hasFieldsOf(held, point));
    if (index >= 0) series.splice(index, 1);
    return index >= 0;
  }
}

/** Undefined unless there are points, and the times of each series rise. */
function indexPoints(points: readonly KeptPoint[], after: number, until: number): Map<string, KeptPoint[]> | undefined {
  if (points.length === 0) return undefined;

  const bySeries = new Map<string, KeptPoint[]>();
  for (const point of points) {
    const time = timeAt(point.rows, point.row);
    if (time <= after || time > until) continue;

    const series = remembered(bySeries, seriesKey(point), (): KeptPoint[] => []);
    const last = series.at(-1);
    if (last !== undefined && time <= timeAt(last.rows, last.row)) return undefined;
    series.push(point);
  }
  return bySeries;
}

function hasFieldsOf(held: KeptPoint, { rows, row }: KeptPoint): boolean {
  return rows.fields.every(
    ({ name, column }) =>
      !isPresent(column, row) || Object.is(fieldOf(held.rows, name)?.values[held.row], column.values[row]),
  );
}

const tagKeys = new WeakMap<TagSet, string>();

function seriesKey({ rows, row }: KeptPoint): string {
  const tags = tagsAt(rows, row);
  return rows.name + remembered(tagKeys, tags, () => JSON.stringify([tags.keys, tags.values]));
}
