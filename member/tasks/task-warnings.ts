/** The warnings that a member gives about its tasks. Each names only the first few, because there may be thousands. */
import { fewNames } from '../base/few-names.ts';
import { warning, type Warning } from '../base/warning.ts';
import type { WarningCode } from '../base/warnings.ts';
import type { Task } from './task.ts';
import type { TaskRunner } from './task-runner.ts';

const longestErrorLength = 200;

export function taskWarnings(tasks: Iterable<Task>, runner: TaskRunner): readonly Warning[] {
  const stopped = new Map<string, string>();
  const failing = new Map<string, string>();
  const growing = new Map<string, string>();
  for (const { id, status, error } of tasks) {
    const growth = runner.growth(id);
    if (growth !== undefined) growing.set(id, `from ${growth.from} to ${growth.to}`);
    const node = runner.failingNode(id);
    if (node !== undefined) failing.set(id, `${node.name}: ${shortened(node.error)}`);
    else if (status === 'enabled' && error !== '' && !runner.isExecuting(id)) stopped.set(id, shortened(error));
  }
  return [
    ...aboutTasks('task-stopped', stopped, 'stopped with an error', 'correct the script and reload'),
    ...aboutTasks('task-failing', failing, 'failing on every point', 'check the names and types of the fields'),
    ...aboutTasks(
      'task-growing',
      growing,
      'keeping ever more groups',
      'add |barrier().idle(6h).delete(TRUE) after each groupBy, or group by tags with fewer values',
    ),
  ];
}

/** `errors` has each task's error, which may be empty. Returns no warning if there are no such tasks. */
export function aboutTasks(
  code: WarningCode,
  errors: ReadonlyMap<string, string>,
  state: string,
  advice: string,
): readonly Warning[] {
  if (errors.size === 0) return [];
  const summary = `${errors.size === 1 ? '1 task is' : `${errors.size} tasks are`} ${state}`;
  const named = [...errors].map(([id, error]) => (error === '' ? id : `${id} (${error})`));
  return [warning(code, [...errors.keys()], summary, `: ${fewNames(named)}; ${advice}`)];
}

function shortened(error: string): string {
  return error.length > longestErrorLength ? `${error.slice(0, longestErrorLength)}…` : error;
}
