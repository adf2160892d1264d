/** A renamed task is added, and the old one stays. This finds the tasks that may then page for the same fault. */
import { alertsIn, type OutlinedTask } from '../../../member/health/routes/outline.ts';
import { namesOf } from '../../contract/connections.ts';
import { withChecks, type Change } from '../change.ts';
import { enabledTasks, type Definition } from '../definition.ts';
import type { Extra } from '../folder/extras.ts';
import type { Outlines } from '../routes/outlines.ts';
import { isDeepStrictEqual } from 'node:util';

/** Notes for each new task which tasks without a file may duplicate it. It is no warning, because other teams' tasks may rightly share a topic. */
export async function withLeftOverTasks(
  changes: readonly Change[],
  extras: readonly Extra[],
  outlines: Outlines,
): Promise<readonly Change[]> {
  const firstEnabled = (versions: readonly (Definition | null)[]) => enabledTasks(versions).slice(0, 1);

  const additions = changes.filter(({ state }) => state === 'new');
  const added = additions.flatMap(({ steps }) => firstEnabled(steps.map(({ wanted }) => wanted)));
  const staying = extras.flatMap(({ held }) => firstEnabled(held.map(({ had }) => had)));
  if (added.length === 0 || staying.length === 0) return changes;

  const addedOutlines = await outlines.compileAll(added);
  const stayingOutlines = await outlines.compileAll(staying);

  return changes.map((change) => {
    const task = addedOutlines.find(({ id }) => change.kind === 'task' && id === change.id);
    const text = task && leftOverText(task, stayingOutlines);
    return text === undefined ? change : withChecks(change, [{ of: 'file', result: 'note', text }]);
  });
}

function shareTopic(a: OutlinedTask, b: OutlinedTask): boolean {
  const topics = alertsIn(a.outline).map(({ topic }) => topic);
  return alertsIn(b.outline).some(({ topic }) => topic !== '' && topics.includes(topic));
}

/** Whether two scripts have the same handlers for the same measurement. Unrelated scripts often have the same handlers. */
function shareHandlers(a: OutlinedTask, b: OutlinedTask): boolean {
  const handled = alertsIn(a.outline).filter(({ handlers }) => handlers.length > 0);
  return alertsIn(b.outline).some(({ name, handlers }) =>
    handled.some((alert) => alert.name === name && isDeepStrictEqual(alert.handlers, handlers)),
  );
}

/** Names the staying tasks whose alerts go where those of this task go. Undefined if there are none. */
export function leftOverText(task: OutlinedTask, staying: readonly OutlinedTask[]): string | undefined {
  const others = staying.filter(
    (other) => other.id !== task.id && (shareTopic(task, other) || shareHandlers(task, other)),
  );
  if (others.length === 0) return undefined;

  const names = namesOf(others.map(({ id }) => ({ kind: 'task', id, topic: null })));
  const place = others.every((other) => shareTopic(task, other)) ? 'topic' : 'receivers';
  return others.length === 1
    ? `The ${names} keeps running too, and publishes to the same ${place}. If this task replaces it, both will page until you prune it.`
    : `These keep running too, and publish to the same ${place}: ${names}. If this task replaces one, both will page until you prune it.`;
}
