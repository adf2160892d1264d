/** Chooses how a lab can raise an alert on a topic. This module has no side effects. */
import { samplePlace } from '../../../electron/contract/lab-series.ts';
import type { Incident } from '../../../electron/contract/sample-data.ts';
import { incidentRule, isMadeFrom } from '../../../electron/contract/shipped-rules.ts';
import type { Dbrp, ListedTask } from '../../shared/api/tasks.ts';
import { madeUpIncident, type MadeUpSeries } from '../../shared/rules/made-up-series.ts';
import { ruleOf } from '../../shared/rules/rule-script.ts';
import { freshRule } from '../../shared/rules/rule.ts';
import { shippedScript } from '../../shared/rules/shipped-scripts.ts';
import { factsOf } from '../../shared/tasks/task-facts.ts';

export type Trigger =
  | { readonly kind: 'incident'; readonly incident: Incident }
  | { readonly kind: 'series'; readonly place: Dbrp; readonly raise: MadeUpSeries; readonly end: MadeUpSeries }
  /** The lab can't make any of the topic's tasks fire, so it sends a test alert. */
  | { readonly kind: 'test' };

export const busyHost: Trigger = { kind: 'incident', incident: 'hot' };

export function triggerFor(topic: string, tasks: readonly ListedTask[]): Trigger {
  const own = tasks.filter((task) => factsOf(task).topics.includes(topic));
  const enabled = own.filter(({ status }) => status === 'enabled');
  // If all are disabled, the attempt shows that, where a test alert would hide it.
  const triggers = (enabled.length > 0 ? enabled : own).flatMap((task) => triggerOf(task) ?? []);
  return triggers.includes(busyHost) ? busyHost : (triggers[0] ?? { kind: 'test' });
}

function triggerOf(task: ListedTask): Trigger | null {
  const incident = incidentRule.options.find((rule) => isMadeFrom(rule, shippedScript(rule), task));
  if (incident !== undefined) return { kind: 'incident', incident };
  if (task.dbrps.some(({ db }) => db === samplePlace.db) && task.script.includes('usage_idle')) return busyHost;
  const rule = ruleOf(task.script, freshRule);
  const series = rule && madeUpIncident(rule);
  return rule && series && { kind: 'series', place: { db: rule.db, rp: rule.rp }, ...series };
}
