/** A renamed task is added, and the old one stays. This finds the tasks that may then page for the same fault. */
import { alertsIn } from '../../../member/health/routes/outline.ts';
import { isDeepStrictEqual } from 'node:util';
import { namesOf } from '../../contract/connections.ts';
import { withChecks, type Change } from '../change.ts';
import { isTask, type Definition } from '../definition.ts';
import type { Extra } from '../folder/extras.ts';
import type { Outlined, Outlines } from '../routes/outlines.ts';

/** It adds only notes, because other teams' tasks may rightly share a topic. */
export async function withLeftOverTasks(
  changes: readonly Change[],
  extras: readonly Extra[],
  outlines: Outlines,
): Promise<readonly Change[]> {
  const enabled = (versions: readonly (Definition | null)[]) =>
    versions
      .filter(isTask)
      .filter(({ status }) => status === 'enabled')
      .slice(0, 1);
  const added = changes.flatMap(({ state, steps }) =>
    state === 'new' ? enabled(steps.map(({ wanted }) => wanted)) : [],
  );
  const staying = extras.flatMap(({ held }) => enabled(held.map(({ had }) => had)));
  if (added.length === 0 || staying.length === 0) return changes;
  const [fresh, old] = [await outlines.ofAll(added), await outlines.ofAll(staying)];
  return changes.map((change) => {
    const task = fresh.find(({ id }) => change.kind === 'task' && id === change.id);
    const text = task && leftOverText(task, old);
    return text === undefined ? change : withChecks(change, [{ of: 'file', result: 'note', text }]);
  });
}

export function leftOverText(task: Outlined, staying: readonly Outlined[]): string | undefined {
  const own = alertsIn(task.outline);
  const sharesTopic = (other: Outlined): boolean =>
    alertsIn(other.outline).some(({ topic }) => topic !== '' && own.some((one) => one.topic === topic));
  // Unrelated scripts often have the same handler, so they must also watch the same measurement.
  const sharesHandlers = (other: Outlined): boolean =>
    alertsIn(other.outline).some(
      ({ name, handlers }) =>
        handlers.length > 0 && own.some((one) => one.name === name && isDeepStrictEqual(one.handlers, handlers)),
    );
  const others = staying.filter((other) => other.id !== task.id && (sharesTopic(other) || sharesHandlers(other)));
  if (others.length === 0) return undefined;
  const names = namesOf(others.map(({ id }) => ({ kind: 'task', id, topic: null })));
  const place = others.every(sharesTopic) ? 'topic' : 'receivers';
  return others.length === 1
    ? `The ${names} keeps running too, and publishes to the same ${place}. If this task replaces it, both will page until you prune it.`
    : `These keep running too, and publish to the same ${place}: ${names}. If this task replaces one, both will page until you prune it.`;
}
