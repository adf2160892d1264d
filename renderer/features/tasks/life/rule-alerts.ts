/** Reads a rule's open alerts, ends them, and waits until their OKs are delivered. */
import { Hourglass } from 'lucide-react';
import type { HostError } from '../../../../electron/contract/requests.ts';
import { strandedBy, type OpenAlert } from '../../../../electron/contract/stranded.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { firingKey } from '../../../../member/api/firing-account.ts';
import type { FiringAlert } from '../../../../member/api/firing.ts';
import { listFiring, sendAgain, sendRefusedAgain } from '../../../../member/api/routes/alerts.ts';
import { getClusterTopics } from '../../../../member/api/routes/cluster.ts';
import type { ChangeRequest } from '../../../../member/api/routes/route.ts';
import { clearEvent, listEvents } from '../../../../member/api/routes/topics.ts';
import { ok, type Result } from '../../../../member/base/result.ts';
import { taskOfTopic } from '../../../../member/base/script-topic.ts';
import { alertsIn, topicsIn } from '../../../../member/health/routes/outline.ts';
import { outlineOfTask } from '../../../../member/tasks/outline-task.ts';
import type { MemberApi } from '../../../shared/api/member-api.ts';
import { kapacitorCommand, postCommand } from '../../../state/selectors/commands.ts';
import { counted } from '../../../state/selectors/words.ts';
import { wallNow } from '../../../ui/clock.ts';
import { showNote } from '../../../ui/toasts.tsx';
import type { TaskVersion } from './left-behind.ts';
import { withRetry, type AlertsChoice, type RetryQuestion, type StepOutcome } from './questions.tsx';
import { memberFailure, type RuleCluster } from './rule-cluster.ts';

type ListedAlert = OpenAlert & Pick<FiringAlert, 'level'>;

export interface RuleAlert extends ListedAlert {
  /** The members that list it. */
  readonly members: readonly string[];
  /** False on an original, where the same request would wipe the whole topic. */
  readonly canClear: boolean;
}

export interface RuleAlerts {
  readonly alerts: readonly RuleAlert[];
  /** Why there may be more. Null if every member that responds has been read. */
  readonly unknown: string | null;
}

/** With `isStopping`, the alerts of a script's own handlers can't be cleared, because they vanish with their task. */
export async function fetchRuleAlerts(
  cluster: RuleCluster,
  tasks: readonly TaskVersion[],
  isStopping = false,
): Promise<RuleAlerts> {
  const outlined = tasks.map((task) => ({ id: task.id, outline: outlineOfTask(task) }));
  const topics = new Set(
    outlined.flatMap(({ id, outline }) => {
      const inScript = alertsIn(outline).filter(({ handlers }) => handlers.length > 0);
      return [...topicsIn(outline), ...inScript.map(({ node }) => `main:${id}:${node}`)];
    }),
  );
  const isOfRule = (alert: OpenAlert): boolean =>
    alert.task === undefined
      ? strandedBy(alert, outlined, []) !== undefined
      : tasks.some(({ id }) => id === alert.task);

  const lists = await Promise.all(
    cluster.answering().map(async (member) => ({ member, list: await fetchOpen(cluster.api, member, topics) })),
  );

  const alerts = new Map<string, RuleAlert>();
  let unknown = lists.length === 0 ? 'No member is responding.' : null;
  for (const { member, list } of lists) {
    if (!list.ok) unknown ??= memberFailure(member, list.error);

    for (const alert of list.ok ? list.value.filter(isOfRule) : []) {
      const before = alerts.get(firingKey(alert));
      const vanishes = isStopping && taskOfTopic(alert.topic) !== undefined;
      const canClear = alert.task !== undefined && !vanishes && before?.canClear !== false;
      alerts.set(firingKey(alert), { ...alert, canClear, members: [...(before?.members ?? []), member] });
    }
  }
  return { alerts: [...alerts.values()], unknown };
}

/** An original has no list of what is firing, and doesn't say which task has raised an alert. */
async function fetchOpen(
  api: MemberApi,
  member: string,
  topics: Iterable<string>,
): Promise<Result<readonly ListedAlert[], HostError>> {
  const firing = await api.read(member, listFiring);
  if (firing.ok) return ok(firing.value.alerts);
  if (firing.error.code !== 'not-found') return firing;

  const alerts: ListedAlert[] = [];
  for (const topic of topics) {
    const list = await api.read(member, listEvents(topic));
    if (!list.ok && list.error.code !== 'not-found') return list;

    for (const { id, state } of list.ok ? list.value.events : []) {
      if (state.level !== 'OK') alerts.push({ topic, id, level: state.level });
    }
  }
  return ok(alerts);
}

export const clearWords = ({ topic, id }: RuleAlert): readonly string[] => ['clear', topic, id];

/** The alerts that this answer ends. */
export function alertsToEnd(alerts: readonly RuleAlert[], choice: AlertsChoice): readonly RuleAlert[] {
  return choice === 'end' ? alerts.filter(({ canClear }) => canClear) : [];
}

/** Sends OK for each alert. `leaving` are the handlers that go afterwards, so their OKs must have arrived. */
export async function endAlerts(
  cluster: RuleCluster,
  alerts: readonly RuleAlert[],
  leaving: readonly HandlerSpec[],
  question: Omit<RetryQuestion, 'title'>,
): Promise<StepOutcome> {
  if (alerts.length === 0) return 'done';

  const open = new Set(alerts);
  const cleared = await withRetry(cluster.name, { ...question, title: 'Could not end the alerts' }, async () => {
    for (const alert of open) {
      const failures = await clearAlert(cluster, alert);
      if (failures.length > 0) return failures;
      open.delete(alert);
    }
    return [];
  });
  if (cleared !== 'done' || leaving.length === 0) return cleared;

  let isRetry = false;
  return withRetry(cluster.name, { ...question, title: 'The OK has not been delivered' }, async () => {
    showNote({ title: 'Waiting until the OK is delivered.', icon: Hourglass, durationMs: 3_000 });
    const unsent = isRetry ? await resendRefused(cluster, leaving) : [];
    isRetry = true;

    const failures = await awaitDelivery(cluster, alerts, leaving);
    return failures.length === 0 ? [] : [...failures, ...unsent];
  });
}

/** Members that have not joined each have their own copy. Clearing one that has just been cleared does nothing. */
async function clearAlert({ api, address }: RuleCluster, alert: RuleAlert): Promise<readonly string[]> {
  for (const member of alert.members) {
    const command = kapacitorCommand(address(member), ...clearWords(alert));
    const answer = await api.change(member, { ...clearEvent(alert.topic, alert.id), command });
    if (!answer.ok) return [memberFailure(member, answer.error)];
  }
  return [];
}

const pauseMs = 250;
const deliveryLimitMs = 15_000;
/** An owner that waits for its turn has no backlog yet. A busy topic always has such events, so this wait is shorter. */
const turnLimitMs = 8_000;

async function awaitDelivery(
  cluster: RuleCluster,
  alerts: readonly RuleAlert[],
  handlers: readonly HandlerSpec[],
): Promise<readonly string[]> {
  const startMs = wallNow();

  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, pauseMs));

    const reports = await Promise.all(
      cluster.answering().map((member) => fetchDelivery(cluster.api, member, alerts, handlers)),
    );
    if (reports.length === 0) return ['No member is responding.'];

    const refused = reports.flatMap((report) => report.refused);
    if (refused.length > 0) return refused;

    const waiting = reports.flatMap((report) => report.waiting);
    const waitedMs = wallNow() - startMs;
    const isPending = waitedMs < turnLimitMs && reports.some((report) => report.isPending);
    if (waitedMs >= deliveryLimitMs || (waiting.length === 0 && !isPending)) return waiting;
  }
}

/** Whether these handlers may have alerts that are not delivered yet. A deleted handler is not retried. */
export async function mayHaveBacklog(cluster: RuleCluster, handlers: readonly HandlerSpec[]): Promise<boolean> {
  const request = getClusterTopics(['backlogs']);
  const reports = await Promise.all(cluster.answering().map((member) => cluster.api.read(member, request)));

  return reports.some((report) => {
    // An original has no such route, and never retries.
    if (!report.ok) return report.error.code !== 'not-found';

    const backlogs = report.value.backlogs.filter(({ waiting }) => waiting > 0);
    return backlogs.some((backlog) =>
      handlers.some(({ topic, id }) => topic === backlog.topic && id === backlog.handler),
    );
  });
}

/** `waiting` and `refused` have a sentence for each handler that still tries, or has given up. */
async function fetchDelivery(
  api: MemberApi,
  member: string,
  alerts: readonly RuleAlert[],
  handlers: readonly HandlerSpec[],
) {
  const unread = (error: HostError) => ({ waiting: [memberFailure(member, error)], refused: [], isPending: true });

  // In this order, an OK that is refused between the two reads is still found.
  const report = await api.read(member, getClusterTopics(['topics', 'backlogs']));
  if (!report.ok) return unread(report.error);
  const firing = await api.read(member, listFiring);
  if (!firing.ok) return unread(firing.error);

  const isLeaving = (entry: { readonly topic: string; readonly handler: string }): boolean =>
    handlers.some(({ topic, id }) => topic === entry.topic && id === entry.handler);
  const backlogs = report.value.backlogs.filter((backlog) => isLeaving(backlog) && backlog.waiting > 0);
  const refusals = (firing.value['refused-recoveries'] ?? []).filter(isLeaving);

  return {
    waiting: backlogs.map(
      (backlog) =>
        `${member} is still trying to send through ${backlog.handler}: ${backlog['last-error'] ?? 'no answer yet'}.`,
    ),
    refused: refusals.map(({ handler, error }) => `The receiver of ${handler} has refused it: ${error}.`),
    isPending: report.value.topics.some(
      ({ topic, pending }) => pending > 0 && alerts.some((alert) => alert.topic === topic),
    ),
  };
}

function resendRefused(cluster: RuleCluster, handlers: readonly HandlerSpec[]): Promise<readonly string[]> {
  return postAll(
    cluster,
    handlers.map(({ topic, id }) => sendRefusedAgain({ topic, handler: id })),
  );
}

/** Gives a new destination the alerts that are open. One that is silenced or acknowledged is refused, and named. */
export async function sendOpenAlerts(
  cluster: RuleCluster,
  alerts: readonly RuleAlert[],
  { topic, id: handler }: HandlerSpec,
): Promise<void> {
  const sendable = alerts.filter((alert) => alert.canClear && alert.topic === topic);
  if (sendable.length === 0) return;

  const failures = await postAll(
    cluster,
    sendable.map(({ id }) => sendAgain({ topic, id, handler })),
  );
  if (failures.length === 0)
    return showNote({ title: `The new destination gets ${counted(sendable.length, 'open alert')}.` });

  const title = `The new destination has not got ${counted(failures.length, 'open alert')}.`;
  showNote({ title, original: [...new Set(failures)].join('\n'), text: 'Alerts offers Send again.', tone: 'bad' });
}

async function postAll(
  { api, address, answering }: RuleCluster,
  requests: readonly ChangeRequest[],
): Promise<readonly string[]> {
  const [member] = answering();
  if (member === undefined) return ['No member is responding.'];

  const failures: string[] = [];
  for (const request of requests) {
    const answer = await api.change(member, { ...request, command: postCommand(address(member), request) });
    if (!answer.ok) failures.push(memberFailure(member, answer.error));
  }
  return failures;
}
