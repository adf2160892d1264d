/**
 * A restart or a reload makes a member forget why it has raised a problem. That it no longer sees the problem then says
 * nothing, so the alert stays open until the member could have seen it again.
 */
import { isWarningCode, warningKinds } from '../health/warnings/warnings.ts';

export interface Evidence {
  /** How long this member has been running. */
  readonly upMs: number;
  /** False while some member's tasks and services are unknown. */
  readonly isCompared: boolean;
  /** Which of a task's nodes have shown that they work. Undefined if it doesn't run. */
  readonly working: (task: string) => 'all' | 'some' | 'unknown' | undefined;
  /** How long a task has had no data. */
  readonly silentMs: (task: string) => number;
  /** Whether the last losses have been sent again, and no receiver lacks any alert. */
  readonly isAllMadeGood: boolean;
}

export interface MissingProblem {
  readonly subject: string;
  /** Empty if it is unknown. */
  readonly code: string;
  /** True if its alert is from before this member's start, and the member has not seen it since. */
  readonly isInherited: boolean;
  readonly missingMs: number;
}

const hourMs = 3_600_000;

export function lacksEvidence(
  problem: MissingProblem,
  { upMs, isCompared, working, isAllMadeGood }: Evidence,
): boolean {
  const { subject, code, isInherited, missingMs } = problem;
  if (!isWarningCode(code) || (code === 'handler-gave-up' && isAllMadeGood)) return false;
  const { id, needsComparison = false, returnsWithinMs = 0 } = warningKinds[code];
  if (code === 'task-failing') {
    const nodes = working(subject.slice(id('').length));
    // A filter may keep all points from a node for ever.
    return nodes === 'unknown' || (nodes === 'some' && missingMs < hourMs);
  }
  return isInherited && (upMs < returnsWithinMs || (needsComparison && !isCompared));
}

/** Rules miss their data after different times. One whose data had stopped before an alert was raised is part of that outage. */
export function isSameOutage(code: string, subject: string, raisedMs: number, { upMs, silentMs }: Evidence): boolean {
  const lead = `${warningKinds['data-overdue'].id()}: `;
  const isOutage = code === 'data-overdue' || code === 'influxdb-unreachable';
  return isOutage && subject.startsWith(lead) && silentMs(subject.slice(lead.length)) >= upMs - raisedMs;
}
