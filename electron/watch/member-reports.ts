/** Turns what a member says about itself into the report that the page gets. Has no side effects. */
import type { MemberReport, WarningRecord } from '../../member/api/member-report.ts';
import { codeOfSentence } from '../../member/health/warnings/older-warnings.ts';
import { warningKinds, type WarningCode } from '../../member/health/warnings/warnings.ts';
import type { ReportedWarning, ShownReport } from '../contract/verdict/report.ts';

export interface Said {
  readonly report?: MemberReport | undefined;
  /** A member before 0.6.0 has only these sentences, and its answer to `/ready`. */
  readonly warnings?: readonly string[] | undefined;
  readonly isReady?: boolean | null;
}

/** An age gives another time with each answer, by as much as the answer took. Such a time stays as it was. */
const jitterMs = 2_500;

export function reportOf(
  { report, warnings = [], isReady = null }: Said,
  before: ShownReport | null,
  now: number,
): ShownReport {
  if (report === undefined) {
    const all = [
      ...warnings.map(ofSentence),
      ...(isReady === false ? [olderWarning('not-ready', 'this member is not ready yet', '')] : []),
    ];
    return {
      startedAt: null,
      isReady,
      lastPointAt: null,
      cpu: null,
      memoryBytes: null,
      tasks: null,
      warnings: all,
      unlisted: 0,
    };
  }
  const timeOf = (ageMs: number, known: number | null = null): number =>
    known !== null && Math.abs(now - ageMs - known) < jitterMs ? known : now - ageMs;
  return {
    startedAt: timeOf(report['uptime-ms'], before?.startedAt),
    isReady: report.ready,
    lastPointAt: report['last-point-ms'] === null ? null : now - report['last-point-ms'],
    cpu: report.cpu,
    memoryBytes: report['memory-bytes'],
    tasks: report.tasks,
    warnings: report.warnings.map((one, index) =>
      reportedWarning(one, timeOf(one['lasted-ms'], before?.warnings[index]?.since)),
    ),
    unlisted: report['unlisted-warnings'],
  };
}

export function reportedWarning(record: WarningRecord, since: number | null): ReportedWarning {
  const { code, subjects, summary, detail = '', impact, effect, remedy } = record;
  const hasMore = record['subject-count'] > subjects.length;
  return { code, subjects, hasMore, summary, detail, since, impact, effect, remedy };
}

function ofSentence(text: string): ReportedWarning {
  const warning = olderWarning(codeOfSentence(text), text.replace(/(: |; | \().*/s, ''), text);
  // Such a member doesn't say whether the alert has been sent again since.
  return warning.code === 'handler-gave-up' ? { ...warning, impact: 'stops' } : warning;
}

function olderWarning(code: WarningCode | undefined, summary: string, detail: string): ReportedWarning {
  const { impact = 'risks', effect = '', remedy = '' } = code === undefined ? {} : warningKinds[code];
  return { code: code ?? 'other', subjects: [], hasMore: false, summary, detail, since: null, impact, effect, remedy };
}
