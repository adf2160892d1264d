/**
 * While an owner of a topic is away, the topic's handlers can't be changed (rule D24). What needs such a change must
 * wait too, or its alerts would go to the old receiver, or to none.
 */
import { inlineTopicName } from '../../../member/base/rules/script-topic.ts';
import { topicsFrom, type Wiring } from '../../../member/handlers/routes/routes.ts';
import { alertsIn, type OutlinedTask } from '../../../member/health/routes/outline.ts';
import { canRollOut } from '../../contract/connections.ts';
import { type Step, errorCheck, withChecks, withDependentsBlocked, type Change, type Member } from '../change.ts';
import { tasksAfter } from '../checks/tasks-after.ts';
import { affectedTasks, enabledTasks, groupDefinitions, isHandler } from '../definition.ts';
import { Outlines, wiringFor } from '../routes/outlines.ts';
import type { HandlerDefinition, TaskDefinition } from '../server/definitions.ts';

/** For each change, the new and changed handlers that its alerts reach. */
export type Needs = ReadonlyMap<Change, readonly Change[]>;

/** Finds for each change the changes of handlers that must be made before it. It compiles scripts, and sends no requests. */
export async function handlerNeeds(changes: readonly Change[], members: readonly Member[]): Promise<Needs> {
  const steps = changes.flatMap((change) => change.steps);
  const restarted = members.flatMap((member) => restartedTasks(member, steps));
  const outlined = await new Outlines().compileAll(restarted);

  const oldHandlers = members.flatMap(({ before }) => before.handlers);
  const newHandlers = groupDefinitions(steps.flatMap(({ wanted }) => wanted ?? [])).handlers;
  const wiring = wiringFor([...oldHandlers, ...newHandlers]);

  const handlerChanges = changes.filter(({ kind, state }) => kind === 'handler' && state !== 'removed');
  const changesIn = (topics: readonly (string | null)[]) =>
    handlerChanges.filter(({ topic }) => topics.includes(topic));

  const findNeeds = ({ kind, id, authored }: Change): readonly Change[] => {
    if (authored !== null && isHandler(authored)) return changesIn(topicsAfterHandler(authored, wiring));
    if (kind === 'handler') return [];

    const idField = kind === 'task' ? 'id' : 'template-id';
    const rules = outlined.filter((_, index) => restarted[index]?.[idField] === id);

    // A script that can't be compiled here may use any topic.
    if (rules.some(({ outline }) => outline.known === 'nothing')) return handlerChanges;
    return changesIn(rules.flatMap((rule) => topicsAfterRule(rule, wiring)));
  };

  return new Map(changes.map((change) => [change, findNeeds(change)]));
}

function restartedTasks({ name, before }: Member, steps: readonly Step[]): TaskDefinition[] {
  const memberSteps = steps.filter(({ member }) => member === name);
  const affected = affectedTasks(memberSteps, before);
  return enabledTasks(tasksAfter(before, memberSteps)).filter(({ id }) => affected.has(id));
}

/** The topics to which one handler passes alerts on, directly or not. */
function topicsAfterHandler(handler: HandlerDefinition, wiring: Wiring): readonly string[] {
  const alone = wiringFor([handler]);
  const handlersOf: Wiring['handlersOf'] = (topic) =>
    topic === handler.topic ? alone.handlersOf(topic) : wiring.handlersOf(topic);

  return topicsFrom(handler.topic, { ...wiring, handlersOf }).slice(1);
}

/** The topics that a rule's alerts reach, directly or not. */
function topicsAfterRule({ id, outline }: OutlinedTask, wiring: Wiring): readonly string[] {
  const firstTopics = alertsIn(outline).flatMap(({ topic, node }) => [topic, inlineTopicName(id, node)]);
  return firstTopics.flatMap((topic) => topicsFrom(topic, wiring));
}

/** The refused changes, and those that must wait for them. */
export function heldBack(needs: Needs, refused: readonly Change[]): readonly Change[] {
  const marked = Array.from(needs, ([change, needed]) => {
    const mustWait = [change, ...needed].some((candidate) => refused.includes(candidate));
    return mustWait ? withChecks(change, [errorCheck('It must wait.')]) : change;
  });

  const withDependents = withDependentsBlocked(marked);
  return [...needs.keys()].filter((change, index) => !canRollOut(withDependents[index] ?? change));
}
