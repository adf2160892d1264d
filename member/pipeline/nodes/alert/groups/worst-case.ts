/**
 * After a restart, a gap or an edit, a `stateDuration` or `stateCount` may be too short, and so end an alert whose fault
 * goes on. The alert therefore also judges the point as if their conditions had always held (rule D32).
 *
 * Cold `stateDuration` and `stateCount` nodes directly above an alert don't block its recovery. A lower level is judged
 * twice: as computed, and as if their conditions had always held. The higher result counts, up to the current level. So
 * a disk at 96% whose critical limit rises to 99 is a WARNING at once. `/ready` waits neither for these nodes nor for
 * state of two points.
 */
import type { MachineContext } from '../../../engine/machine.ts';
import type { StateRun } from '../../../engine/node-state.ts';
import { compacted, rowRange, timeAt, withField, type Rows } from '../../../engine/rows.ts';
import { StateMachine } from '../../state-tracking.ts';
import type { AlertState } from '../state/alert-state.ts';
import { hasMissedData } from './missed-data.ts';

/** They are not infinite, because scripts multiply these fields by durations. The duration is three years. */
const longestRun = { points: 1_000_000, ns: 1e17 };

/** Returns a block of this one point, with such runs. Undefined if no run is in doubt, or if other state is cold too. */
export function withLongestRuns(context: MachineContext, state: AlertState, rows: Rows, row: number): Rows | undefined {
  const { warmUp } = context;
  const [group, time] = [state.group.number, timeAt(rows, row)];
  if (warmUp === undefined || !hasMissedData(context, state) || warmUp.isColdBesidesRuns(group, time)) return undefined;

  let worst: Rows | undefined;
  for (const run of warmUp.runs) {
    if (!mayBeTooShort(context, run, group, time)) continue;

    const { kind, as, unitNs } = run.node;
    const isCount = kind === 'state_count';
    const values = Float64Array.of(isCount ? longestRun.points : longestRun.ns / Number(unitNs));
    worst ??= compacted(rows, rowRange(row, row + 1), 1);
    worst = withField(worst, as, { type: isCount ? 'int' : 'float', values });
  }
  return worst;
}

/** Whether the alert depends on runs, and all their conditions hold. After a gap, they may have begun earlier. */
export function areRunsHolding(context: MachineContext, { group }: AlertState): boolean {
  const machines = context.warmUp?.runs.map(({ node }) => context.machineOf(node.name)) ?? [];
  return machines.length > 0 && machines.every((one) => one instanceof StateMachine && one.isHolding(group.number));
}

function mayBeTooShort(context: MachineContext, { node, progress }: StateRun, group: number, time: number): boolean {
  const machine = context.machineOf(node.name);
  // The script may ask for a longer run than the warm-up lasts.
  const isCutByEdit =
    context.memory?.lastRun === 'edited' && machine instanceof StateMachine && machine.hasAlwaysHeld(group);
  return isCutByEdit || progress.isCold(group, time);
}
