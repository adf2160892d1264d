/**
 * Finds the levels that receivers have refused and still lack (rule D18). It only reads the history's open changes,
 * which are stored and which all members have. `Resender` calls it. Times are of the wall clock.
 */
import { hasFailed } from '../../alerts/history/handler-standing.ts';
import { resultsOf } from '../../alerts/history/open-changes.ts';
import type { Obstacle } from '../../alerts/model/handler-port.ts';
import { levelRank } from '../../alerts/model/level.ts';
import type { Change, HandlerResult } from '../../alerts/model/notes.ts';
import type { AlertsState } from '../../alerts/state.ts';
import { byteOrder } from '../../base/go/byte-order.ts';
import { remembered } from '../../base/values/remembered.ts';
import { isTooOldToResend } from '../topics/firing.ts';

/** One alert's last change, which one handler's receiver has refused. */
export interface RefusedLevel {
  readonly change: Change;
  /** The last refusal. */
  readonly result: HandlerResult;
  readonly obstacle: Obstacle;
  /** How often the change has been refused. */
  readonly tries: number;
}

/** Names a handler by the topic that feeds it. The name outlasts an edit. */
export function handlerKey(topic: string, handler: string): string {
  return `${handler}\n${topic}`;
}

/** By `handlerKey`. No list is empty. */
export function refusedLevels(state: AlertsState): ReadonlyMap<string, readonly RefusedLevel[]> {
  const found = new Map<string, RefusedLevel[]>();

  for (const open of state.history.open.obstructed()) {
    const { change } = open;
    if (isTooOldToResend(state, change)) continue;

    for (const result of resultsOf(open)) {
      const { handler, obstacle } = result;
      if (!obstacle) continue;

      const tries = change.results.filter((other) => other.handler === handler && hasFailed(other)).length;
      remembered(found, handlerKey(change.topic, handler), () => []).push({ change, result, obstacle, tries });
    }
  }

  return found;
}

/** The same order on every member. One alert that is always refused can't keep the others from their turn. */
export function inTurn(a: RefusedLevel, b: RefusedLevel): number {
  const byNeed = a.tries - b.tries || levelRank(b.change.level) - levelRank(a.change.level);
  if (byNeed !== 0 || a.result.ms !== b.result.ms) return byNeed || a.result.ms - b.result.ms;

  const byAlert = byteOrder(a.change.event, b.change.event) || byteOrder(a.change.topic, b.change.topic);
  return byAlert || byteOrder(a.result.handler, b.result.handler);
}
