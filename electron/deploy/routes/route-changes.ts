/** What changes do to the routes of all tasks, also of those that they don't touch. Only GET requests are sent. */
import { ignoredRules } from '../../../member/base/check-ignore.ts';
import { fewNames } from '../../../member/base/few-names.ts';
import { grouped } from '../../../member/base/grouped.ts';
import type { Outline } from '../../../member/health/routes/outline.ts';
import type { Loss } from '../../../member/health/routes/reach.ts';
import { receiverName } from '../../../member/health/routes/route.ts';
import { everyWayVersion } from '../../../member/base/format-version.ts';
import { routesOf, type Services, type Wiring } from '../../../member/handlers/routes/routes.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import { noteCheck, warningCheck, type Change, type Member, type Step } from '../change.ts';
import { Configuration, type Asked } from '../checks/sending-checks.ts';
import { tasksAfter } from '../checks/stranded.ts';
import { affectedTasks, groupDefinitions, keyOfName, nameOfDefinition, textsIn } from '../definition.ts';
import type { Definitions, HandlerDefinition, TaskDefinition } from '../server/definitions.ts';
import { wiringFor, type Outlines } from './outlines.ts';
import { lossText, routeDifference, type RouteDifference, type RoutedTask } from './route-difference.ts';

/** Whoever agrees to a loss should see which rules it concerns. */
const mostNamed = 50;

interface Found {
  readonly member: string;
  /** The task afterwards. */
  readonly task: TaskDefinition;
  readonly difference: RouteDifference;
  /** False if its old version is hidden, so that it only seems to be new. */
  readonly isCompared: boolean;
  readonly knowsGlobals: boolean;
}

interface Remark {
  readonly change: Change;
  /** The remarks with the same text are joined, and `say` names their subjects. */
  readonly subject: string;
  readonly say: (subjects: readonly string[]) => string;
  readonly isWarning: boolean;
}

export class RouteChanges {
  readonly #members: readonly (Member & { readonly configuration: Configuration })[];
  readonly #outlines: Outlines;

  constructor(members: readonly (Member & Asked)[], outlines: Outlines) {
    this.#members = members.map(({ name, before, api }) => ({ name, before, configuration: new Configuration(api) }));
    this.#outlines = outlines;
  }

  /** For each member's name, what these changes take away from its tasks. */
  async losses(changes: readonly Change[]): Promise<ReadonlyMap<string, readonly Loss[]>> {
    const all = (await this.#compare(changes)).filter(({ difference }) => difference.losses.length > 0);
    const byMember = grouped(all, ({ member }) => member);
    return new Map(Array.from(byMember, ([name, own]) => [name, own.flatMap(({ difference }) => difference.losses)]));
  }

  /** Before version 5 of a project, only a rule that is left without its best receiver gets a warning. */
  async checks(changes: readonly Change[], version: number): Promise<ReadonlyMap<Change, readonly RolloutCheck[]>> {
    const byName = new Map(changes.map((change) => [keyOfName(change), change]));
    const remarks = (await this.#compare(changes)).flatMap((found) =>
      remarksOn(found, byName, version >= everyWayVersion),
    );
    const checksOf = (own: readonly Remark[]): readonly RolloutCheck[] =>
      [...grouped(own, ({ say, isWarning }) => `${isWarning} ${say([])}`).values()].flatMap((same) => {
        const subjects = [...new Set(same.map(({ subject }) => subject))];
        return same.slice(0, 1).map(({ say, isWarning }) => (isWarning ? warningCheck : noteCheck)(say(subjects)));
      });
    return new Map(
      Array.from(
        grouped(remarks, ({ change }) => change),
        ([change, own]) => [change, checksOf(own)],
      ),
    );
  }

  async #compare(changes: readonly Change[]): Promise<readonly Found[]> {
    const steps = grouped(
      changes.flatMap((change) => change.steps),
      ({ member }) => member,
    );
    const found: Found[] = [];
    for (const { name, before, configuration } of this.#members) {
      const own = steps.get(name) ?? [];
      const pairs = await this.#versions(before, own);
      if (pairs.length === 0) continue;
      const handlers = handlersAfter(before, own);
      const unread = before.unreadable.map(({ topic }) => topic);
      const globals = await configuration.globals();
      const compare = (services: Services): readonly Found[] => {
        const [old, fresh] = [wiringFor(before.handlers, services, unread), wiringFor(handlers, services, unread)];
        return pairs.flatMap(({ task, had, wanted }) => {
          const after = routed(wanted, fresh);
          if (after === null) return [];
          const difference = routeDifference(had && routed(had, old), after);
          return {
            member: name,
            task,
            difference,
            isCompared: had?.known !== 'nothing',
            knowsGlobals: globals !== null,
          };
        });
      };
      found.push(...(await configuration.withServices(compare)));
    }
    return found;
  }

  /** The rules that run afterwards, and whose routes may differ then. */
  async #versions(before: Definitions, steps: readonly Step[]) {
    const touchesAll = steps.some(({ had, wanted }) => 'topic' in (had ?? wanted ?? {}));
    const affected = affectedTasks(steps, before);
    const running = new Map(before.tasks.filter(({ status }) => status === 'enabled').map((task) => [task.id, task]));
    const pairs: { task: TaskDefinition; had: Outline | null; wanted: Outline }[] = [];
    for (const task of tasksAfter(before, steps)) {
      if (task.status !== 'enabled' || !(touchesAll || affected.has(task.id))) continue;
      const [old, wanted] = [running.get(task.id), await this.#outlines.of(task)];
      if (wanted.known !== 'nothing' && wanted.alerts.length > 0)
        pairs.push({ task, had: old === undefined ? null : await this.#outlines.of(old), wanted });
    }
    return pairs;
  }
}

const routed = (outline: Outline, wiring: Wiring): RoutedTask | null =>
  outline.known === 'nothing' ? null : { outline, routes: routesOf(outline, wiring) };

function handlersAfter({ handlers }: Definitions, steps: readonly Step[]): readonly HandlerDefinition[] {
  const replaced = new Set(steps.flatMap(({ had }) => (had === null ? [] : keyOfName(nameOfDefinition(had)))));
  return [
    ...handlers.filter((one) => !replaced.has(keyOfName(nameOfDefinition(one)))),
    ...groupDefinitions(steps.flatMap(({ wanted }) => wanted ?? [])).handlers,
  ];
}

function remarksOn(found: Found, changes: ReadonlyMap<string, Change>, isLatest: boolean): readonly Remark[] {
  const { member, task, difference, isCompared, knowsGlobals } = found;
  const changeOf = (kind: Change['kind'], id: string, topic: string | null = null) =>
    changes.get(keyOfName({ kind, id, topic }));
  const own = changeOf('task', task.id) ?? changeOf('template', task['template-id']);
  const warns = (rule: string, isWarning: boolean): boolean =>
    isWarning && !ignoredRules({ text: task.script }).includes(rule);
  const onWay = difference.lost.flatMap(({ via }) =>
    via.flatMap(({ topic, handler }) => changeOf('handler', handler, topic) ?? []),
  );
  const cause = onWay[0] ?? own;
  const remarks: Remark[] = [];
  if (cause !== undefined && difference.lost.length > 0) {
    const text = lossText(difference, knowsGlobals);
    const isWarning = warns('lost-receiver', difference.losesBest);
    remarks.push({
      change: cause,
      subject: task.id,
      say: (tasks) => `${fewNames(tasks, mostNamed)} ${text}`,
      isWarning,
    });
  }
  for (const topic of isCompared ? difference.deadEnds : []) {
    const change =
      own ?? [...changes.values()].find((one) => one.topic !== null && textsIn(one.steps[0]?.wanted).includes(topic));
    // `check` has said so, if the project has any handlers.
    if (change === undefined || change.checks.some(({ text }) => text.includes(`the topic ${topic} has no handlers`)))
      continue;
    const say = (tasks: readonly string[]): string =>
      `The alerts of ${fewNames(tasks)} go to the topic ${topic}, which has no handlers.`;
    remarks.push({ change, subject: task.id, say, isWarning: warns('unhandled-topic', isLatest) });
  }
  if (own === undefined) return remarks;
  for (const { route, isNewBest } of difference.unusable) {
    const last = route.via.at(-1);
    // A handler that changes has its own warning.
    if (last === undefined || changeOf('handler', last.handler, last.topic) !== undefined) continue;
    const say = (members: readonly string[]): string =>
      `The handler ${receiverName(route)} can't send on ${members.join(', ')}, because ${route.end.obstacle}.`;
    remarks.push({
      change: own,
      subject: member,
      say,
      isWarning: warns('cannot-send', isLatest || (isNewBest && isCompared)),
    });
  }
  return remarks;
}
