/** Turns what a member says about itself into the report that the page gets. Has no side effects. */
import type { ClusterView } from '../../member/api/cluster-routes.ts';
import type { MemberReport, WarningRecord } from '../../member/api/member-report.ts';
import { isTooOld } from '../../member/base/cluster/cluster-version.ts';
import type { ReportedWarning, ShownReport } from '../contract/verdict/report.ts';

/** A member's answer to `GET /cluster`. */
export interface SelfReport extends Pick<ClusterView, 'member-id' | 'members'> {
  readonly report?: MemberReport | undefined;
}

/** For a server that lists its cluster's members, but whose tasks the app must survey. */
const emptyReport: ShownReport = {
  startedAt: null,
  isReady: null,
  lastPointAt: null,
  cpu: null,
  memoryBytes: null,
  tasks: null,
  warnings: [],
  unlisted: 0,
};

/** An age gives another time with each answer, by as much as the answer took. Such a time stays as it was. */
const jitterMs = 2_500;

/** Converts a member's report, and turns its ages into times. `before` is the member's previous report. */
export function toShownReport(view: SelfReport, before: ShownReport | null, now: number): ShownReport {
  const { report } = view;
  const release = view.members.find(({ id }) => id === view['member-id'])?.release;
  if (report === undefined || (release !== undefined && isTooOld(release))) return emptyReport;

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
