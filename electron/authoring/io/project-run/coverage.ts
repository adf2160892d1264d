/** Finds the alert nodes and handlers of a project that its tests leave untried. */
import { AlertNode } from '../../../../member/pipeline/nodes/alert/alert.ts';
import type { RunnableProject } from '../project/runnable-project.ts';
import { alertNodeKey, type Exercised } from '../../script-tests/run-test.ts';
import { sendingHandlers } from './run-project-test.ts';
import { visibleAlerts } from './seen-alerts.ts';

/** A rule is named by its task. If the task has several alert nodes, the node and its line follow. */
export interface Untested {
  readonly neverFire: readonly string[];
  readonly neverRecover: readonly string[];
  readonly handlers: readonly string[];
  /** These tasks page nobody, whatever their tests show. */
  readonly disabled: readonly string[];
}

/** `exercised` is what the tests that have passed have shown. */
export function untested(project: RunnableProject, exercised: readonly Exercised[]): Untested {
  const has = (what: keyof Exercised, name: string): boolean => exercised.some((one) => one[what].includes(name));
  const rules = project.tasks.flatMap(({ id, definition }) => {
    const { nodes, places } = definition;
    const alerts = nodes.filter((node) => node instanceof AlertNode);
    return visibleAlerts(definition).map(({ name, hasNoRecoveries }) => ({
      key: alertNodeKey(id, name),
      label: alerts.length === 1 ? id : `${id} (${name}, line ${places.get(name)?.line ?? 1})`,
      hasNoRecoveries,
    }));
  });
  return {
    neverFire: rules.filter(({ key }) => !has('fired', key)).map(({ label }) => label),
    neverRecover: rules
      .filter(({ key, hasNoRecoveries }) => !hasNoRecoveries && has('fired', key) && !has('recovered', key))
      .map(({ label }) => label),
    handlers: sendingHandlers(project).filter((name) => !has('handlers', name)),
    disabled: project.disabled,
  };
}
