/** Finds what the members' reports say about one task. This module has no side effects. */
import type { LabMember } from '../../../../electron/contract/state.ts';
import type { ReportedWarning } from '../../../../electron/contract/verdict/report.ts';

export type TaskWarning = Pick<ReportedWarning, 'code' | 'subjects' | 'hasMore' | 'summary'> & {
  /** True if no task of its member gets data. */
  readonly isTotal: boolean;
};

const aboutData = ['no-data', 'data-awaited', 'task-idle'];

export function taskWarnings(members: readonly LabMember[]): readonly TaskWarning[] {
  return members.flatMap(({ process, report }) =>
    (process === 'running' ? (report?.warnings ?? []) : [])
      .filter(({ code }) => [...aboutData, 'topic-unfed', 'alerts-refused'].includes(code))
      .map(({ code, subjects, hasMore, summary }) => ({
        code,
        subjects,
        hasMore,
        summary,
        isTotal: report?.tasks?.fed === 0,
      })),
  );
}

/** A clause for each code. `isFed` says that the screen has just seen the task get points. */
export function reportsOn(
  task: { readonly id: string; readonly topics: readonly string[]; readonly isFed: boolean },
  warnings: readonly TaskWarning[],
): ReadonlyMap<string, string> {
  const clauses = new Map<string, string>();
  for (const { code, subjects, hasMore, summary, isTotal } of warnings) {
    if (task.isFed && aboutData.includes(code)) continue;
    const isNamed =
      code === 'alerts-refused'
        ? task.topics.some((topic) => subjects.some((handler) => handler.startsWith(`${topic}/`)))
        : subjects.includes(task.id) || (hasMore && isTotal);
    if (isNamed) clauses.set(code, code === 'task-idle' ? 'it has selected no points lately' : summary);
    else if (hasMore) clauses.set('task-idle', 'more tasks lack data than the members list');
  }
  return clauses;
}
