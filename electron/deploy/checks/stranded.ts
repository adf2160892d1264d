/** Decides which open alerts no task can end any more after a change. This module has no side effects. */
import { alertsIn } from '../../../member/health/routes/outline.ts';
import { isDeepStrictEqual } from 'node:util';
import type { FiringAlert } from '../../../member/api/firing.ts';
import type { IdPart } from '../../../member/health/routes/outline.ts';
import { taskOfTopic } from '../../../member/base/script-topic.ts';
import type { Step } from '../change.ts';
import { groupDefinitions, isTask } from '../definition.ts';
import type { Outlined } from '../routes/outlines.ts';
import type { Definitions, TaskDefinition } from '../server/definitions.ts';

type Id = readonly IdPart[];

/** An original doesn't say which task has raised an alert. */
export type OpenAlert = Pick<FiringAlert, 'topic' | 'id' | 'task' | 'tags'>;

/** A member's tasks after its steps. A changed template changes the tasks that use it. */
export function tasksAfter({ tasks }: Definitions, steps: readonly Step[]): readonly TaskDefinition[] {
  const wanted = groupDefinitions(steps.flatMap((step) => step.wanted ?? []));
  const replaced = new Set(steps.flatMap(({ had }) => (isTask(had) ? [had.id] : [])));
  const scripts = new Map(wanted.templates.map(({ id, script }) => [id, script]));
  const kept = tasks.filter(({ id }) => !replaced.has(id));
  return [
    ...kept.map((task) => ({ ...task, script: scripts.get(task['template-id']) ?? task.script })),
    ...wanted.tasks,
  ];
}

/**
 * The ID of the task that leaves this alert behind, or undefined if none does. `gone` has the versions that stop running,
 * and `running` every task that runs afterwards. A renamed task takes over the alerts whose IDs it makes in the same way.
 */
export function strandedBy(
  alert: OpenAlert,
  gone: readonly Outlined[],
  running: readonly Outlined[],
): string | undefined {
  const scripted = taskOfTopic(alert.topic);
  // A script without handlers has such a topic for those that the configuration adds to every alert node.
  const isGlobal = gone.some(
    (task) => task.id === scripted && alertsIn(task.outline).every(({ handlers }) => handlers.length === 0),
  );
  const here = (task: Outlined): readonly Id[] =>
    alertsIn(task.outline)
      .filter(({ topic, handlers }) =>
        scripted === undefined ? topic === alert.topic : task.id === scripted && (isGlobal || handlers.length > 0),
      )
      .map(({ id }) => id);
  const fits = (id: Id): boolean => patternOf(id, alert).test(alert.id);
  const named = gone.filter(({ id }) => id === alert.task);
  // After a rename, an alert keeps the old task's name until its next event.
  const owners = named.length > 0 ? named : gone.filter((task) => here(task).some(fits));
  const [owner] = owners;
  if (owner === undefined) return undefined;
  const all = owners.flatMap(here);
  const makers = all.some(fits) ? all.filter(fits) : all;
  const isExact = (id: Id): boolean =>
    id.every(({ kind, text }) => kind === 'text' || (kind === 'tag' && alert.tags?.[text] !== undefined));
  const canEnd = (task: Outlined): boolean =>
    (task.id === owner.id && task.outline.known === 'nothing') ||
    here(task).some(
      (id) =>
        makers.some((maker) => isDeepStrictEqual(maker, id)) ||
        (fits(id) && (isExact(id) || (task.id === owner.id && owner.outline.known === 'nothing'))),
    );
  return running.some(canEnd) ? undefined : owner.id;
}

function patternOf(id: Id, { tags }: OpenAlert): RegExp {
  const known = id.map(({ kind, text }) => (kind === 'text' ? text : kind === 'tag' ? tags?.[text] : undefined));
  return new RegExp(`^${known.map((text) => text?.replace(/[^\w\s]/g, String.raw`\$&`) ?? '.*').join('')}$`, 's');
}
