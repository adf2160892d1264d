/** Finds out which open alerts belong to which task. This module has no side effects. */
import { mayHaveRaised } from '../../../../member/health/routes/consequences.ts';
import { ofOtherTasks, type Firing } from '../../../../member/api/firing-account.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import type { TaskRow } from '../task-rows.ts';
import type { HealthRow } from './health-rows.ts';

type AlertsOfTask = (task: string) => Pick<HealthRow, 'firing' | 'mayBeFiring'>;

/** For members that name each alert's task. `alerts` is null until they have been read. */
export function namedAlerts(alerts: readonly Firing[] | null): AlertsOfTask {
  const byTask = alerts && grouped([...alerts, ...alerts.flatMap(ofOtherTasks)], ({ task }) => task);
  if (byTask === null) return () => ({ firing: null, mayBeFiring: false });

  return (task) => ({ firing: byTask.get(task) ?? [], mayBeFiring: false });
}

/** An original names no task. An alert is a task's if no other script sends an ID of that form to its topic. */
export function inferredAlerts(alerts: readonly Firing[], rows: readonly TaskRow[]): AlertsOfTask {
  const publishers = rows.flatMap(({ id, model }) => {
    const { outline, topics } = factsOf(model);
    return [...new Set(topics)].map((topic) => ({ id, outline, topic }));
  });
  const byTopic = grouped(publishers, ({ topic }) => topic);

  const possibleTasks = (alert: Firing): readonly string[] => {
    if (alert.task !== undefined) return [alert.task];

    const fitting = (byTopic.get(alert.topic) ?? []).filter((task) => mayHaveRaised(task, alert));
    return fitting.map(({ id }) => id);
  };

  const matches = alerts.map((alert) => ({ alert, tasks: possibleTasks(alert) }));
  const unambiguous = matches.filter(({ tasks }) => tasks.length === 1);
  const ambiguous = matches.filter(({ tasks }) => tasks.length > 1);

  const certain = grouped(unambiguous, ({ tasks }) => tasks[0]);
  const suspects = new Set(ambiguous.flatMap(({ tasks }) => tasks));

  return (task) => ({ firing: certain.get(task)?.map(({ alert }) => alert) ?? null, mayBeFiring: suspects.has(task) });
}
