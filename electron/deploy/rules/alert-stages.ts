/** Reads a rule's open alerts, clears those that the user has chosen, and hands the others to a new destination. */
import type { ApiClient, ApiResult } from '../../../member/api/client.ts';
import { firingKey, ofOtherTasks } from '../../../member/api/firing-account.ts';
import type { FiringAlert } from '../../../member/api/firing.ts';
import { slashCause } from '../../../member/api/odd-entries.ts';
import { listFiring, sendAgain } from '../../../member/api/routes/alerts.ts';
import { clearEvent } from '../../../member/api/routes/topics.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import { err, ok } from '../../../member/base/errors/result.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { operands } from '../../contract/kapacitor-command.ts';
import type { RuleAlert, RuleChoice, RuleFailure, RuleHandler } from '../../contract/rule-change.ts';
import { mayHaveRaised, type OpenAlert } from '../../../member/health/routes/consequences.ts';
import { Outlines } from '../routes/outlines.ts';
import { fetchOpenEvents } from '../server/open-events.ts';
import { failureCause } from '../server/read-failure.ts';
import { fetchWaitingOks } from '../server/waiting-oks.ts';
import { fewOf, type RuleCluster, type RuleRun, type Stage } from './rule-run.ts';

export interface RuleAlerts {
  readonly alerts: readonly RuleAlert[];
  /** Why there may be more. */
  readonly unknown: RuleFailure | null;
}

export const noAlerts: RuleAlerts = { alerts: [], unknown: null };
export const nobodyAnswers: RuleFailure = { member: null, message: 'No member is responding' };

interface AlertScope {
  /** With `all`, every alert in the topics counts. */
  readonly tasks: readonly string[] | 'all';
  readonly topics: readonly string[];
  /** An original doesn't say which task has raised an alert. Without these, all alerts in the topics count there. */
  readonly versions?: Parameters<Outlines['compileAll']>[0];
}

export async function fetchRuleAlerts(
  cluster: RuleCluster,
  scope: AlertScope,
  asked = cluster.answering(),
): Promise<RuleAlerts> {
  const lists = await Promise.all(
    asked.map(async (member) => ({ member, list: await fetchOpen(cluster.api(member), scope.topics) })),
  );

  const hasUnnamed = lists.some(({ list }) => list.ok && list.value.some(({ task }) => task === undefined));
  const outlined = hasUnnamed && scope.versions !== undefined ? await new Outlines().compileAll(scope.versions) : null;
  const taskIds = new Set(scope.tasks === 'all' ? [] : scope.tasks);
  const isOfRule = (alert: OpenAlert): boolean => {
    if (scope.tasks === 'all') return scope.topics.includes(alert.topic);
    if (alert.task !== undefined) return taskIds.has(alert.task);
    return outlined === null ? scope.topics.includes(alert.topic) : outlined.some((task) => mayHaveRaised(task, alert));
  };

  const alerts = new Map<string, RuleAlert>();
  let unknown = lists.length === 0 ? nobodyAnswers : null;
  for (const { member, list } of lists) {
    if (!list.ok) unknown ??= { member, message: failureCause(list.error) };

    for (const listed of list.ok ? list.value : []) {
      const all = [listed, ...ofOtherTasks(listed)];
      const own = all.filter(isOfRule);
      const [alert] = own;
      if (alert === undefined) continue;

      const key = firingKey(alert);
      const { members = [], canClear = true, ownTasks: known } = alerts.get(key) ?? {};
      const ownTasks = own.length < all.length ? [...new Set(own.flatMap(({ task }) => task ?? []))] : known;
      const found = { ...ruleAlertOf(alert), ...(ownTasks && { ownTasks }) };
      alerts.set(key, { ...found, members: [...members, member], canClear: canClear && found.canClear });
    }
  }
  return { alerts: [...alerts.values()], unknown };
}

/** The alerts of these tasks that have ended, but whose OK a handler in the script has yet to deliver. */
export async function fetchUnendedAlerts(cluster: RuleCluster, { tasks, topics }: AlertScope): Promise<RuleAlerts> {
  const alerts = new Map<string, RuleAlert>();
  let unknown: RuleFailure | null = null;

  for (const member of topics.some((topic) => isOfScript({ topic })) ? cluster.answering() : []) {
    const oks = await fetchWaitingOks(cluster.api(member));
    if (!oks.ok) unknown ??= { member, message: failureCause(oks.error) };

    for (const alert of oks.ok ? oks.value : [])
      if (tasks === 'all' || tasks.includes(alert.task))
        alerts.set(firingKey(alert), { ...alert, members: [member], canClear: false });
  }
  return { alerts: [...alerts.values()], unknown };
}

type ListedAlert = OpenAlert &
  Pick<RuleAlert, 'level' | 'since'> &
  Pick<FiringAlert, 'silence' | 'acknowledgement' | 'other-tasks'>;

function ruleAlertOf(alert: ListedAlert): Omit<RuleAlert, 'members'> {
  const { topic, id, level, task, tags, since } = alert;
  const facts = { topic, id, level, task, tags, since };
  const isQuiet = alert.silence !== undefined || alert.acknowledgement !== undefined;
  return { ...facts, ...(isQuiet && { isQuiet }), canClear: task !== undefined };
}

/** An original has no list of what is firing. */
async function fetchOpen(api: ApiClient, topics: readonly string[]): Promise<ApiResult<readonly ListedAlert[]>> {
  const firing = await api.send(listFiring);
  if (firing.ok) return ok(firing.value.alerts);
  if (firing.error.code !== 'not-found') return firing;

  const events = await fetchOpenEvents(api, topics);
  if (!events.ok) return events;

  const { open, hiddenTopics } = events.value;
  return hiddenTopics.length === 0
    ? ok(open)
    : err({ code: 'refused', message: slashCause, status: null, details: null });
}

/** Whether a handler in the script has sent this alert. It vanishes when its task stops. */
export const isOfScript = ({ topic }: Pick<OpenAlert, 'topic'>): boolean => taskOfTopic(topic) !== undefined;

/** The same alerts for a change that stops their task before it can clear them. */
export function afterStop({ alerts, unknown }: RuleAlerts): RuleAlerts {
  return { alerts: alerts.map((alert) => (isOfScript(alert) ? { ...alert, canClear: false } : alert)), unknown };
}

/** The alerts that this answer ends. */
export function chosenAlerts(
  alerts: readonly RuleAlert[],
  { shown, alerts: answer }: RuleChoice,
): readonly RuleAlert[] {
  const keys = new Set(answer === 'end' ? shown : []);
  return alerts.filter((alert) => alert.canClear && keys.has(firingKey(alert)));
}

/** The alerts that this answer leaves open. */
export function keptAlerts(alerts: readonly RuleAlert[], choice: RuleChoice): readonly RuleAlert[] {
  const chosen = new Set(chosenAlerts(alerts, choice));
  return alerts.filter((alert) => !chosen.has(alert));
}

interface ClearOptions {
  readonly reasonFor: (alert: RuleAlert) => string;
  /** Runs first, and returns the alerts that can still be cleared. */
  readonly prepare?: (run: RuleRun) => Promise<readonly RuleAlert[]>;
}

/** Sends OK for each alert. There is no stage if there is no alert. */
export function clearStages(alerts: readonly RuleAlert[], { reasonFor, prepare }: ClearOptions): readonly Stage[] {
  if (alerts.length === 0) return [];

  const tasksOf = ({ ownTasks }: RuleAlert) => ownTasks ?? [undefined];
  const commandFor = (alert: RuleAlert, task: string | undefined) => [
    'clear',
    ...(task === undefined ? [] : ['-task', task]),
    '-reason',
    reasonFor(alert),
    ...operands(alert.topic, alert.id),
  ];
  const wordsFor = (alert: RuleAlert) => tasksOf(alert).map((task) => commandFor(alert, task));
  const commands = alerts.flatMap((alert) =>
    alert.members.map((member) => ({ member, words: wordsFor(alert), when: 'end' as const, alert: firingKey(alert) })),
  );

  const stage: Stage = {
    left: `These alerts may still be open: ${fewOf(alerts.map(({ id }) => id))}.`,
    commands,
    canForce: true,
    async run(run) {
      const open = (await prepare?.(run)) ?? alerts;
      const firstCopies = open.flatMap((alert) => alert.members.slice(0, 1).map((member) => ({ alert, member })));
      // Members that have not joined each have their own copy. Clearing one that has just been cleared does nothing.
      const otherCopies = open.flatMap((alert) => alert.members.slice(1).map((member) => ({ alert, member })));

      for (const copies of [firstCopies, otherCopies]) {
        if (copies === otherCopies) await awaitCleared(run.cluster, copies);

        const requests = copies.flatMap((copy) => tasksOf(copy.alert).map((task) => ({ ...copy, task })));
        for (const { alert, member, task } of requests) {
          const request = clearEvent(alert.topic, alert.id, { reason: reasonFor(alert), task });
          const answer = await run.cluster.api(member).send(request, { commands: [commandFor(alert, task)] });
          if (!answer.ok) return [{ member, message: failureCause(answer.error) }];
        }
      }
      return [];
    },
  };
  return [stage];
}

const clearSpreadLimitMs = 2_000;

/** A member that has not heard of the first clear yet would record a second one in the history. */
async function awaitCleared(
  { api, clock }: RuleCluster,
  copies: readonly { readonly alert: RuleAlert; readonly member: string }[],
): Promise<void> {
  const deadline = clock.now() + clearSpreadLimitMs;

  for (const [member, ofMember] of grouped(copies, (copy) => copy.member)) {
    const sinceByKey = new Map(ofMember.map(({ alert }) => [firingKey(alert), alert.since]));

    while (clock.now() < deadline) {
      // If the member can't be read, its clear reports that.
      const firing = await api(member).send(listFiring);
      const shared = firing.ok ? firing.value.alerts.filter(({ local }) => local !== true) : [];
      if (!shared.some((alert) => sinceByKey.get(firingKey(alert)) === alert.since)) break;

      await clock.wait(50);
    }
  }
}

interface Recheck extends AlertScope {
  /** The alerts that were open when the change was planned. */
  readonly known: RuleAlerts;
  /** True if the change stops the task. */
  readonly stops: boolean;
  readonly isLeftBehind?: (alert: RuleAlert) => boolean;
}

/**
 * Adds the stages that find the alerts which have opened while the user was being asked. Those are named, and never
 * cleared. A script's own alerts are read before `change`, because they vanish with their task. If the read after
 * `change` fails, the change is unfinished, so that a retry finds those alerts.
 */
export function withRecheck(
  change: readonly Stage[],
  { known, isLeftBehind = () => true, ...scope }: Recheck,
): readonly Stage[] {
  const keys = new Set(known.alerts.map(firingKey));

  const stage = (when: 'before' | 'after'): Stage => ({
    left: 'An alert that has opened meanwhile may stay open.',
    commands: [],
    async run({ cluster, opened, notes }) {
      const { alerts, unknown } = await fetchRuleAlerts(cluster, scope, cluster.answering().slice(0, 1));
      if (unknown !== null && known.unknown === null) {
        if (when === 'after') return [unknown];
        notes.push({ text: 'It is unknown whether an alert has opened meanwhile, and stays open.', isBad: true });
      }

      const meant = when === 'before' ? alerts.filter(isOfScript) : alerts;
      for (const alert of meant.filter((one) => !keys.has(firingKey(one)) && isLeftBehind(one))) {
        keys.add(firingKey(alert));
        opened.push(alert);
      }
      return [];
    },
  });

  const before = scope.topics.some((topic) => isOfScript({ topic })) && scope.stops ? [stage('before')] : [];
  return [...before, ...change, stage('after')];
}

/**
 * Gives a new destination the alerts that were open before and after its handler was saved. One that has opened in
 * between may have reached it, and is only named. So is one that is silenced or acknowledged, because *Send again*
 * would page for it.
 */
export async function handOver(
  { cluster, notes }: RuleRun,
  before: RuleAlerts,
  after: RuleAlerts,
  { topic, id: handler }: RuleHandler,
): Promise<void> {
  const earlierKeys = new Set(before.alerts.map(firingKey));
  const isMissed = (alert: RuleAlert): boolean => before.unknown !== null || earlierKeys.has(firingKey(alert));

  const inTopic = after.alerts.filter((alert) => alert.canClear && alert.topic === topic);
  const quiet = inTopic.filter(({ isQuiet }) => isQuiet === true).map(({ id }) => id);
  const open = inTopic.filter(({ isQuiet }) => isQuiet !== true);
  const sendable = open.filter(isMissed);
  const doubtful = open.filter((alert) => !isMissed(alert)).map(({ id }) => id);
  const causes = new Set<string>();
  const unsent: string[] = [];

  for (const { id, members } of sendable) {
    const member = members.find((name) => cluster.answering().includes(name)) ?? members[0] ?? '';
    const commands = [['send-again', ...operands(topic, id, handler)]];
    const answer = await cluster.api(member).send(sendAgain({ topic, id, handler }), { commands });
    if (answer.ok) continue;

    unsent.push(id);
    causes.add(failureCause(answer.error));
  }

  const remedy = 'Alerts offers Send again.';
  if (unsent.length > 0)
    notes.push({
      text: `The new destination has not got ${fewOf(unsent)}: ${[...causes].join('; ')}. ${remedy}`,
      isBad: true,
    });
  else if (sendable.length > 0)
    notes.push({
      text: `The new destination gets ${sendable.length} open ${sendable.length === 1 ? 'alert' : 'alerts'}.`,
      isBad: false,
    });

  if (quiet.length > 0)
    notes.push({
      text: `The new destination has not got ${fewOf(quiet)}, which ${quiet.length === 1 ? 'is' : 'are'} silenced or acknowledged. ${remedy}`,
      isBad: false,
    });

  if (doubtful.length > 0)
    notes.push({
      text: `The new destination may lack ${fewOf(doubtful)}, which opened during the change. ${remedy}`,
      isBad: true,
    });

  if (after.unknown !== null)
    notes.push({
      text: `The new destination may lack alerts that are open, because they could not be read. ${remedy}`,
      isBad: true,
    });
}
