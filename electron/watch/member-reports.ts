/** Turns what a member says about itself into the report that the page gets. Has no side effects. */
import type { MemberReport, WarningRecord } from '../../member/api/member-report.ts';
import { codeOfSentence } from '../../member/health/warnings/older-warnings.ts';
import { warningKinds, type WarningCode } from '../../member/health/warnings/warnings.ts';
import type { ReportedWarning, ShownReport } from '../contract/verdict/report.ts';

/** What a member has said about itself. */
export interface SelfReport {
  readonly report?: MemberReport | undefined;
  /** A member before 0.6.0 has only these sentences, and its answer to `/ready`. */
  readonly warnings?: readonly string[] | undefined;
  readonly isReady?: boolean | null;
}

/** An age gives another time with each answer, by as much as the answer took. Such a time stays as it was. */
const jitterMs = 2_500;

/** Converts a member's report, and turns its ages into times. `before` is the member's previous report. */
export function toShownReport(
  { report, warnings = [], isReady = null }: SelfReport,
  before: ShownReport | null,
  now: number,
): ShownReport {
  if (report === undefined) return olderReport(warnings, isReady);

  return {
    startedAt: steadyTime(now - report['uptime-ms'], before?.startedAt),
    isReady: report.ready,
    lastPointAt: report['last-point-ms'] === null ? null : now - report['last-point-ms'],
    cpu: report.cpu,
    memoryBytes: report['memory-bytes'],
    tasks: report.tasks,
    warnings: report.warnings.map((warning, index) => {
      const since = steadyTime(now - warning['lasted-ms'], before?.warnings[index]?.since);
      return reportedWarning(warning, since);
    }),
    unlisted: report['unlisted-warnings'],
  };
}

/** Keeps the previous time if the new one differs only by jitter. */
function steadyTime(time: number, previous: number | null = null): number {
  return previous !== null && Math.abs(time - previous) < jitterMs ? previous : time;
}

/** The report of a member before 0.6.0. */
function olderReport(sentences: readonly string[], isReady: boolean | null): ShownReport {
  const warnings = sentences.map(parseSentence);
  if (isReady === false) warnings.push(olderWarning('not-ready', 'this member is not ready yet', ''));

  return {
    startedAt: null,
    isReady,
    lastPointAt: null,
    cpu: null,
    memoryBytes: null,
    tasks: null,
    warnings,
    unlisted: 0,
  };
}

/** Converts a warning from the API's form to the page's. */
export function reportedWarning(record: WarningRecord, since: number | null): ReportedWarning {
  const { code, subjects, summary, detail = '', impact, effect, remedy, facts, 'explained-by': explainedBy } = record;
  const hasMore = record['subject-count'] > subjects.length;
  return {
    code,
    subjects,
    hasMore,
    summary,
    detail,
    since,
    impact,
    effect,
    remedy,
    ...(facts && { facts }),
    ...(explainedBy && { explainedBy }),
  };
}

function parseSentence(text: string): ReportedWarning {
  const summary = text.replace(/(: |; | \().*/s, '');
  const warning = olderWarning(codeOfSentence(text), summary, text);
  // Such a member doesn't say whether the alert has been sent again since.
  return warning.code === 'handler-gave-up' ? { ...warning, impact: 'stops' } : warning;
}

function olderWarning(code: WarningCode | undefined, summary: string, detail: string): ReportedWarning {
  const { impact = 'risks', effect = '', remedy = '' } = code === undefined ? {} : warningKinds[code];
  return { code: code ?? 'other', subjects: [], hasMore: false, summary, detail, since: null, impact, effect, remedy };
}
