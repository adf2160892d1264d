import { useMemo, type ReactElement } from 'react';
import type { UnfedTask } from '../../../electron/contract/jobs/follow.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { useCatalogs } from '../../shared/api/catalog.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { factsOf } from '../../shared/tasks/task-facts.ts';

export const nameOfTask = (task: ListedTask): string => factsOf(task).name;

/** The tasks that any member runs, in the order of their names. */
export function useEnabledTasks(): readonly ListedTask[] {
  const catalogs = useCatalogs(useAnswering());
  return useMemo(() => {
    const all = [...catalogs.values()].flatMap(({ tasks }) => tasks).filter(({ status }) => status === 'enabled');
    return [...new Map(all.map((task) => [task.id, task])).values()].sort((a, b) =>
      nameOfTask(a).localeCompare(nameOfTask(b)),
    );
  }, [catalogs]);
}

/** Names the tasks that get none of production's data, by reason. */
export function UnfedTasks({ unfed }: { readonly unfed: readonly UnfedTask[] }): ReactElement | null {
  const names = new Map(useEnabledTasks().map((task) => [task.id, nameOfTask(task)]));
  if (unfed.length === 0) return null;
  return (
    <ul
      aria-label="Tasks without data"
      tabIndex={0}
      className="grid max-h-32 gap-1 overflow-y-auto text-xs wrap-anywhere text-ink-2"
    >
      {Array.from(
        grouped(unfed, ({ reason }) => reason),
        ([reason, own]) => (
          <li key={reason}>
            No data for{' '}
            <b className="font-[550] text-suspect">{own.map(({ task }) => names.get(task) ?? task).join(', ')}</b>:{' '}
            {reason}.
          </li>
        ),
      )}
    </ul>
  );
}
