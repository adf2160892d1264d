/** Finds the rules and handlers of a project that its tests leave untried. */
import { AlertNode } from '../../pipeline/nodes/alert/alert.ts';
import type { RunnableProject } from '../../shell/project/runnable-project.ts';
import type { Exercised } from '../../tasks/script-tests/run-test.ts';
import { sendingHandlers } from './run-project-test.ts';

export interface Untested {
  readonly neverFire: readonly string[];
  readonly neverRecover: readonly string[];
  readonly handlers: readonly string[];
}

/** `exercised` is what the tests that have passed have shown. */
export function untested(project: RunnableProject, exercised: readonly Exercised[]): Untested {
  const has = (what: keyof Exercised, name: string): boolean => exercised.some((one) => one[what].includes(name));
  const rules = project.tasks.flatMap(({ id, definition }) => {
    const alerts = definition.nodes.filter((node) => node instanceof AlertNode);
    return alerts.length === 0 ? [] : [{ id, recovers: alerts.some((node) => !node.hasNoRecoveries) }];
  });
  return {
    neverFire: rules.filter(({ id }) => !has('fired', id)).map(({ id }) => id),
    neverRecover: rules
      .filter(({ id, recovers }) => recovers && has('fired', id) && !has('recovered', id))
      .map(({ id }) => id),
    handlers: sendingHandlers(project).filter((name) => !has('handlers', name)),
  };
}
