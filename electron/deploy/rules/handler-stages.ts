/** Reads, writes and retires a rule's handlers. A cluster's members share them. Originals, and members that have not joined, don't. */
import type { FiringAlert } from '../../../member/api/firing.ts';
import { sendRefusedAgain } from '../../../member/api/routes/alerts.ts';
import { listHandlers } from '../../../member/api/routes/topics.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { RuleAlert, RuleChoice, RuleFailure, RuleHandler, RuleTargets } from '../../contract/rule-change.ts';
import { isSameReceiver } from '../../contract/rule-handler.ts';
import type { Step } from '../change.ts';
import { definitionKey } from '../definition.ts';
import { failureCause } from '../server/read-failure.ts';
import { orderedRequests } from '../write/requests.ts';
import { awaitDelivery, concerns, type Undelivered } from '../write/undelivered.ts';
import { Writer } from '../write/writer.ts';
import { nobodyAnswers } from './alert-stages.ts';
import { fewOf, type RuleCluster, type RuleRun, type Stage, type StageCommand } from './rule-run.ts';

/** A handler, and a member that has it or should get it. */
export interface MemberHandler {
  readonly member: string;
  readonly handler: RuleHandler;
}

/** All handlers of these topics. */
export async function fetchHandlers(
  cluster: RuleCluster,
  topics: Iterable<string>,
  members = cluster.answering(),
): Promise<Result<readonly MemberHandler[], RuleFailure>> {
  const handlers: MemberHandler[] = [];

  for (const topic of new Set(topics)) {
    const lists = members.map(async (member) => ({
      member,
      list: await cluster.api(member).send(listHandlers(topic)),
    }));

    for (const { member, list } of await Promise.all(lists)) {
      if (list.ok) handlers.push(...list.value.handlers.map((handler) => ({ member, handler: { ...handler, topic } })));
      else if (list.error.code !== 'not-found') return err({ member, message: failureCause(list.error) });
    }
  }
  return ok(handlers);
}

export function onAllMembers(cluster: RuleCluster, handler: RuleHandler): readonly MemberHandler[] {
  return cluster.answering().map((member) => ({ member, handler }));
}

/** Each handler once, however many members have it. */
export function distinctHandlers(handlers: readonly MemberHandler[]): readonly RuleHandler[] {
  return [...new Map(handlers.map(({ handler }) => [definitionKey(handler), handler])).values()];
}

const namesOf = (handlers: readonly MemberHandler[]): string => fewOf(handlers.map(({ handler }) => handler.id));

type Goal = 'saved' | 'deleted';

/** The step that a member still needs. Null if it needs none. */
async function fetchStep(
  cluster: RuleCluster,
  { member, handler }: MemberHandler,
  goal: Goal,
): Promise<Result<Step | null, RuleFailure>> {
  const inTopic = await fetchHandlers(cluster, [handler.topic], [member]);
  if (!inTopic.ok) return inTopic;

  const had = inTopic.value.find((held) => held.handler.id === handler.id)?.handler ?? null;
  if (goal === 'deleted') return ok(had && { member, had, wanted: null });

  const isSaved = isSameReceiver(handler, had) && handler.match === had?.match;
  return ok(isSaved ? null : { member, had, wanted: handler });
}

/** The members take turns, so that in a cluster the later ones find nothing to do. `written` gets the steps that were sent. */
async function changeHandlers(
  cluster: RuleCluster,
  handlers: readonly MemberHandler[],
  goal: Goal,
  written: Step[] = [],
): Promise<readonly RuleFailure[]> {
  for (const target of handlers) {
    const step = await fetchStep(cluster, target, goal);
    if (!step.ok) return [step.error];
    if (step.value === null) continue;

    const sent = await new Writer(() => cluster.api(target.member)).write([step.value], { readsBack: false });
    written.push(step.value);
    if (sent.ok) continue;

    // A busy member may have heard of the same change from another one since it was read, and refuses the second.
    const left = await fetchStep(cluster, target, goal);
    if (!left.ok || left.value !== null) return [{ member: target.member, message: sent.error.text }];
  }
  return [];
}

function commandsFor(handlers: readonly MemberHandler[], goal: Goal): readonly StageCommand[] {
  return handlers.flatMap(({ member, handler }) => {
    const step = goal === 'saved' ? { member, had: null, wanted: handler } : { member, had: handler, wanted: null };
    return orderedRequests([step]).map(({ commands }) => ({ member, words: commands }));
  });
}

/** A stage that saves handlers, with the means to take that back. */
export interface SavingStages {
  /** Empty if there is no handler. */
  readonly stages: readonly Stage[];
  readonly takeBack: (run: RuleRun) => Promise<void>;
}

export function saveStages(handlers: readonly MemberHandler[]): SavingStages {
  const written: Step[] = [];
  const stage: Stage = {
    left: `These handlers might not have been saved: ${namesOf(handlers)}.`,
    commands: commandsFor(handlers, 'saved'),
    run: ({ cluster }) => changeHandlers(cluster, handlers, 'saved', written),
  };

  const takeBack = async ({ cluster, notes }: RuleRun): Promise<void> => {
    for (const step of written) {
      const writer = new Writer(() => cluster.api(step.member));
      const undone = await writer.write([{ ...step, had: step.wanted, wanted: step.had }], { readsBack: false });
      if (!undone.ok)
        notes.push({ text: `The new handler ${namesOf(handlers)} stays on ${step.member}.`, isBad: true });
    }
  };
  return { stages: handlers.length === 0 ? [] : [stage], takeBack };
}

/** Deletes handlers at once. That is only for those whose receivers another handler serves. */
export function deleteStages(handlers: readonly MemberHandler[]): readonly Stage[] {
  if (handlers.length === 0) return [];

  const left = `These handlers may still be there: ${namesOf(handlers)}.`;
  return [
    {
      left,
      commands: commandsFor(handlers, 'deleted'),
      run: ({ cluster }) => changeHandlers(cluster, handlers, 'deleted'),
    },
  ];
}

interface RetireOptions {
  readonly targets: RuleTargets;
  readonly choice?: RuleChoice;
  /** Whether this open alert may still need one of the handlers for its OK. */
  readonly isNeededBy: (alert: FiringAlert) => boolean;
  /** The alerts that the change leaves open, with no rule to end them. */
  readonly keptOpen?: readonly RuleAlert[];
  /** True if the plan could not read which alerts are open. */
  readonly isUnknown: boolean;
  /** True if the change is complete even if the handlers stay. It then doesn't wait for them. */
  readonly isOptional?: boolean;
}

const unknownAlerts = 'it is unknown whether an alert is open';
const stillOpen = 'an alert is still open';

/** Deletes each handler once it has delivered everything. One that an open alert needs stays, and that is no failure. */
export function retireStages(handlers: readonly MemberHandler[], options: RetireOptions): readonly Stage[] {
  if (handlers.length === 0) return [];

  const { targets, choice, keptOpen = [], isUnknown, isOptional = false } = options;
  const stay = ({ notes }: RuleRun, staying: readonly MemberHandler[], why: string): readonly RuleFailure[] => {
    if (staying.length > 0)
      notes.push({ text: `The handler ${namesOf(staying)} stays, because ${why}.`, isBad: false });
    return [];
  };

  const run = async (current: RuleRun): Promise<readonly RuleFailure[]> => {
    if (targets.staying?.length) return stay(current, handlers, 'a member still has the old task');
    if (isUnknown) return stay(current, handlers, unknownAlerts);
    // Such an alert is no longer listed while another rule has its ID open.
    if (keptOpen.some(({ ownTasks }) => ownTasks !== undefined)) return stay(current, handlers, stillOpen);

    const findings = await fetchFindings(current.cluster, handlers, options);
    if (!findings.ok) return isOptional ? stay(current, handlers, unknownAlerts) : [findings.error];

    const about = ({ handler }: MemberHandler) => findings.value.filter((finding) => concerns(finding, handler));
    const needed = handlers.filter((held) => about(held).some(({ reason }) => reason === stillOpen));
    const unneeded = handlers.filter((held) => !needed.includes(held));
    // Going on anyway gives up an OK that a receiver has refused, and never an alert that may still arrive.
    const obstacles = (held: MemberHandler) =>
      about(held).filter(({ state }) => targets.isForced !== true || state !== 'stuck');
    const sending = unneeded.filter((held) => obstacles(held).length > 0);
    stay(current, needed, stillOpen);

    const free = unneeded.filter((held) => !sending.includes(held));
    const failures = await deleteIfUnchanged(current, free);
    if (isOptional) return [...failures, ...stay(current, sending, 'it still has an OK to deliver')];
    return [...failures, ...sending.flatMap(obstacles).map(asFailure)];
  };

  const when = choice === undefined ? {} : { when: 'unless-kept' as const };
  const resends = resendsRefused(options)
    ? handlers.slice(0, 1).flatMap(({ member }) => resendCommands(member, handlers))
    : [];
  const commands = [...resends, ...commandsFor(handlers, 'deleted').map((command) => ({ ...command, ...when }))];
  return [{ left: `These handlers are still there: ${namesOf(handlers)}.`, commands, canForce: true, run }];
}

/** A rule that somebody has defined during the wait may need these handlers. */
async function deleteIfUnchanged(run: RuleRun, handlers: readonly MemberHandler[]): Promise<readonly RuleFailure[]> {
  if (handlers.length === 0) return [];

  const found = await run.verify();
  const obstacles = found.filter(({ member }) => member === null || handlers.some((held) => held.member === member));
  return obstacles.length > 0 ? obstacles : changeHandlers(run.cluster, handlers, 'deleted');
}

const resendsRefused = ({ targets, isOptional = false }: RetireOptions): boolean =>
  targets.isRetry === true && targets.isForced !== true && !isOptional;

const resendWords = ({ topic, id }: RuleHandler) => [['send-again', '-refused', topic, id]];

function resendCommands(member: string, handlers: readonly MemberHandler[]): readonly StageCommand[] {
  return distinctHandlers(handlers).map((handler) => ({ member, words: resendWords(handler) }));
}

async function fetchFindings(
  cluster: RuleCluster,
  handlers: readonly MemberHandler[],
  options: RetireOptions,
): Promise<Result<readonly Undelivered[], RuleFailure>> {
  const { targets, isNeededBy, isOptional = false } = options;
  const [first] = cluster.answering();
  if (first === undefined) return err(nobodyAnswers);

  // The members may take long to send a refused OK again, or never do. If this request fails, the refusal is found again below.
  const leaving = distinctHandlers(handlers);
  const isImpatient = isOptional || targets.isForced === true;
  const resends = resendsRefused(options) && !cluster.isOriginal(first);
  for (const handler of resends ? leaving : []) {
    const request = sendRefusedAgain({ topic: handler.topic, handler: handler.id });
    await cluster.api(first).send(request, { commands: resendWords(handler) });
  }

  // A rule's own handler is in the rule's topic, so no other handler is on the way to it.
  const members = cluster.answering().map((member) => ({ api: cluster.api(member), handlers: [] }));
  const whyNeeded = (alert: FiringAlert): string | null => (isNeededBy(alert) ? stillOpen : null);
  const question = { leaving, clearedTopics: new Set<string>(), outlets: [], whyNeeded, isImpatient };

  const delivery = await awaitDelivery(members, question, cluster.clock);
  if (!delivery.ok) return err({ member: null, message: `The app ${delivery.error}`, isWaiting: true });

  // An original never retries, and can't end an alert whose task has gone.
  return ok(delivery.value === 'hidden' ? [] : delivery.value);
}

export function asFailure({ handler, topic, state, reason, answer }: Undelivered): RuleFailure {
  const quote = answer === undefined ? '' : `: ${answer}`;
  const subject = handler === '' ? `A handler of ${topic}` : `The handler ${handler}`;
  return {
    member: null,
    message: `${subject} is needed, because ${reason}${quote}`,
    isWaiting: state !== 'stuck',
  };
}
