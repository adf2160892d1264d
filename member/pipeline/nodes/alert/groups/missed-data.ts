/**
 * Says whether a group's results may be wrong, because this member lacks some of their data (rules D32 and D33).
 *
 * After a gap, an alert that depends on state asks before its level changes (rule D33). It does so for its windows'
 * periods, plus this time after:
 *
 * - a gap, or a stall that has held a write up for over two seconds: a minute, and the usual pause between two writes.
 * - a query's run that has failed, or that a stall or a slow query has skipped: 20 of the query's intervals, and at
 *   least 15 minutes.
 *
 * Only members with the same host set and version of the task can object, if they are not in that time themselves. The
 * change waits at most 2 s for them. With a reset expression, only a rising level asks. Why: if all members have missed
 * the data, they would overrule each other's pages.
 */
import type { MachineContext } from '../../../engine/machine.ts';
import { isMisdated } from '../../../engine/misdated.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import type { AlertState } from '../state/alert-state.ts';

/** Whether the group's evaluation with this time depends on state that has not filled yet, such as a window. */
export function isColdAt(context: MachineContext, state: AlertState, time: number): boolean {
  return predatesCopy(context, state, time) || context.warmUp?.isCold(state.group.number, time) === true;
}

/** Whether the evaluation was made from cold state, which a copy has replaced since. */
export function predatesCopy({ environment }: MachineContext, state: AlertState, time: number): boolean {
  const { coldUntil } = state.data;
  return coldUntil !== 0 && time <= coldUntil && !isMisdated(coldUntil, time, environment.clock);
}

/** Whether there was earlier data that this member lacks. On a task's first run, results are cold without that. */
export function hasMissedData({ memory, warmUp }: MachineContext, state: AlertState): boolean {
  const wasAway = memory !== undefined && memory.lastRun !== 'none' && warmUp?.isGapless() !== true;
  return state.published.isAdopted || wasAway || warmUp?.hadGap() === true;
}

/** Whether the node's window spans a pause in only this member's data. Those points may have got lost. */
export function mayHaveHole({ context, traits: { windowMs } }: AlertScope): boolean {
  return windowMs !== null && windowMs > 0 && context.environment.live?.peers.mayHaveHole(windowMs) === true;
}

/** Whether the state above the node may still lack data that this member knows it has missed, even if it counts as warm. */
export function followsGap({ context, traits: { windowMs } }: AlertScope): boolean {
  return context.warmUp?.hasState === true && context.environment.live?.peers.followsGap(windowMs ?? 0) === true;
}
