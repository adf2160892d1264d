/** What changes do to the routes of all tasks, also of those that they don't touch. Only GET requests are sent. */
import { ignoredRules } from '../../contract/check-ignore.ts';
import { fewNames } from '../../../member/base/text/few-names.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { routesOf, type Services, type Wiring } from '../../../member/handlers/routes/routes.ts';
import type { Outline } from '../../../member/health/routes/outline.ts';
import type { Loss } from '../../../member/health/routes/reach.ts';
import { receiverName } from '../../../member/health/routes/route.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import { noteCheck, warningCheck, type Change, type ChecksByChange, type Member, type Step } from '../change.ts';
import { handlersAfter, tasksAfter } from '../checks/tasks-after.ts';
import { affectedTasks, enabledTasks, keyOfName, textsIn } from '../definition.ts';
import type { Definitions, TaskDefinition } from '../server/definitions.ts';
import { MemberServices } from '../server/member-services.ts';
import type { ReachedMember } from '../server/reached-member.ts';
import { wiringFor, type Outlines } from './outlines.ts';
import { lossText, routeDifference, type RouteDifference, type RoutedTask } from './route-difference.ts';

/** Whoever agrees to a loss should see which rules it concerns. */
const mostNamed = 50;

/** The outlines of a rule before and after the changes. `had` is null if it did not run. */
interface RuleVersions {
  /** The task afterwards. */
  readonly task: TaskDefinition;
  readonly had: Outline | null;
  readonly wanted: Outline;
}

/** How the routes of one task change on one member. */
interface TaskComparison {
  readonly member: string;
  readonly task: TaskDefinition;
  readonly difference: RouteDifference;
  /** False if its old version is hidden, so that it only seems to be new. */
  readonly isCompared: boolean;
  readonly knowsGlobals: boolean;
}

/** A finding about one task or member. Remarks with the same text are joined, and `say` names all their subjects. */
interface Remark {
  readonly change: Change;
  readonly subject: string;
  readonly say: (subjects: readonly string[]) => string;
  readonly isWarning: boolean;
}

type ChangesByName = ReadonlyMap<string, Change>;
type RoutedMember = Member & { readonly services: MemberServices };

export class RouteChanges {
  readonly #members: readonly RoutedMember[];
  readonly #outlines: Outlines;

  constructor(members: readonly (Member & ReachedMember)[], outlines: Outlines) {
    this.#members = members.map(({ name, before, api }) => ({ name, before, services: new MemberServices(api) }));
    this.#outlines = outlines;
  }

  /** For each member's name, what these changes take away from its tasks. */
  async losses(changes: readonly Change[]): Promise<Result<ReadonlyMap<string, readonly Loss[]>, string>> {
    const comparisons = await this.#compare(changes);
    if (!comparisons.ok) return comparisons;

    const byMember = new Map<string, readonly Loss[]>();
    for (const [name, ofMember] of grouped(comparisons.value, ({ member }) => member)) {
      const losses = ofMember.flatMap(({ difference }) => difference.losses);
      if (losses.length > 0) byMember.set(name, losses);
    }
    return ok(byMember);
  }

  /** Reports lost receivers, topics without handlers, and handlers that can't send. */
  async checks(changes: readonly Change[]): Promise<Result<ChecksByChange, string>> {
    const comparisons = await this.#compare(changes);
    if (!comparisons.ok) return comparisons;

    const byName = new Map(changes.map((change) => [keyOfName(change), change]));
    const remarks = comparisons.value.flatMap((comparison) => [
      ...lossRemarks(comparison, byName),
      ...deadEndRemarks(comparison, byName),
      ...unusableRemarks(comparison, byName),
    ]);

    const checks = new Map<Change, readonly RolloutCheck[]>();
    for (const [change, ofChange] of grouped(remarks, (remark) => remark.change)) {
      checks.set(change, joinRemarks(ofChange));
    }
    return ok(checks);
  }

  async #compare(changes: readonly Change[]): Promise<Result<readonly TaskComparison[], string>> {
    const steps = changes.flatMap((change) => change.steps);
    const comparisons: TaskComparison[] = [];

    for (const member of this.#members) {
      const memberSteps = steps.filter((step) => step.member === member.name);
      const compared = await this.#compareOn(member, memberSteps);
      if (!compared.ok) return compared;
      comparisons.push(...compared.value);
    }

    return ok(comparisons);
  }

  async #compareOn(member: RoutedMember, steps: readonly Step[]): Promise<Result<TaskComparison[], string>> {
    const { name, before } = member;
    const rules = await this.#outlineAffectedRules(before, steps);
    if (rules.length === 0) return ok([]);

    const newHandlers = handlersAfter(before, steps);
    const unreadTopics = before.unreadable.map(({ topic }) => topic);

    return member.services.evaluate((services: Services, knowsGlobals) => {
      const oldWiring = wiringFor(before.handlers, services, unreadTopics);
      const newWiring = wiringFor(newHandlers, services, unreadTopics);

      return rules.flatMap(({ task, had, wanted }) => {
        const after = withRoutes(wanted, newWiring);
        if (after === null) return [];

        const difference = routeDifference(withRoutes(had, oldWiring), after);
        return { member: name, task, difference, isCompared: had?.known !== 'nothing', knowsGlobals };
      });
    });
  }

  /** Outlines the rules that run afterwards, and whose routes may differ then. */
  async #outlineAffectedRules(before: Definitions, steps: readonly Step[]): Promise<RuleVersions[]> {
    const changesHandlers = steps.some(({ had, wanted }) => 'topic' in (had ?? wanted ?? {}));
    const affected = affectedTasks(steps, before);
    const running = new Map(enabledTasks(before.tasks).map((task) => [task.id, task]));

    const rules: RuleVersions[] = [];
    for (const task of enabledTasks(tasksAfter(before, steps))) {
      if (!changesHandlers && !affected.has(task.id)) continue;

      const wanted = await this.#outlines.compile(task);
      if (wanted.known === 'nothing' || wanted.alerts.length === 0) continue;

      const old = running.get(task.id);
      const had = old === undefined ? null : await this.#outlines.compile(old);
      rules.push({ task, had, wanted });
    }

    return rules;
  }
}

function withRoutes(outline: Outline | null, wiring: Wiring): RoutedTask | null {
  if (outline === null || outline.known === 'nothing') return null;
  return { outline, routes: routesOf(outline, wiring) };
}

function joinRemarks(remarks: readonly Remark[]): RolloutCheck[] {
  const checks: RolloutCheck[] = [];

  for (const alike of grouped(remarks, ({ say, isWarning }) => `${isWarning} ${say([])}`).values()) {
    const [first] = alike;
    if (first === undefined) continue;

    const subjects = new Set(alike.map(({ subject }) => subject));
    const text = first.say([...subjects]);
    checks.push(first.isWarning ? warningCheck(text) : noteCheck(text));
  }

  return checks;
}

/** The change of the task itself, or else that of its template. */
function findTaskChange(task: TaskDefinition, changes: ChangesByName): Change | undefined {
  const taskKey = keyOfName({ kind: 'task', id: task.id, topic: null });
  const templateKey = keyOfName({ kind: 'template', id: task['template-id'], topic: null });
  return changes.get(taskKey) ?? changes.get(templateKey);
}

function findHandlerChange(hop: { topic: string; handler: string }, changes: ChangesByName): Change | undefined {
  return changes.get(keyOfName({ kind: 'handler', id: hop.handler, topic: hop.topic }));
}

const ignoresRule = (task: TaskDefinition, rule: string): boolean => ignoredRules({ text: task.script }).includes(rule);

function lossRemarks({ task, difference, knowsGlobals }: TaskComparison, changes: ChangesByName): Remark[] {
  if (difference.lost.length === 0) return [];

  const hops = difference.lost.flatMap(({ via }) => via);
  const [changeOnRoute] = hops.flatMap((hop) => findHandlerChange(hop, changes) ?? []);
  const change = changeOnRoute ?? findTaskChange(task, changes);
  if (change === undefined) return [];

  const text = lossText(difference, knowsGlobals);
  const say = (tasks: readonly string[]): string => `${fewNames(tasks, mostNamed)} ${text}`;
  const isWarning = difference.losesBest && !ignoresRule(task, 'lost-receiver');
  return [{ change, subject: task.id, say, isWarning }];
}

function deadEndRemarks(comparison: TaskComparison, changes: ChangesByName): Remark[] {
  const { task, difference, isCompared } = comparison;
  if (!isCompared) return [];

  const remarks: Remark[] = [];
  for (const topic of difference.deadEnds) {
    const forwardsThere = ({ kind, steps }: Change): boolean =>
      kind === 'handler' && textsIn(steps[0]?.wanted).includes(topic);
    const change = findTaskChange(task, changes) ?? [...changes.values()].find(forwardsThere);
    if (change === undefined) continue;

    // `check` has said so, if the project has any handlers.
    if (change.unhandledTopics?.includes(topic) === true) continue;

    const say = (tasks: readonly string[]): string =>
      `The alerts of ${fewNames(tasks)} go to the topic ${topic}, which has no handlers.`;
    remarks.push({ change, subject: task.id, say, isWarning: !ignoresRule(task, 'unhandled-topic') });
  }

  return remarks;
}

function unusableRemarks(comparison: TaskComparison, changes: ChangesByName): Remark[] {
  const { member, task, difference } = comparison;
  const change = findTaskChange(task, changes);
  if (change === undefined) return [];

  const remarks: Remark[] = [];
  for (const route of [...difference.unusable, ...difference.incomplete]) {
    // A handler that changes has its own warning.
    const lastHop = route.via.at(-1);
    if (lastHop === undefined || findHandlerChange(lastHop, changes) !== undefined) continue;

    const reason = route.end.obstacle ?? route.end.unmetNeed;
    const say = (members: readonly string[]): string =>
      `The handler ${receiverName(route)} can't send on ${members.join(', ')}, because ${reason}.`;
    remarks.push({ change, subject: member, say, isWarning: !ignoresRule(task, 'cannot-send') });
  }

  return remarks;
}
