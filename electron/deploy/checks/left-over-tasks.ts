/** A renamed task is added, and the old one stays. This finds the tasks that may then page for the same fault. */
import { ok, type Result } from '../../../member/base/result.ts';
import { namesOf } from '../../contract/connections.ts';
import { withChecks, type Change } from '../change.ts';
import { isTask, type Definition } from '../definition.ts';
import type { Extra } from '../folder/extras.ts';
import { outlined, type Outlined } from './checker.ts';

/** It adds only notes, because other teams' tasks may rightly share a topic. */
export async function withLeftOverTasks(
  changes: readonly Change[],
  extras: readonly Extra[],
  program: string,
): Promise<Result<readonly Change[], string>> {
  const enabled = (versions: readonly (Definition | null)[]) =>
    versions
      .filter(isTask)
      .filter(({ status }) => status === 'enabled')
      .slice(0, 1);
  const added = changes.flatMap(({ state, steps }) =>
    state === 'new' ? enabled(steps.map(({ wanted }) => wanted)) : [],
  );
  const staying = extras.flatMap(({ held }) => enabled(held.map(({ had }) => had)));
  if (added.length === 0 || staying.length === 0) return ok(changes);
  const tasks = await outlined(program, [...added, ...staying]);
  if (!tasks.ok) return tasks;
  const [fresh, old] = [tasks.value.slice(0, added.length), tasks.value.slice(added.length)];
  return ok(
    changes.map((change) => {
      const task = fresh.find(({ id }) => change.kind === 'task' && id === change.id);
      const text = task && leftOverText(task, old);
      return text === undefined ? change : withChecks(change, [{ of: 'file', result: 'note', text }]);
    }),
  );
}

export function leftOverText(task: Outlined, staying: readonly Outlined[]): string | undefined {
  const topics = new Set(task.outlets?.map(({ topic }) => topic));
  const others = staying.filter(({ id, outlets }) => id !== task.id && outlets?.some(({ topic }) => topics.has(topic)));
  if (others.length === 0) return undefined;
  const names = namesOf(others.map(({ id }) => ({ kind: 'task', id, topic: null })));
  return others.length === 1
    ? `The ${names} keeps running too, and publishes to the same topic. If this task replaces it, both will page until you prune it.`
    : `These keep running too, and publish to the same topic: ${names}. If this task replaces one, both will page until you prune it.`;
}
