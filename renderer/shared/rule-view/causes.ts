/** Finds out why the replay of one group differs from the members' record. This module has no side effects. */
import type { Firing } from '../../../member/api/firing-account.ts';
import type { RuleView, ViewGroup, Trace } from '../../../member/base/rules/rule-view.ts';
import { changeOf, type NamedChange, type RuleRecord } from './record.ts';

/** Why a group's replayed level is not the one that the members have. `cause-words.ts` has a phrase for each. */
export type Cause =
  | { readonly kind: 'started'; readonly atMs: number }
  /** `byMs` is 0 if only the tested value shows it. */
  | { readonly kind: 'late'; readonly byMs: number; readonly isQueried: boolean }
  /** `by` is `align`, or a function such as `sigma`. */
  | { readonly kind: 'times'; readonly by: string }
  | {
      readonly kind:
        | 'disabled'
        | 'newer'
        | 'absent'
        | 'cleared'
        | 'short'
        | 'shared-id'
        | 'mixed'
        | 'no-recoveries'
        | 'inhibited'
        | 'older'
        | 'unknown';
    };

/** What is known about a group whose two levels differ. */
interface Difference {
  readonly trace: Trace;
  /** Its worst open alert on the members. */
  readonly alert: Firing | undefined;
  /** The group's own, newest first. */
  readonly changes: readonly NamedChange[];
  readonly group: ViewGroup | undefined;
  /** Whether another group or node sends to the same topic and ID. */
  readonly isShared: boolean;
  readonly record: RuleRecord;
  readonly view: RuleView;
}

/** The record and the replay are read at different moments, and points take a while to reach both. */
const settlingMs = 15_000;

/** The first cause that applies. */
export function findCause(difference: Difference): Cause {
  const { trace, alert, changes, record, view, isShared } = difference;
  const { isQueried, lacksRecoveries, canBeInhibited, canKeep } = view.running;
  const recordedMs = Math.max(changes[0]?.atMs ?? 0, alert?.sinceMs ?? 0);
  const replayedMs = Math.max(0, ...trace.alerts.map(({ changedMs }) => changedMs ?? 0));

  if (record.isDisabled) return { kind: 'disabled' };

  // The history is read less often than the open alerts, so it may not have the recovery yet. The recovery of a
  // shared alert may be another group's, and then this group never gets one.
  const lacksOwnRecovery = alert === undefined && (changes[0]?.level ?? 'OK') !== 'OK';
  const hasJustEnded = lacksOwnRecovery && !lacksRecoveries && !isShared;
  if (recordedMs > view.toMs || hasJustEnded) return { kind: 'newer' };
  if (alert === undefined && changes.slice(0, 2).some(({ isCleared }) => isCleared)) return { kind: 'cleared' };
  if (view.lacksLeadIn) return { kind: 'short' };

  if (hasStartedRecently(difference)) return { kind: 'started', atMs: record.startedMs };

  const timing = timingCause(trace, view);
  if (timing !== undefined) return timing;
  if (hasOtherValue(difference)) return { kind: 'late', byMs: 0, isQueried };

  if (isShared) return { kind: 'shared-id' };
  if (Math.max(recordedMs, replayedMs) > view.toMs - settlingMs) return { kind: trace.series > 1 ? 'mixed' : 'newer' };
  if (alert !== undefined && lacksRecoveries) return { kind: 'no-recoveries' };
  if (alert !== undefined && canKeep && alert.sinceMs < view.fromMs) return { kind: 'older' };
  return { kind: alert === undefined && canBeInhibited ? 'inhibited' : 'unknown' };
}

/** A cause that the replay shows by itself: late points, or else other times. */
export function timingCause({ lateMs }: Trace, { running: { startBound, isQueried } }: RuleView): Cause | undefined {
  if (lateMs > 0) return { kind: 'late', byMs: lateMs, isQueried };
  return startBound === null ? undefined : { kind: 'times', by: startBound };
}

/** Whether the task has missed points that decide the replay's level. */
function hasStartedRecently({ trace, record: { startedMs }, view: { running, toMs } }: Difference): boolean {
  const readyMs = startedMs + running.leadInMs;
  if (readyMs + trace.lateMs > toMs || trace.lastMs < startedMs) return true;

  // A reset keeps an alert for any length of time.
  return trace.alerts.some(({ isKept, changedMs }) => isKept && (changedMs ?? 0) < readyMs);
}

/** Whether the members have tested a value that the replay doesn't have at about that time. */
function hasOtherValue({ alert, changes, group, view }: Difference): boolean {
  const change = alert && changeOf(alert, changes);
  const tested = change?.tested?.find(({ name }) => name === view.field)?.value;
  if (change === undefined || typeof tested !== 'number') return false;

  const atMs = view.running.isQueried ? change.atMs : (change.dataMs ?? change.atMs);
  const values = (group?.curve ?? []).flatMap(([ms, value]) => (Math.abs(ms - atMs) <= settlingMs ? value : []));
  const margin = Math.abs(tested) / 1_000;
  return values.length > 0 && (tested < Math.min(...values) - margin || tested > Math.max(...values) + margin);
}
