/**
 * Decides which of the requester's points a copy already contains (rule D49). Two members are rarely at the same point,
 * and no point may count twice or be left out.
 *
 * A `CopyBoundary` is for one group on one edge. `take-copy.ts` creates it, the journal asks it about past points, and
 * the gate about new ones. It recognizes a point among the copied ones if it can, and otherwise compares positions.
 * Times are the data's, in seconds since 1970.
 *
 * The *watermark* says how far the donor's input had come when it made the copy. A point that doesn't fit the boundary
 * *invalidates* the copy.
 */
import { remembered } from '../../../base/values/remembered.ts';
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

/** How far the donor's input had come when it made the copy. */
export interface Watermark extends Position {
  /** The count that the time before `newest` has reached, or 0. */
  readonly previousCount: number;
  /** Whether one of the counted points has another time than `newest`. */
  readonly hasLate: boolean;
}

/** One of the requester's points, with its position. */
export interface Arrival extends KeptPoint, Position {
  /** The requester's first time. It may have missed earlier points with that time, so their count says nothing. */
  readonly first: number;
}

/**
 * Whether the copy contains a point.
 * - `covered`: it does, so the nodes must not get the point again.
 * - `new`: it doesn't.
 * - `backlog`: the point is from before the requester's data. The copy very likely has it, but it may be late
 *   everywhere. So the nodes don't get it, and the copy is invalidated.
 * - `unsure`: nothing tells, so the copy is invalidated.
 */
export type Coverage = 'covered' | 'new' | 'backlog' | 'unsure';

/** How far back the copied points are recognized one by one. */
const recognizedSeconds = 15 * 60;
/** Each member dates a point without a timestamp itself. Their times for it differ by less than this. */
const twinSeconds = 0.5;
/** A point that is this much older than the donor's newest is no longer on its way there. */
const onTheWaySeconds = 120;

export class CopyBoundary {
  readonly watermark: Watermark;
  /** The copied points that the requester has not had yet, by series. Undefined if they can't be told apart. */
  private readonly held: ReadonlyMap<string, KeptPoint[]> | undefined;
  /** After this time, a point that is not held is new to the copy. */
  private readonly horizon: number;
  /**
   * Whether the requester has had a point with the watermark's time. Then its points follow the copy without a hole.
   */
  private hasMetWatermark = false;
  /** Whether a point was taken as covered only because it came before the watermark. */
  private hasPresumed = false;

  /** `points` are those that the copied node holds. See `StateSnapshots` for `holdsAllAfter`. */
  constructor(watermark: Watermark, points: readonly KeptPoint[], holdsAllAfter: number) {
    this.watermark = watermark;

    const since = watermark.newest - recognizedSeconds;
    this.held = indexPoints(points, since, watermark.newest);
    this.horizon = this.held === undefined ? Number.POSITIVE_INFINITY : Math.max(since, holdsAllAfter);
  }

  /** The requester has come this far with points that are no longer known one by one. */
  noteEarlierPoints({ newest }: Position): void {
    this.hasPresumed = true;
    this.hasMetWatermark = newest === this.watermark.newest;
  }

  /** Call this once for each point, in order. */
  judge(arrival: Arrival): Coverage {
    const { watermark } = this;
    const time = timeAt(arrival.rows, arrival.row);
    this.hasMetWatermark ||= arrival.newest === watermark.newest;
    if (time <= watermark.newest && this.takeHeld(arrival, time)) return 'covered';

    // The requester has skipped the watermark's time, so the two members may not have had the same points.
    if (arrival.newest > watermark.newest && !this.hasMetWatermark) {
      const mayBeTwin = arrival.newest === arrival.first && time - watermark.newest < twinSeconds;
      if (this.hasPresumed || mayBeTwin) return 'unsure';
    }

    return time > this.horizon && time <= arrival.newest ? 'new' : this.judgeByPosition(arrival, time);
  }

  /** For a point that can't be looked up among the copied ones. */
  private judgeByPosition({ newest, count, first }: Arrival, time: number): Coverage {
    const { watermark } = this;
    if (time < first && time <= watermark.newest && newest >= watermark.newest) return 'backlog';

    if (newest < watermark.newest) {
      this.hasPresumed = true;
      // The watermark may have come from a clock that was ahead, and then covers nothing.
      return watermark.hasLate ? 'unsure' : 'covered';
    }

    const isUpToWatermark = newest === watermark.newest && count <= watermark.count;
    // The requester has begun within this moment, so its count is comparable only if the copy has all of the moment.
    if (newest === watermark.newest && first === newest) {
      const hasWholeMoment = !watermark.hasLate && watermark.count === Math.max(1, watermark.previousCount);
      return isUpToWatermark && hasWholeMoment && time === newest ? 'covered' : 'unsure';
    }
    return isUpToWatermark ? 'covered' : 'new';
  }

  /** Whether the copy holds this very point. Each copied point matches only once. */
  private takeHeld(point: KeptPoint, time: number): boolean {
    const series = this.held?.get(seriesKey(point)) ?? [];
    const index = series.findLastIndex((held) => timeAt(held.rows, held.row) === time && hasFieldsOf(held, point));
    if (index >= 0) series.splice(index, 1);
    return index >= 0;
  }
}

/**
 * Those of the requester's points that are still on their way to the donor, in the order of their times. They come after
 * the last copied point of their series. An earlier one may be a copied point that each member has dated itself. See
 * `StateSnapshots` for `holdsAllAfter`.
 */
export function findRemoved(own: readonly KeptPoint[], held: readonly KeptPoint[], holdsAllAfter: number): KeptPoint[] {
  const timeOf = ({ rows, row }: KeptPoint): number => timeAt(rows, row);
  // The donor may have dropped a newer point as misdated.
  const newest = held.reduce((max, point) => Math.max(max, timeOf(point)), Number.NEGATIVE_INFINITY);
  const after = Math.max(holdsAllAfter, newest - onTheWaySeconds);
  const isRecent = (point: KeptPoint): boolean => timeOf(point) > after && timeOf(point) <= newest;

  const ends = new Map<string, number>();
  const endOf = (point: KeptPoint): number => ends.get(seriesKey(point)) ?? Number.NEGATIVE_INFINITY;
  for (const point of held) ends.set(seriesKey(point), Math.max(endOf(point), timeOf(point)));
  return own
    .filter((point) => isRecent(point) && timeOf(point) >= endOf(point) + twinSeconds)
    .sort((a, b) => timeOf(a) - timeOf(b));
}

/** The points in this span of time, by series. Undefined unless there are points, and the times of each series rise. */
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

/** Whether the held point has the same value in each field of the other one. */
function hasFieldsOf(held: KeptPoint, { rows, row }: KeptPoint): boolean {
  return rows.fields.every(
    ({ name, column }) =>
      !isPresent(column, row) || Object.is(fieldOf(held.rows, name)?.values[held.row], column.values[row]),
  );
}

/** A cache, because many points share one set of tags. */
const tagKeys = new WeakMap<TagSet, string>();

function seriesKey({ rows, row }: KeptPoint): string {
  const tags = tagsAt(rows, row);
  return rows.name + remembered(tagKeys, tags, () => JSON.stringify([tags.keys, tags.values]));
}
