/** Plans a rename: the new handler and silences, the task's new ID, the chosen clears, and then the old handler. */
import type { ApiClient } from '../../../member/api/client.ts';
import { updateTask } from '../../../member/api/routes/tasks.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { levelsOfMatch, topicsFrom } from '../../../member/handlers/routes/routes.ts';
import { alertsIn } from '../../../member/health/routes/outline.ts';
import type { IntentOf, RuleChoice, RuleFailure, RuleHandler } from '../../contract/rule-change.ts';
import { renamedHandler } from '../../contract/rule-handler.ts';
import { clearReasons, strandedBy, type OpenAlert } from '../../contract/stranded.ts';
import { isSameDefinition } from '../definition.ts';
import { Outlines, wiringFor } from '../routes/outlines.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { failureCause } from '../server/read-failure.ts';
import { probeReplacement } from '../write/writer.ts';
import { afterStop, chosenAlerts, clearStages, withRecheck } from './alert-stages.ts';
import { distinctHandlers, fetchHandlers, retireStages, saveStages } from './handler-stages.ts';
import type { RuleChange, RuleCluster, RuleRun, Stage } from './rule-run.ts';
import { fetchSavedRule } from './saved-rule.ts';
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
  const outlines = new Outlines();
  const versions: TaskDefinition[] = [];
  const { writes, unread } = await planWrites(intent.members, (member) =>
    planMember(cluster, member, intent, { outlines, versions }),
  );

  const rule = await fetchSavedRule(cluster, intent, versions);
  if (!rule.ok) return rule;
  const { handlers, otherHandlers, topics } = rule.value;

  const silences = intent.isForced === true ? ok([]) : await planSilenceCopies(cluster, id, newName);
  if (!silences.ok) return silences;

  const renamed = handlers.map(({ member, handler }) => ({ member, handler: renamedHandler(handler, id, newName) }));
  const cutOff = await fetchCutOff(cluster, distinctHandlers([...renamed, ...otherHandlers]), intent);
  if (!cutOff.ok) return cutOff;

  const before = await outlines.compileAll(versions);
  const after = await outlines.compileAll(versions.map((task) => ({ ...task, id: newName })));
  const isLeftBehind = (alert: OpenAlert): boolean =>
    versions.length === 0 || strandedBy(alert, before, after) !== undefined;
  const { alerts, unknown } = afterStop(rule.value.open);
  const leftBehind = alerts.filter(isLeftBehind);

  const stages = (choice: RuleChoice): readonly Stage[] => {
    const chosen = intent.isForced === true ? [] : chosenAlerts(leftBehind, choice);
    const prepare = (run: RuleRun) => awaitSpread(run.cluster, intent).then(() => chosen);
    const added = saveStages(renamed);
    const onRefused = intent.isRetry === true ? undefined : added.takeBack;
    const isNeededBy = (alert: OpenAlert): boolean => alert.task === id && isLeftBehind(alert);

    const renaming = [
      taskStage({ targets: intent, writes, done: `renamed to ${newName}`, onRefused }),
      ...clearStages(chosen, { reasonFor: () => clearReasons.renamed(id, newName), prepare }),
    ];
    return [
      ...added.stages,
      ...silences.value,
      ...withRecheck(renaming, { tasks: [id], topics, versions, known: rule.value.open, stops: true, isLeftBehind }),
      ...retireStages(handlers, { targets: intent, choice, isNeededBy, isUnknown: unknown !== null }),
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

interface Reading {
  readonly outlines: Outlines;
  /** Gets each member's version, under the old name. */
  readonly versions: TaskDefinition[];
}

async function planMember(
  cluster: RuleCluster,
  member: string,
  { id, newName }: Rename,
  { outlines, versions }: Reading,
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
  const hasOwnHandlers = alertsIn(await outlines.compile(had)).some(({ handlers }) => handlers.length > 0);
  if (probed.value.canReplace !== true || hasOwnHandlers)
    return ok(stepWrite(member, [taskStep(member, null, wanted), deletion]));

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
