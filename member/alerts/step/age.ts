/**
 * Tells the age of a stored time, even if the wall clock has jumped since (rule D17). Otherwise, setting the clock
 * forward would make all waiting events expire.
 *
 * Each step compares the two clocks, and records a forward jump as a *leap*. `ageMs` subtracts the leaps. In effect,
 * running time is measured by the monotonic clock, and only downtime by the wall clock.
 */
import { assert } from '../../base/errors/assert.ts';
import type { Now } from '../../base/cores/core.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { Leap } from '../wire/messages.ts';
import type { Outgoing } from './outgoing.ts';
import type { StepState } from './state.ts';

/** Clock jumps shorter than this are ignored, because they are negligible compared with the one-hour retention time. */
const smallestLeapMs = 1_000;

/** How long ago this wall time was. Never negative. */
export function ageMs({ wallMs, leaps }: StepState, sinceWallMs: number): Millis {
  let age = wallMs - sinceWallMs;
  for (const { fromWallMs, toWallMs } of leaps) age -= Math.max(0, toWallMs - Math.max(fromWallMs, sinceWallMs));
  return Math.max(0, age);
}

/** Begins a step. Returns how far the wall clock has jumped ahead of the monotonic one since the last step. */
export function setClocks(state: StepState, out: Outgoing, { nowMs, wallMs }: Now): Millis {
  assert(nowMs >= state.nowMs, 'the monotonic clock never goes back');

  const isFirst = state.wallMs === 0;
  const jumpMs = wallMs - state.wallMs - (nowMs - state.nowMs);
  state.nowMs = nowMs;
  state.wallMs = wallMs;

  if (isFirst) state.startedMs = nowMs;
  else noteLeap(state, out, jumpMs);
  return jumpMs;
}

export function restoreLeaps(state: StepState, leaps: readonly Leap[]): void {
  state.leaps = leaps;
}

/**
 * Call this when the wall clock has just jumped by `byMs` relative to the monotonic clock. A negative value means that
 * it was set back.
 */
function noteLeap(state: StepState, out: Outgoing, byMs: Millis): void {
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
export function pruneLeaps(state: StepState, out: Outgoing, keepMs: Millis): void {
  const kept = state.leaps.filter(({ toWallMs }) => state.wallMs - toWallMs < keepMs);
  if (kept.length === state.leaps.length) return;
  state.leaps = kept;
  writeLeaps(state, out);
}

function writeLeaps({ leaps }: StepState, out: Outgoing): void {
  out.write('alert-leaps', 'all', leaps.length === 0 ? null : leaps.map((leap) => ({ ...leap })));
}
