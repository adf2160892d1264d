/**
 * The rows of `warnings.ts` that only describe the way from the data to the receivers. Many are normal for a while, so they
 * raise no alert, and `/health` doesn't list them.
 */
import type { WarningKind } from './warning-kind.ts';

const quiet = { severity: 'none', id: (subject: string) => subject } as const;

export const findingKinds = {
  'alerts-refused': {
    meaning: "A receiver has refused an alert's present level, or its handler has given up on it.",
    impact: 'stops',
    effect: 'The receiver lacks that level until it is sent again.',
    remedy: 'Repair the receiver or the handler, then use Send again in Firing, or kapacitor send-again.',
    ...quiet,
  },
  'alerts-late': {
    meaning: 'An alert has waited 5 s for its receiver.',
    impact: 'risks',
    effect: 'Alerts are late.',
    remedy: 'Check the receiver, and the first owner of the topic.',
    ...quiet,
  },
  'no-data': {
    meaning: 'A database has had no writes for much longer than is usual for it.',
    impact: 'member',
    effect: 'Its tasks raise no alerts, except for deadmen.',
    remedy: "Check the writers, and InfluxDB's subscriptions.",
    ...quiet,
  },
  'data-awaited': {
    meaning: 'A database has had no writes lately, and its rhythm is not known.',
    impact: 'unknown',
    effect: 'It is unknown whether its tasks get data.',
    remedy: "Wait for the next data, or check the writers and InfluxDB's subscriptions.",
    ...quiet,
  },
  'task-idle': {
    meaning: "A task's filter or query has selected no points lately.",
    impact: 'none',
    effect: 'It raises no alerts meanwhile.',
    remedy: 'If you expect data, check its measurement and its conditions.',
    listsSubjects: true,
    ...quiet,
  },
  'task-disabled': {
    meaning: 'A task with alerts is disabled.',
    impact: 'none',
    effect: 'It raises no alerts.',
    remedy: 'Enable it, if you need it.',
    listsSubjects: true,
    ...quiet,
  },
  'topic-unfed': {
    meaning: 'Only disabled tasks feed a topic that has handlers.',
    impact: 'member',
    effect: 'Those handlers get no alerts.',
    remedy: 'Enable the task, or delete it.',
    ...quiet,
  },
  'topic-unheard': {
    meaning: 'A running task feeds a topic that has no handler.',
    impact: 'none',
    effect: 'Its alerts go nowhere.',
    remedy: 'Give the topic a handler.',
    ...quiet,
  },
  'not-ready': {
    meaning: 'The member is still joining, catching up or warming up.',
    impact: 'risks',
    effect: "It can't fully stand in for another one, and /ready fails.",
    remedy: 'Wait before you stop another member.',
    ...quiet,
  },
} satisfies Record<string, WarningKind>;
