/**
 * Tells a task that a test's data is not meant for from one that the data fails to try. A new rule on another field of a
 * measurement must not break the tests of the older rules, but a misspelt field must (tests-and-backtests.md).
 */
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { nearest } from '../../../../member/base/text/nearest.ts';
import { AlertNode } from '../../../../member/pipeline/nodes/alert/alert.ts';
import type { RunnableTask } from '../project/runnable-project.ts';
import type { NodeProblem } from '../../script-tests/node-doubts.ts';
import { alertNodeKey, type Bystander } from '../../script-tests/run-test.ts';
import type { FailingTask } from './project-run.ts';
import { visibleAlerts } from './seen-alerts.ts';

export interface PlayedFacts {
  readonly tasks: readonly RunnableTask[];
  readonly failing: readonly FailingTask[];
  /** The errors of a task's nodes that would be a warning. */
  readonly doubtsOf: (task: RunnableTask) => readonly NodeProblem[];
  /** The IDs of the tasks that have raised an alert. */
  readonly raising: ReadonlySet<string>;
  /** The fields of each measurement in the data. */
  readonly fields: ReadonlyMap<string, ReadonlySet<string>>;
}

/** Fails unless each failing task only lacks a field, in points that are there for other tasks. */
export function bystanders(facts: PlayedFacts): Result<readonly Bystander[], string> {
  const found: Bystander[] = [];
  for (const task of facts.tasks) {
    const nodes = visibleAlerts(task.definition).map(({ name }) => alertNodeKey(task.id, name));
    const failure = facts.failing.find((one) => one.task === task);
    if (failure === undefined) {
      // A failure for a single point is only a doubt.
      const doubts = facts.doubtsOf(task);
      if (doubts.length > 0 && doubts.every((doubt) => excuse(task, doubt, facts).ok))
        found.push({ task: task.id, nodes, otherwise: ok(doubts.map(({ text }) => text)) });
      continue;
    }
    const remedy = excuse(task, failure, facts);
    if (!remedy.ok) return remedy;
    found.push({ task: task.id, nodes, otherwise: err(`${remedy.value}, or write a test in which ${task.id} fires`) });
  }
  return ok(found);
}

/** Succeeds if the problem need not be this test's. Either way, the text is the problem with its remedy. */
function excuse(
  task: RunnableTask,
  { text: problem, missing: field }: NodeProblem,
  facts: PlayedFacts,
): Result<string, string> {
  if (field === undefined) return err(problem);
  const given = task.definition.measurements.flatMap((name) => [...(facts.fields.get(name) ?? [])]);
  const unread = given.filter((name) => name !== field && !facts.tasks.some((one) => isNamedIn(one, name)));
  const similar = nearest(field, unread);
  if (similar !== null) return err(`${problem}. The data has "${similar}". Is one of them misspelt?`);
  const remedy = `${problem}. If the name is right, add "${field}" to this test's data`;
  return isAside(task, facts) ? ok(remedy) : err(remedy);
}

function isNamedIn({ source }: RunnableTask, field: string): boolean {
  return source.split(/\\?["']/).includes(field);
}

/** The test shows something of other tasks, which read the same points, and to which this task makes no difference. */
function isAside(task: RunnableTask, { tasks, failing, raising, fields }: PlayedFacts): boolean {
  const working = tasks.filter((one) => one !== task && !failing.some((failed) => failed.task === one));
  const fed = task.definition.measurements.filter((name) => fields.has(name));
  return (
    raising.size > 0 &&
    !raising.has(task.id) &&
    visibleAlerts(task.definition).length > 0 &&
    fed.length > 0 &&
    fed.every((name) => working.some(({ definition }) => definition.measurements.includes(name))) &&
    !tasks.some((other) => raising.has(other.id) && (inhibits(other, task) || inhibits(task, other)))
  );
}

function inhibits(source: RunnableTask, target: RunnableTask): boolean {
  const alertsOf = ({ definition }: RunnableTask) => definition.nodes.filter((node) => node instanceof AlertNode);
  const categories = alertsOf(target).map(({ category }) => category);
  return alertsOf(source).some((node) => node.inhibits.some(({ category }) => categories.includes(category)));
}
