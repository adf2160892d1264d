/** Finds the breaks between tasks and handlers: a disabled task, a topic that nothing feeds, and one that nobody hears. */
import { finding, type Warning } from '../../../base/warning.ts';

export interface AlertingTask {
  readonly id: string;
  /** One entry for each alert node. `topic` is empty if it has only the handlers in its script. */
  readonly outlets: readonly { readonly topic: string; readonly hasOwnHandlers: boolean }[];
}

export interface Wiring {
  readonly running: readonly AlertingTask[];
  readonly disabled: readonly AlertingTask[];
  readonly hasHandlers: (topic: string) => boolean;
}

export function isHeard({ outlets }: AlertingTask, { hasHandlers }: Wiring): boolean {
  return outlets.some(({ topic, hasOwnHandlers }) => hasOwnHandlers || hasHandlers(topic));
}

export function topicFindings({ running, disabled, hasHandlers }: Wiring): readonly Warning[] {
  const outlets = running.flatMap((task) => task.outlets);
  const fed = new Set(outlets.map(({ topic }) => topic));
  const unfedOf = (task: AlertingTask) =>
    task.outlets.find(({ topic }) => !fed.has(topic) && hasHandlers(topic))?.topic;
  const resting = disabled.filter((task) => unfedOf(task) === undefined).map(({ id }) => id);
  const unheard = new Set(
    outlets.flatMap(({ topic, hasOwnHandlers }) => (hasOwnHandlers || topic === '' || hasHandlers(topic) ? [] : topic)),
  );
  return [
    ...disabled.flatMap((task) => {
      const topic = unfedOf(task);
      if (topic === undefined) return [];
      return finding('topic-unfed', [task.id], `the task ${task.id} is disabled, so nothing feeds the topic ${topic}`);
    }),
    ...(resting.length === 0
      ? []
      : [
          finding(
            'task-disabled',
            resting,
            `${resting.length === 1 ? '1 task is' : `${resting.length} tasks are`} disabled`,
          ),
        ]),
    ...Array.from(unheard, (topic) => finding('topic-unheard', [topic], `the topic ${topic} has no handler`)),
  ];
}
