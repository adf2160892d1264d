/**
 * While an owner of a topic is away, the topic's handlers can't be changed (rule D24). What needs such a change must
 * wait too, or its alerts would go to the old receiver, or to none.
 */
import { alertsIn } from '../../../member/health/routes/outline.ts';
import { topicsFrom, type Wiring } from '../../../member/handlers/routes/routes.ts';
import { canRollOut } from '../../contract/connections.ts';
import { errorCheck, withChecks, withDependentsBlocked, type Change, type Member } from '../change.ts';
import { tasksAfter } from '../checks/stranded.ts';
import { affectedTasks, groupDefinitions, isHandler } from '../definition.ts';
import { Outlines, wiringFor } from '../routes/outlines.ts';

/** For each change, the new and changed handlers that its alerts reach. */
export type Needs = ReadonlyMap<Change, readonly Change[]>;

export async function handlerNeeds(changes: readonly Change[], members: readonly Member[]): Promise<Needs> {
  const steps = changes.flatMap((change) => change.steps);
  const running = members.flatMap(({ name, before }) => {
    const own = steps.filter(({ member }) => member === name);
    const affected = affectedTasks(own, before);
    return tasksAfter(before, own).filter(({ id, status }) => affected.has(id) && status === 'enabled');
  });
  const tasks = await new Outlines().ofAll(running);
  const handlers = [
    ...members.flatMap(({ before }) => before.handlers),
    ...groupDefinitions(steps.flatMap(({ wanted }) => wanted ?? [])).handlers,
  ];
  const handlerChanges = changes.filter(({ kind, state }) => kind === 'handler' && state !== 'removed');
  const wiring = wiringFor(handlers);
  const changesIn = (topics: readonly (string | null)[]) =>
    handlerChanges.filter(({ topic }) => topics.includes(topic));
  const needsOf = ({ kind, id, own }: Change): readonly Change[] => {
    if (own !== null && isHandler(own)) {
      const alone = wiringFor([own]);
      const through: Wiring = {
        ...wiring,
        handlersOf: (topic) => (topic === own.topic ? alone : wiring).handlersOf(topic),
      };
      return changesIn(topicsFrom(own.topic, through).slice(1));
    }
    const rules = tasks.filter(
      (_, at) => kind !== 'handler' && running[at]?.[kind === 'task' ? 'id' : 'template-id'] === id,
    );
    // A script that can't be compiled here may use any topic.
    if (rules.some(({ outline }) => outline.known === 'nothing')) return handlerChanges;
    const topics = rules.flatMap((rule) =>
      alertsIn(rule.outline).flatMap(({ topic, node }) => [topic, `main:${rule.id}:${node}`]),
    );
    return changesIn(topics.flatMap((topic) => topicsFrom(topic, wiring)));
  };
  return new Map(changes.map((change) => [change, needsOf(change)]));
}

/** The refused changes, and those that must wait for them. */
export function heldBack(needs: Needs, refused: readonly Change[]): readonly Change[] {
  const changes = [...needs.keys()];
  const waits = (change: Change): boolean =>
    [change, ...(needs.get(change) ?? [])].some((one) => refused.includes(one));
  const marked = withDependentsBlocked(
    changes.map((change) => (waits(change) ? withChecks(change, [errorCheck('It must wait.')]) : change)),
  );
  return changes.filter((change, at) => !canRollOut(marked[at] ?? change));
}
