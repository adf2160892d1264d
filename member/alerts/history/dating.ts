/** A change that reaches an owner late keeps the time at which it happened (rule D42). */
import type { EventCopy } from '../model/copy.ts';
import type { AlertsState, OutboxEntry, Pending } from '../state.ts';
import { ageMs } from '../step/age.ts';

/** Members' clocks may differ by about as much, so a shorter wait is not worth a field in every copy. */
const lateMs = 5_000;

/** The copy to give to an owner now. */
export function datedCopy(state: AlertsState, entry: OutboxEntry): EventCopy {
  const waitedMs = ageMs(state, entry.publishedWallMs);
  if (waitedMs < lateMs || typeof entry.happenedWallMs === 'number') return entry;
  return { ...entry, happenedWallMs: state.wallMs - waitedMs };
}

export function happenedMs({ happenedWallMs, receivedWallMs }: Pending): number {
  return Math.min(happenedWallMs ?? receivedWallMs, receivedWallMs);
}
