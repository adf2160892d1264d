/**
 * Learns how often data reaches a node, and says when it has stopped. Times count only while the task runs, so a stopped
 * member or a step of the clock adds none. `arrival-stats.nightly.test.ts` measures the false alarms.
 *
 * A node is `quiet` after two and a half of its recent pauses, and at least half a minute. It is `blind` after three
 * times its longest usual pause, and at least five minutes. Before a node can be `blind`, it needs 25 hours of data
 * during which it said OK. If its data has pauses of over 15 minutes, it needs eight days, and six such pauses. Until
 * then, a measurement that stops looks like a job that has ended, and is only a note.
 *
 * The time in which a task doesn't run is not counted, and outages are not learned. What a member has learned outlasts
 * a restart. After an edit above the alert node, the member expects data as before, so it notices a wrong filter. It
 * begins to learn again with the first point that passes, so it learns nothing while no point does. If you meant the
 * data to be rare, call that intended. A new timetable, such as a first weekend without data, can make a rule `blind`
 * until the member has learned it.
 */
import type { Millis } from '../../base/time/deadline.ts';

const minuteMs = 60_000;
const hourMs = 60 * minuteMs;
const dayMs = 24 * hourMs;

/** A node is blind after this many of its longest usual pauses, but not sooner than `leastMs`. */
const blindness = { pauses: 3, leastMs: 5 * minuteMs };
/** Data is steady if it has no longer pause than this. */
export const steadyPauseMs = 15 * minuteMs;
/** How long data must have come before its absence counts: over a night if it is steady, and otherwise over a weekend. */
const proof = { steadyMs: 25 * hourMs, sparseMs: 8 * dayMs, pauses: 6 };
/** A pause is remembered for at least this long. */
const memoryMs = 14 * dayMs;

/**
 * How often points have reached one node. It is saved with the task's health, so its field names are a stored
 * format. A node has none before its first point.
 */
export type ArrivalStats = {
  /** When the last point came. */
  readonly lastMs: Millis;
  /** The longest of the last few pauses. */
  readonly recentMs: Millis;
  /** How long data has come while the rule said OK. */
  readonly proofMs: Millis;
  /** The longest usual pause since `turnedMs`, and the one in the span before. */
  readonly longestMs: Millis;
  readonly earlierMs: Millis;
  readonly turnedMs: Millis;
  /** The last pause that was called blind. */
  readonly outageMs: Millis;
};

/**
 * Whether a node gets its data, worst first.
 *
 * - `overdue`: the pause is longer than the script's `expect_data`.
 * - `blind`: it is much longer than any usual pause.
 * - `quiet`: it is longer than the last few pauses.
 * - `fed`: data comes as usual.
 * - `waiting`: no point has come yet.
 */
export const dataStates = ['overdue', 'blind', 'quiet', 'fed', 'waiting'] as const;
export type DataState = (typeof dataStates)[number];

/** The pause after which a node counts as blind. Infinite until data has come for long enough to know what is usual. */
function blindAfterMs({ longestMs, earlierMs, proofMs }: ArrivalStats, periodMs: Millis): Millis {
  const usualMs = Math.max(longestMs, earlierMs, periodMs);
  const isSteady = usualMs <= steadyPauseMs;
  const neededMs = isSteady ? proof.steadyMs : Math.max(proof.sparseMs, proof.pauses * usualMs);
  if (proofMs < neededMs) return Infinity;

  return Math.max(blindness.leastMs, blindness.pauses * usualMs);
}

/**
 * Returns a node's statistics after new points have reached it. `isCalm` says that one of the points was OK. Data
 * that comes only during incidents must not be missed afterwards.
 */
export function recordArrival(
  stats: ArrivalStats | null,
  nowMs: Millis,
  isCalm: boolean,
  periodMs: Millis,
): ArrivalStats {
  if (stats === null)
    return { lastMs: nowMs, recentMs: 0, proofMs: 0, longestMs: 0, earlierMs: 0, turnedMs: nowMs, outageMs: 0 };

  const pauseMs = nowMs - stats.lastMs;
  // An outage teaches nothing, or it would hide the next. But two long ones of the same length are a timetable, and one
  // that is long beside the proof shows that the proof was too short.
  const isRepeat = pauseMs > hourMs && Math.abs(pauseMs - stats.outageMs) < 0.1 * pauseMs;
  const isOutage = pauseMs > blindAfterMs(stats, periodMs) && !isRepeat && pauseMs < stats.proofMs / 4;

  const longestMs = isOutage ? stats.longestMs : Math.max(stats.longestMs, pauseMs);
  const spanMs = Math.max(memoryMs, proof.pauses * Math.max(longestMs, stats.earlierMs));
  const startsNewSpan = nowMs - stats.turnedMs > spanMs;

  return {
    lastMs: nowMs,
    recentMs: Math.max(pauseMs, Math.floor(0.8 * stats.recentMs)),
    proofMs: stats.proofMs + (isCalm && !isOutage ? pauseMs : 0),
    longestMs: startsNewSpan ? 0 : longestMs,
    earlierMs: startsNewSpan ? longestMs : stats.earlierMs,
    turnedMs: startsNewSpan ? nowMs : stats.turnedMs,
    outageMs: isOutage ? pauseMs : stats.outageMs,
  };
}

/**
 * Discards the proof that data comes regularly, after an edit above the node or a pause that was called intended.
 * The present pause will be learned as usual.
 */
export function restartLearning(stats: ArrivalStats | null): ArrivalStats | null {
  if (stats === null) return null;
  return { ...stats, proofMs: 0 };
}

/**
 * Says whether a node's present pause is usual. `expectedMs` is the script's `expect_data`, which replaces the
 * guess. A window or a query adds its period to that.
 */
export function judgeData(
  stats: ArrivalStats | null,
  nowMs: Millis,
  periodMs: Millis,
  expectedMs: Millis | null,
): DataState {
  if (stats === null) return 'waiting';

  const silentMs = nowMs - stats.lastMs;
  if (expectedMs !== null && expectedMs > 0 && silentMs > expectedMs + periodMs) return 'overdue';
  if (expectedMs === null && silentMs > blindAfterMs(stats, periodMs)) return 'blind';

  // Its first few points don't show its pace yet.
  const leastMs = stats.proofMs < minuteMs / 2 ? minuteMs : minuteMs / 2;
  const quietAfterMs = Math.max(leastMs, 2.5 * Math.max(stats.recentMs, periodMs));
  return silentMs > quietAfterMs ? 'quiet' : 'fed';
}
