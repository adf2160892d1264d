/** Plans a rename: the new handler and silences, the task's new ID, the chosen clears, and then the old handler. */
import type { ApiClient } from '../../../member/api/client.ts';
import type { HistoryChange } from '../../../member/api/history.ts';
import { updateTask } from '../../../member/api/routes/tasks.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { inlineTopicName, taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { levelsOfMatch, topicsFrom } from '../../../member/handlers/routes/routes.ts';
import { alertsIn, type OutlinedTask } from '../../../member/health/routes/outline.ts';
import {
  unreachableName,
  type IntentOf,
  type RuleAlert,
  type RuleChoice,
  type RuleFailure,
  type RuleHandler,
} from '../../contract/rule-change.ts';
import { renamedHandler } from '../../contract/rule-handler.ts';
import { clearReasons, consequenceFinder, type OpenAlert } from '../../../member/health/routes/consequences.ts';
import { isSameDefinition } from '../definition.ts';
import { Outlines, wiringFor } from '../routes/outlines.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { fetchLastChanges } from '../server/last-changes.ts';
import { failureCause } from '../server/read-failure.ts';
import { probeReplacement } from '../write/writer.ts';
import { afterStop, chosenAlerts, keptAlerts, clearStages, fetchRuleAlerts, withRecheck } from './alert-stages.ts';
import { giveUpStages, scriptDeliveryStages } from './delivery-stages.ts';
import { inheritStages } from './past-stages.ts';
import { distinctHandlers, fetchHandlers, retireStages, saveStages } from './handler-stages.ts';
import type { RuleChange, RuleCluster, RuleRun, Stage } from './rule-run.ts';
import { fetchSavedRule, fetchScriptTopics } from './saved-rule.ts';
import { planSilenceCopies } from './silence-stages.ts';
import {
  awaitSpread,
  fetchTask,
  nothingToWrite,
  planWrites,
  stepWrite,
  taskStage,
  taskStep,
  type MemberWrite,
  type WriteFailure,
} from './task-stages.ts';

type Rename = IntentOf<'rename'>;

export async function planRename(cluster: RuleCluster, intent: Rename): Promise<Result<RuleChange, RuleFailure>> {
  const { id, newName } = intent;
  const problem = unreachableName(newName);
  if (problem !== null) return err({ member: null, message: problem });

  const outlines = new Outlines();
  const versions: TaskDefinition[] = [];
  const scriptTopics: string[] = [];
  const starts: MemberWrite[] = [];
  const { writes, unread } = await planWrites(intent.members, (member) =>
    planMember(cluster, member, intent, { versions, scriptTopics, starts }),
  );

  const rule = await fetchSavedRule(cluster, { ...intent, topics: [...intent.topics, ...scriptTopics] }, versions);
  if (!rule.ok) return rule;
  const { handlers, otherHandlers, topics } = rule.value;

  const silences = intent.isForced === true ? ok([]) : await planSilenceCopies(cluster, id, newName);
  if (!silences.ok) return silences;

  const renamed = handlers.map(({ member, handler }) => ({ member, handler: renamedHandler(handler, id, newName) }));
  const cutOff = await fetchCutOff(cluster, distinctHandlers([...renamed, ...otherHandlers]), intent);
  if (!cutOff.ok) return cutOff;

  const before = await outlines.compileAll(versions);
  const after = await outlines.compileAll(versions.map((task) => ({ ...task, id: newName })));
  const { alerts, unknown } = afterStop(rule.value.open);
  const consequenceFor = consequenceFinder({ gone: before, running: after });
  const isStranded = (alert: OpenAlert): boolean => versions.length === 0 || consequenceFor(alert) !== null;
  const takenOver = starts.length === 0 ? [] : alerts.filter((alert) => !isStranded(alert));
  const isLeftBehind = (alert: OpenAlert): boolean => isStranded(alert) && !hasTwinIn(takenOver, alert, before);
  const leftBehind = alerts.filter(isLeftBehind);

  const stages = (choice: RuleChoice): readonly Stage[] => {
    const chosen = intent.isForced === true ? [] : chosenAlerts(leftBehind, choice);
    const prepare = (run: RuleRun) => awaitSpread(run.cluster, intent).then(() => chosen);
    const added = saveStages(renamed);
    const onRefused = intent.isRetry === true ? undefined : added.takeBack;
    const keptOpen = keptAlerts(leftBehind, choice);
    const isNeededBy = (alert: OpenAlert): boolean => alert.task === id && isLeftBehind(alert);

    // The new task runs while the old one's handlers deliver, so that no alert is only theirs when they go.
    const done = `renamed to ${newName}`;
    const start =
      starts.length === 0 ? [] : [taskStage({ targets: intent, writes: starts, done, onRefused, isFirstPart: true })];
    const waits = [inheritedStage(intent), ...scriptDeliveryStages(intent, `${id} may still run beside ${newName}.`)];
    const overlap = scriptTopics.length === 0 ? [] : [...start, ...waits];
    const renaming = [
      taskStage({ targets: intent, writes, done, onRefused: starts.length === 0 ? onRefused : undefined }),
      ...giveUpStages(intent),
      ...inheritStages({ ...intent, id: newName }, id),
      ...clearStages(chosen, { reasonFor: () => clearReasons.renamed(id, newName), prepare }),
    ];

    // While a receiver is down, the old task can't go. A new one beside it would page twice for as long as that lasts.
    const earlyWaits = starts.length === 0 ? [] : scriptDeliveryStages(intent, `${id} has not been renamed.`);
    return [
      ...earlyWaits.map((stage) => ({ ...stage, isGate: true })),
      ...added.stages,
      ...silences.value,
      ...overlap,
      ...withRecheck(renaming, { tasks: [id], topics, versions, known: rule.value.open, stops: true, isLeftBehind }),
      ...retireStages(handlers, { targets: intent, choice, isNeededBy, keptOpen, isUnknown: unknown !== null }),
    ];
  };

  return ok({
    title: `Renaming ${id} to ${newName}`,
    retry: { ...intent, topics, isRetry: true },
    stages,
    unread,
    alerts: leftBehind,
    unknown,
    leaving: distinctHandlers(handlers),
    cutOff: cutOff.value,
  });
}

/**
 * Whether the node of a script's alert has the same alert in its topic. A new task that takes that one over also sends its
 * OK to the script's handlers.
 */
function hasTwinIn(takenOver: readonly OpenAlert[], alert: OpenAlert, tasks: readonly OutlinedTask[]): boolean {
  const owners = tasks.filter(({ id }) => id === taskOfTopic(alert.topic));
  const nodes = owners.flatMap(({ id, outline }) => {
    const all = alertsIn(outline);
    const own = all.filter(({ node }) => inlineTopicName(id, node) === alert.topic);

    // A topic of shared handlers doesn't name its node, so that is known only if the script has no other.
    return all.length === 1 ? all : own;
  });
  return takenOver.some((twin) => twin.id === alert.id && nodes.some(({ topic }) => topic === twin.topic));
}

/**
 * Members that share a script's handlers keep its alerts' levels after the task has gone. A rule that gets an earlier
 * name back would inherit them, and not page for a host that has recovered meanwhile and fails again.
 */
function inheritedStage(intent: Rename): Stage {
  const { id, newName } = intent;

  const run: Stage['run'] = async (current) => {
    const { cluster } = current;
    const [member = ''] = intent.members;
    if (intent.isForced === true || cluster.isOriginal(member)) return [];

    await awaitSpread(cluster, { ...intent, id: newName });
    const { alerts, unknown } = await fetchRuleAlerts(cluster, { tasks: [newName], topics: [] }, [member]);
    if (unknown !== null) return [unknown];

    // Only an OK that the rule has sent under its present name shows that the receiver has seen such an alert end.
    const over: RuleAlert[] = [];
    for (const alert of alerts.filter(({ topic }) => taskOfTopic(topic) === newName)) {
      const changes = await fetchLastChanges(cluster.api(member), { task: id, id: alert.id });
      if (!changes.ok) return [{ member, message: failureCause(changes.error) }];

      const isLaterOk = ({ level, time }: HistoryChange): boolean =>
        level === 'OK' && Date.parse(time) > Date.parse(alert.since ?? '');
      if (changes.value.length > 0 && changes.value.every(isLaterOk)) over.push(alert);
    }

    const [clear] = clearStages(over, { reasonFor: () => clearReasons.renamed(id, newName) });
    return clear?.run(current) ?? [];
  };
  return {
    left: `${newName} may have kept alerts from an earlier rule of that name.`,
    commands: [],
    canForce: true,
    run,
  };
}

interface Reading {
  /** Gets the topics of the handlers that go with the old name. */
  readonly scriptTopics: string[];
  /** Gets the writes that start the new task beside an old one that has such handlers. */
  readonly starts: MemberWrite[];
  /** Gets each member's version, under the old name. */
  readonly versions: TaskDefinition[];
}

async function planMember(
  cluster: RuleCluster,
  member: string,
  { id, newName }: Rename,
  { versions, scriptTopics, starts }: Reading,
): Promise<Result<MemberWrite, string>> {
  const api = cluster.api(member);
  const old = await fetchTask(api, id);
  if (!old.ok) return old;
  const existing = await fetchTask(api, newName);
  if (!existing.ok) return existing;

  const had = old.value?.task;
  const successor = existing.value?.task;
  if (had === undefined) {
    if (successor === undefined) return err(`it has no task ${id}`);

    versions.push({ ...successor, id });
    return ok(nothingToWrite(member, 'Done'));
  }

  const own = await fetchScriptTopics(cluster, member, had);
  if (!own.ok) return own;

  scriptTopics.push(...own.value);
  versions.push(had);
  const wanted = { ...had, id: newName };
  const deletion = { member, had, wanted: null };
  if (successor !== undefined)
    return isSameDefinition(successor, wanted)
      ? ok(stepWrite(member, [deletion]))
      : err(`it has another task ${newName}`);

  const probed = await probeReplacement(api, { member, had, wanted });
  if (!probed.ok) return probed;

  // A PATCH would keep the levels of a script's own handlers under the old name, and a task that takes that name later
  // would not page for them. An original also loses track of a task's template.
  const hasOwnHandlers = own.value.length > 0;
  if (hasOwnHandlers && probed.value.canReplace === true) {
    starts.push(stepWrite(member, [taskStep(member, null, wanted)]));
    return ok(stepWrite(member, [deletion]));
  }
  if (probed.value.canReplace !== true) return ok(stepWrite(member, [taskStep(member, null, wanted), deletion]));

  const words = [...(taskStep(member, null, wanted).words ?? [])];
  const commands = [words, ...(had.status === 'enabled' ? [['enable', newName]] : []), ['delete', 'tasks', id]];
  return ok({ member, commands: [commands], send: (client) => sendRename(client, id, newName, commands) });
}

/** One request stops the old task and starts the new one, between two points. */
async function sendRename(
  api: ApiClient,
  id: string,
  newName: string,
  commands: readonly (readonly string[])[],
): Promise<Result<string, WriteFailure>> {
  const answer = await api.send(updateTask(id, { id: newName }), { commands });
  if (answer.ok) return ok('Done');

  // The response may be lost, or a member that shares the task may have heard of the rename from another one.
  const old = await fetchTask(api, id);
  const renamed = await fetchTask(api, newName);
  const isDone = old.ok && old.value === null && renamed.ok && renamed.value?.error === '';
  if (isDone) return ok('Done');

  const { status } = answer.error;
  const isRefused = status !== null && status <= 500 && renamed.ok && renamed.value === null;
  return err({ message: failureCause(answer.error), isRefused });
}

/** The IDs of the handlers that get the rule's alerts only under its old name, here or in the topics that these feed. */
async function fetchCutOff(
  cluster: RuleCluster,
  first: readonly RuleHandler[],
  { id, newName }: Rename,
): Promise<Result<readonly string[], RuleFailure>> {
  const fedBy = (handler: RuleHandler): readonly string[] => topicsFrom(handler.topic, wiringFor([handler])).slice(1);
  const handlers = [...first];
  const topics = new Set(first.flatMap(fedBy));

  // The loop also visits the topics that it adds.
  for (const topic of topics) {
    const inTopic = await fetchHandlers(cluster, [topic]);
    if (!inTopic.ok) return inTopic;

    const found = distinctHandlers(inTopic.value);
    handlers.push(...found);
    for (const next of found.flatMap(fedBy)) topics.add(next);
  }

  // A match may name the task, or have a pattern that only one of the names fits.
  const selects = ({ match }: RuleHandler, task: string): boolean => levelsOfMatch(match, task).length > 0;
  const lost = handlers.filter((handler) => selects(handler, id) && !selects(handler, newName));
  return ok([...new Set(lost.map((handler) => handler.id))]);
}
