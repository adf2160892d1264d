/** The warnings that a member gives about its tasks. Each names only the first few, because there may be thousands. */
import type { Task } from './task.ts';
import type { TaskRunner } from './task-runner.ts';

const mostNamed = 3;
const longestErrorLength = 200;

/** `subjects` has an entry for every task that the texts are about. */
export function taskWarnings(
  tasks: Iterable<Task>,
  runner: TaskRunner,
): readonly { readonly text: string; readonly subjects: readonly string[] }[] {
  const stopped = new Map<string, string>();
  const failing = new Map<string, string>();
  for (const { id, status, error } of tasks) {
    const node = runner.failingNode(id);
    if (node !== undefined) failing.set(id, `${node.name}: ${shortened(node.error)}`);
    else if (status === 'enabled' && error !== '' && !runner.isExecuting(id)) stopped.set(id, shortened(error));
  }
  const about = (errors: ReadonlyMap<string, string>, state: string, advice: string) =>
    aboutTasks(
      Array.from(errors, ([id, error]) => `${id} (${error})`),
      state,
      advice,
    ).map((text) => ({ text, subjects: Array.from(errors.keys(), (id) => `${state}: ${id}`) }));
  return [
    ...about(stopped, 'stopped with an error', 'correct the script and reload'),
    ...about(failing, 'failing on every point', 'check the names and types of the fields'),
  ];
}

/** Returns no warning if there are no such tasks. */
export function aboutTasks(tasks: readonly string[], state: string, advice: string): readonly string[] {
  if (tasks.length === 0) return [];
  const count = tasks.length === 1 ? '1 task is' : `${tasks.length} tasks are`;
  const rest = tasks.length > mostNamed ? ` and ${tasks.length - mostNamed} more` : '';
  return [`${count} ${state}: ${tasks.slice(0, mostNamed).join(', ')}${rest}; ${advice}`];
}

function shortened(error: string): string {
  return error.length > longestErrorLength ? `${error.slice(0, longestErrorLength)}…` : error;
}
