/** An edit of a var's default changes nothing where the environment sets that var. This module says so. */
import { loadCompiler } from '../../watch/outlines.ts';
import { noteCheck, withChecks, type Change } from '../change.ts';
import { isHandler, isTask } from '../definition.ts';
import { namesOf } from '../../contract/connections.ts';
import { hasHiddenPart } from '../routes/outlines.ts';
import type { PlanSource } from './project-plan.ts';

export async function withOverriddenDefaults(
  changes: readonly Change[],
  { entries, environment }: Pick<PlanSource, 'entries' | 'environment'>,
): Promise<readonly Change[]> {
  const tasks = entries.flatMap(({ authored, environmentVars = [] }) =>
    isTask(authored) && environmentVars.length > 0 ? [{ ...authored, environmentVars }] : [],
  );
  if (tasks.length === 0 || changes.length === 0) return changes;

  const { writtenDefaults } = await loadCompiler();

  return changes.map((change) => {
    const { had = null, wanted = null } = change.steps.find((step) => step.had !== null) ?? {};
    if (had === null || wanted === null || isHandler(had) || isHandler(wanted)) return change;
    if (had.script === wanted.script) return change;

    const users = tasks.filter((task) => (change.kind === 'task' ? task.id : task['template-id']) === change.id);
    const oldDefaults = writtenDefaults(had.script);
    const notes: string[] = [];

    for (const [name, value] of writtenDefaults(wanted.script)) {
      const oldValue = oldDefaults.get(name) ?? value;
      const overridden = users.filter(({ environmentVars }) => environmentVars.includes(name));
      if (oldValue === value || hasHiddenPart(oldValue) || overridden.length === 0) continue;

      const names = namesOf(overridden.map(({ id }) => ({ kind: 'task', id, topic: null })));
      notes.push(
        `The new default of "${name}" has no effect on ${names}, because the environment ${environment} sets that var.`,
      );
    }

    return withChecks(change, notes.map(noteCheck));
  });
}
