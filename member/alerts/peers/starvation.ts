/**
 * Notices that this member is *starved*: it gets too little processor time. It then can't tell its own slowness from
 * that of the others, so it distrusts its timeouts, and waits longer before it takes over (rule D19). The measure is
 * how late its timers have fired recently.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { StepState } from '../step/state.ts';
import type { PeersState } from './state.ts';

/** Lateness is forgotten with this time constant. */
const memoryMs = 2_000;
/** One pause counts for at most this much, so that it never makes a member starved by itself. */
const mostPerWakeMs = 150;
/** Timers of a healthy member are late by less than this. */
const jitterMs = 15;
const starvedFromMs = 200;

/** `dueMs` is when the member should have woken up at the latest. */
export function noteLateness(state: PeersState, nowMs: Millis, dueMs: Millis): void {
  const lateMs = nowMs - dueMs;
  if (lateMs > jitterMs)
    state.lateness = { ms: recentLatenessMs(state) + Math.min(lateMs, mostPerWakeMs), atMs: nowMs };
}

/** It fades only while the member runs, because a long pause is no sign of health. */
function recentLatenessMs({ lateness, nowMs }: PeersState): Millis {
  return lateness.ms === 0 ? 0 : lateness.ms * Math.exp(-Math.max(0, nowMs - lateness.atMs) / memoryMs);
}

export function isStarved(state: PeersState): boolean {
  return recentLatenessMs(state) >= starvedFromMs;
}

/** How long a starved member waits for living owners before it takes their silence for permission. */
export function starvedPatienceMs({ view }: StepState): Millis {
  return 6 * view.delayPerMemberMs;
}
