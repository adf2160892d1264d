/**
 * Calculates an age from a wall-clock timestamp. If the clock is set forward while the member is running, the skipped
 * time is subtracted. In effect, running time is measured by the monotonic clock, and only downtime by the wall clock
 * (rule D17).
 */
import type { Millis } from '../../base/deadline.ts';
import type { Outgoing } from './outgoing.ts';
import type { AlertsState } from '../state.ts';

/** Clock jumps shorter than this are ignored, because they are negligible compared with the one-hour retention time. */
const smallestLeapMs = 1_000;

export function ageMs({ wallMs, leaps }: AlertsState, sinceWallMs: number): Millis {
  let age = wallMs - sinceWallMs;
  for (const { fromWallMs, toWallMs } of leaps) age -= Math.max(0, toWallMs - Math.max(fromWallMs, sinceWallMs));
  return Math.max(0, age);
}

/**
 * Call this when the wall clock has just jumped by `byMs` relative to the monotonic clock. A negative value means that
 * it was set back.
 */
export function noteLeap(state: AlertsState, out: Outgoing, byMs: Millis): void {
  if (Math.abs(byMs) < smallestLeapMs) return;
  const { wallMs, leaps } = state;
  // If the clock was set back, it will now run through times that an earlier forward jump skipped. Remove those times
  // from the recorded jumps.
  const passed = leaps
    .filter(({ fromWallMs }) => fromWallMs < wallMs)
    .map(({ fromWallMs, toWallMs }) => ({ fromWallMs, toWallMs: Math.min(toWallMs, wallMs) }));
  state.leaps = byMs > 0 ? [...passed, { fromWallMs: wallMs - byMs, toWallMs: wallMs }] : passed;
  writeLeaps(state, out);
}

/** Forgets wall-clock jumps (`Leap`) that happened more than `keepMs` ago. */
export function pruneLeaps(state: AlertsState, out: Outgoing, keepMs: Millis): void {
  const kept = state.leaps.filter(({ toWallMs }) => state.wallMs - toWallMs < keepMs);
  if (kept.length === state.leaps.length) return;
  state.leaps = kept;
  writeLeaps(state, out);
}

function writeLeaps({ leaps }: AlertsState, out: Outgoing): void {
  out.write('alert-leaps', 'all', leaps.length === 0 ? null : leaps.map((leap) => ({ ...leap })));
}
