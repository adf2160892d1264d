/** Lists what a new rule can start from. This module has no side effects. */
import { inputs } from '../../../../electron/contract/sample-data.ts';
import { ruleFacts, ruleId, type RuleId } from '../../../../electron/contract/shipped-rules.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import type { ListedTask, ListedTemplate } from '../../../shared/api/tasks.ts';
import { shippedScript } from '../../../shared/rules/shipped-scripts.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import type { KnownMeasurement } from '../form/measurements.ts';

export interface DataStart {
  readonly measurement: KnownMeasurement;
  /** Includes the database if another one has a measurement of this name. */
  readonly name: string;
  readonly rules: number;
}

export interface ShippedStart {
  readonly id: RuleId;
  readonly summary: string;
  readonly measurement: string;
  readonly state: 'offered' | 'in use' | 'lacks data';
}

export interface TemplateStart {
  readonly id: string;
  readonly tasks: number;
}

/** Telegraf's measurements that a lab makes up. Ready-made rules cover them. */
const sampleNames: ReadonlySet<string> = new Set(['cpu', ...inputs]);

/** The user's own measurements come before the samples, and among each, those without a rule come first. */
export function dataStarts(
  measurements: readonly KnownMeasurement[],
  tasks: readonly ListedTask[],
): readonly DataStart[] {
  const readers = grouped(
    tasks.flatMap((task) => factsOf(task).measurements),
    (name) => name,
  );
  const byName = grouped(measurements, ({ name }) => name);

  const starts = measurements.map((measurement) => {
    const { db, rp, name } = measurement;
    const isUnique = byName.get(name)?.length === 1;
    return { measurement, name: isUnique ? name : `${db}.${rp}.${name}`, rules: readers.get(name)?.length ?? 0 };
  });

  const rank = ({ measurement, rules }: DataStart): number =>
    (sampleNames.has(measurement.name) ? 2 : 0) + (rules > 0 ? 1 : 0);

  // The order must not follow the number of points, or rows would move under the pointer.
  return starts.sort((a, b) => rank(a) - rank(b) || a.name.localeCompare(b.name));
}

const shippedRules = ruleId.options.map((id) => ({ id, ...ruleFacts(shippedScript(id)) }));

/** `measurements` is null if the data could not be read. No rule is then said to lack any. */
export function shippedStarts(
  measurements: readonly KnownMeasurement[] | null,
  tasks: readonly ListedTask[],
): readonly ShippedStart[] {
  const ids = new Set(tasks.map(({ id }) => id));
  // A renamed rule still has its first line.
  const summaries = new Set(tasks.map(({ script }) => ruleFacts(script).summary));

  return shippedRules.map(({ id, summary, measurement }) => {
    const start = { id, measurement, summary: summary.replace(/\.$/, '') };
    if (ids.has(id) || summaries.has(summary)) return { ...start, state: 'in use' };

    const lacksData = measurements?.every(({ name }) => name !== measurement) === true;
    return { ...start, state: lacksData ? 'lacks data' : 'offered' };
  });
}

export function templateStarts(
  templates: readonly ListedTemplate[],
  tasks: readonly ListedTask[],
): readonly TemplateStart[] {
  return templates.map(({ id, script }) => {
    // An original doesn't list a task's template, but the task has a copy of its script.
    const users = tasks.filter((task) =>
      task['template-id'] === undefined ? task.script === script : task['template-id'] === id,
    );
    return { id, tasks: users.length };
  });
}
