/** Warns of the handlers in scripts that can't send. Those of topics are found without any task. */
import { fewNames } from '../../base/few-names.ts';
import { grouped } from '../../base/grouped.ts';
import type { Route } from '../routes/route.ts';
import { quoting, type Warning } from '../warnings/warning.ts';
import type { TaskRecord } from './record.ts';

export const topicHandlerName = (topic: string, id: string): string => `${id} of topic ${topic}`;
export const scriptHandlerName = (kind: string): string => `${kind} in scripts`;

/** What `handler-unusable` calls the route's last handler. */
export function unusableName({ via }: Route): string {
  const { origin = 'topic', topic = '', handler = '', kind = '' } = via.at(-1) ?? {};
  return origin === 'topic' ? topicHandlerName(topic, handler) : scriptHandlerName(kind);
}

/** One for each kind and reason, whose subjects are the tasks. It raises an alert only if one of them used to have that receiver. */
export function unusableWarnings(
  tasks: readonly { readonly id: string; readonly name?: string; readonly record: TaskRecord }[],
): readonly Warning[] {
  const all = tasks.flatMap((task) =>
    task.record.unusable.flatMap(({ route, reason }) =>
      task.record.isEnabled && route.via.at(-1)?.origin !== 'topic'
        ? { task, reason, kind: route.end.destination.kind }
        : [],
    ),
  );
  return [...grouped(all, ({ kind, reason }) => `${kind} ${reason}`).values()].flatMap((alike) =>
    alike.slice(0, 1).map(({ kind, reason }) => {
      const own = [...new Set(alike.map(({ task }) => task))];
      const names = fewNames(own.map(({ id, name = id }) => name));
      const lead = `the ${kind} handler of ${own.length === 1 ? 'the task' : 'the tasks'} ${names} can't send, because `;
      return {
        ...quoting('handler-unusable', [scriptHandlerName(kind)], lead, reason),
        subjects: own.map(({ id }) => id),
        text: '',
        remedy: 'Correct the script or the configuration of its service.',
        severity: own.some(({ record }) => record.shortfalls.length > 0) ? 'warning' : 'none',
      } as const;
    }),
  );
}
