/** Chooses how a lab can raise an alert on a topic. This module has no side effects. */
import { samplePlace } from '../../../electron/contract/lab-series.ts';
import type { Incident } from '../../../electron/contract/sample-data.ts';
import { incidentRule, isMadeFrom } from '../../../electron/contract/shipped-rules.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import type { ListedTask } from '../../shared/api/tasks.ts';
import { shippedScript } from '../../shared/rules/shipped-scripts.ts';
import { factsOf } from '../../shared/tasks/task-facts.ts';

/** The tasks that feed a topic. The handlers in a script have a topic that is named after their task. */
export function tasksOf(topic: string, tasks: readonly ListedTask[]): readonly ListedTask[] {
  const feeding = tasks.filter((task) => factsOf(task).topics.includes(topic) || taskOfTopic(topic) === task.id);
  const enabled = feeding.filter(({ status }) => status === 'enabled');
  // If all are disabled, the attempt shows that, where a test alert would hide it.
  return enabled.length > 0 ? enabled : feeding;
}

/** The incident of a sample host that makes one of these tasks fire. `hot`, a busy CPU, is preferred. */
export function sampleIncident(tasks: readonly ListedTask[]): Incident | undefined {
  const incidents = tasks.flatMap((task) => incidentForTask(task) ?? []);
  return incidents.includes('hot') ? 'hot' : incidents[0];
}

function incidentForTask(task: ListedTask): Incident | undefined {
  // Each kind of incident is named after the shipped rule that notices it.
  const shipped = incidentRule.options.find((rule) => isMadeFrom(rule, shippedScript(rule), task));
  if (shipped !== undefined) return shipped;

  const readsSampleData = task.dbrps.some(({ db }) => db === samplePlace.db);
  const watchesCpu = task.script.includes('usage_idle');
  return readsSampleData && watchesCpu ? 'hot' : undefined;
}
