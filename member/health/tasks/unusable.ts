/** Warns of the handlers in scripts that can't send. Those of topics are found without any task. */
import { fewNames } from '../../base/text/few-names.ts';
import { grouped } from '../../base/values/grouped.ts';
import type { Route } from '../routes/route.ts';
import { quoting, type Warning } from '../warnings/warning.ts';
import type { TaskRecord } from './record.ts';

interface RecordedTask {
  readonly id: string;
  readonly name?: string;
  readonly record: TaskRecord;
}

/** What a warning calls one handler of a topic. */
export const topicHandlerName = (topic: string, id: string): string => `${id} of topic ${topic}`;
/** What a warning calls all handlers of one kind in scripts. */
export const scriptHandlerName = (kind: string): string => `${kind} in scripts`;

/** What `handler-unusable` calls the route's last handler. */
export function unusableName({ via }: Route): string {
  const { origin = 'topic', topic = '', handler = '', kind = '' } = via.at(-1) ?? {};
  return origin === 'topic' ? topicHandlerName(topic, handler) : scriptHandlerName(kind);
}

/**
 * Returns one warning for each kind of handler and reason, whose subjects are the tasks. It raises an alert only if
 * one of those tasks used to have that receiver.
 */
export function unusableWarnings(tasks: readonly RecordedTask[]): readonly Warning[] {
  const handlers = tasks.filter(({ record }) => record.isEnabled).flatMap(unusableScriptHandlers);
  const byProblem = grouped(handlers, ({ kind, reason }) => `${kind} ${reason}`);

  return Array.from(byProblem.values(), (group): Warning => {
    const { kind, reason } = group[0];
    const affected = [...new Set(group.map(({ task }) => task))];
    const hasLostReceiver = affected.some(({ record }) => record.shortfalls.length > 0);

    const names = fewNames(affected.map(({ id, name = id }) => name));
    const noun = affected.length === 1 ? 'task' : 'tasks';
    const lead = `the ${kind} handler of the ${noun} ${names} can't send, because `;

    return {
      ...quoting('handler-unusable', [scriptHandlerName(kind)], lead, reason),
      subjects: affected.map(({ id }) => id),
      text: '',
      remedy: 'Correct the script or the configuration of its service.',
      severity: hasLostReceiver ? 'warning' : 'none',
    };
  });
}

function unusableScriptHandlers(task: RecordedTask) {
  return task.record.unusable
    .filter(({ route }) => route.via.at(-1)?.origin !== 'topic')
    .map(({ route, reason }) => ({ task, reason, kind: route.end.destination.kind }));
}
