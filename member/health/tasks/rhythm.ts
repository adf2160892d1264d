/**
 * Learns how often data reaches a node, and says when it has stopped. Times count only while the task runs, so a stopped
 * member or a step of the clock adds none. `rhythm.nightly.test.ts` measures the false alarms.
 */
import type { Millis } from '../../base/deadline.ts';

const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000];
/** A node is blind after this many of its longest usual pauses, but not sooner than `leastMs`. */
const blindness = { pauses: 3, leastMs: 5 * minuteMs };
/** Data is steady if it has no longer pause than this. */
export const steadyPauseMs = 15 * minuteMs;
/** How long data must have come before its absence counts: over a night if it is steady, and otherwise over a weekend. */
const proof = { steadyMs: 25 * hourMs, sparseMs: 8 * dayMs, pauses: 6 };
const memoryMs = 14 * dayMs;

/** It is stored. A node has none before its first point. */
export type Rhythm = {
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

/** Worst first. */
export const supplies = ['overdue', 'blind', 'quiet', 'fed', 'waiting'] as const;
export type Supply = (typeof supplies)[number];

function limitOf({ longestMs, earlierMs, proofMs }: Rhythm, periodMs: Millis): Millis {
  const usualMs = Math.max(longestMs, earlierMs, periodMs);
  const neededMs = usualMs <= steadyPauseMs ? proof.steadyMs : Math.max(proof.sparseMs, proof.pauses * usualMs);
  return proofMs < neededMs ? Infinity : Math.max(blindness.leastMs, blindness.pauses * usualMs);
}

/** `isCalm` says that one of the points was OK. Data that comes only during incidents must not be missed afterwards. */
export function arrived(known: Rhythm | null, nowMs: Millis, isCalm: boolean, periodMs: Millis): Rhythm {
  if (known === null)
    return { lastMs: nowMs, recentMs: 0, proofMs: 0, longestMs: 0, earlierMs: 0, turnedMs: nowMs, outageMs: 0 };
  const pauseMs = nowMs - known.lastMs;
  // An outage teaches nothing, or it would hide the next. But two long ones of the same length are a timetable, and one
  // that is long beside the proof shows that the proof was too short.
  const isRepeat = pauseMs > hourMs && Math.abs(pauseMs - known.outageMs) < 0.1 * pauseMs;
  const isOutage = pauseMs > limitOf(known, periodMs) && !isRepeat && pauseMs < known.proofMs / 4;
  const longestMs = isOutage ? known.longestMs : Math.max(known.longestMs, pauseMs);
  const turns = nowMs - known.turnedMs > Math.max(memoryMs, proof.pauses * Math.max(longestMs, known.earlierMs));
  return {
    lastMs: nowMs,
    recentMs: Math.max(pauseMs, Math.floor(0.8 * known.recentMs)),
    proofMs: known.proofMs + (isCalm && !isOutage ? pauseMs : 0),
    longestMs: turns ? 0 : longestMs,
    earlierMs: turns ? longestMs : known.earlierMs,
    turnedMs: turns ? nowMs : known.turnedMs,
    outageMs: isOutage ? pauseMs : known.outageMs,
  };
}

/** For an edit above the node, or a pause that was called intended. The present pause will be learned as usual. */
export function doubted(known: Rhythm | null): Rhythm | null {
  return known && { ...known, proofMs: 0 };
}

/** `expectedMs` is the script's `expect_data`, which replaces the guess. A window or a query adds its period to that. */
export function supplyOf(known: Rhythm | null, nowMs: Millis, periodMs: Millis, expectedMs: Millis | null): Supply {
  if (known === null) return 'waiting';
  const silentMs = nowMs - known.lastMs;
  if (expectedMs !== null && expectedMs > 0 && silentMs > expectedMs + periodMs) return 'overdue';
  if (expectedMs === null && silentMs > limitOf(known, periodMs)) return 'blind';
  // Its first few points don't show its pace yet.
  const leastMs = known.proofMs < minuteMs / 2 ? minuteMs : minuteMs / 2;
  return silentMs > Math.max(leastMs, 2.5 * Math.max(known.recentMs, periodMs)) ? 'quiet' : 'fed';
}
