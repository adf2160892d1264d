/** What the judge has found about each task: from a member that judges its own, and otherwise from the app's survey. */
import { useMemo } from 'react';
import { listTasks } from '../../../../member/api/routes/tasks.ts';
import { type TaskFindings } from '../../../../member/api/task-health.ts';
import { ok } from '../../../../member/base/result.ts';
import { SharedSource, useValues } from '../../../shared/api/use-source.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { useStable } from '../../../ui/use-stable.ts';

/** By the task's ID. */
type Findings = ReadonlyMap<string, TaskFindings>;

export const memberFindings = new SharedSource<Findings>({
  async read({ get }) {
    const list = await get(listTasks({ fields: ['health'] }));
    return list.ok ? ok(new Map(list.value.tasks.map(({ id, health }) => [id, health]))) : list;
  },
  everyMs: (value) => Math.min(10_000, 2_000 + 12 * (value?.size ?? 0)),
});

/** The responding members that judge their own tasks. */
export function useJudging(): readonly string[] {
  const members = useHost((host) => host.members);
  return useStable(
    members.flatMap(({ name, process, report }) => (process === 'running' && report?.tasks?.states ? name : [])),
  );
}

/** By the member's name. One that does not respond is missing. */
export function useFindings(): ReadonlyMap<string, Findings> {
  const own = useValues(memberFindings, useJudging());
  const surveyed = useStable(
    useHost((host) => host.members).flatMap(({ name, process, survey }) =>
      process === 'running' && survey?.error === null
        ? { name, tasks: survey.tasks.map(({ id, findings }) => [id, findings] as const) }
        : [],
    ),
  );
  return useMemo(
    () => new Map([...surveyed.map(({ name, tasks }) => [name, new Map(tasks)] as const), ...own]),
    [own, surveyed],
  );
}
