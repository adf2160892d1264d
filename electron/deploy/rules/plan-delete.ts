/** Plans the deletion of a rule or of a template, and the undo of a deletion. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { IntentOf, RuleChoice, RuleFailure, RuleIntent, RuleTargets } from '../../contract/rule-change.ts';
import { clearReasons } from '../../../member/health/routes/consequences.ts';
import { isSameDefinition, isTask, nameOfDefinition } from '../definition.ts';
import type { TaskDefinition, TemplateDefinition } from '../server/definitions.ts';
import { fetchDefinition } from '../write/writer.ts';
import { chosenAlerts, clearStages, isOfScript, keptAlerts, withRecheck } from './alert-stages.ts';
import { giveUpStages, scriptDeliveryStages } from './delivery-stages.ts';
import { forgetStages, inheritStages } from './past-stages.ts';
import { distinctHandlers, retireStages, saveStages, type MemberHandler } from './handler-stages.ts';
import type { RuleChange, RuleCluster, RuleRun, Stage } from './rule-run.ts';
import { fetchSavedRule, fetchScriptTopics } from './saved-rule.ts';
import { onlyVersions } from './seen-versions.ts';
import { quietStages } from './silence-stages.ts';
import { awaitSpread, fetchTask, nothingToWrite, planEdit, planWrites, stepWrite, taskStage } from './task-stages.ts';

type Planned = Promise<Result<RuleChange, RuleFailure>>;

/** Deletes the task, clears the chosen alerts, and retires the rule's handlers. */
export async function planDelete(cluster: RuleCluster, intent: IntentOf<'delete'>): Planned {
  const { id } = intent;
  const versions = new Map<string, TaskDefinition>();
  const scriptTopics: string[] = [];

  const { writes, unread } = await planWrites(intent.members, async (member) => {
    const held = await fetchTask(cluster.api(member), id);
    if (!held.ok) return held;
    if (held.value === null) return ok(nothingToWrite(member, 'Done'));

    const own = await fetchScriptTopics(cluster, member, held.value.task);
    if (!own.ok) return own;

    scriptTopics.push(...own.value);
    versions.set(member, held.value.task);
    return ok(stepWrite(member, [{ member, had: held.value.task, wanted: null }]));
  });

  const rule = await fetchSavedRule(cluster, { ...intent, topics: [...intent.topics, ...scriptTopics] }, [
    ...versions.values(),
  ]);
  if (!rule.ok) return rule;
  const { open, handlers, topics } = rule.value;

  const stages = (choice: RuleChoice): readonly Stage[] => {
    const chosen = intent.isForced === true ? [] : chosenAlerts(open.alerts, choice);
    const reasonFor = (): string => clearReasons.deleted(id);
    const inTopics = chosen.filter((alert) => !isOfScript(alert));
    const prepare = (run: RuleRun) => awaitSpread(run.cluster, intent).then(() => inTopics);

    const deletion = withRecheck(
      [
        taskStage({ targets: intent, writes, done: 'deleted' }),
        ...giveUpStages(intent),
        ...forgetStages(cluster, intent),
        ...clearStages(inTopics, { reasonFor, prepare }),
      ],
      { tasks: [id], topics, versions: [...versions.values()], known: open, stops: true },
    );
    const isUnknown = open.unknown !== null;
    const retirement = retireStages(handlers, {
      targets: intent,
      choice,
      isNeededBy: ({ task }) => task === id,
      keptOpen: keptAlerts(open.alerts, choice),
      isUnknown,
    });

    const inScript = chosen.filter(isOfScript);
    const delivery =
      scriptTopics.length + inScript.length === 0
        ? []
        : scriptDeliveryStages(intent, `${id} has not been deleted.`, inScript);
    if (inScript.length === 0) return [...delivery, ...deletion, ...retirement];

    // A script's handlers go with their task, so they must send their OKs while it still runs.
    const quiet = quietStages(id, cluster.answering());
    const ending = [quiet.begin, ...clearStages(inScript, { reasonFor }), ...delivery];
    return [...ending, ...deletion, quiet.end, ...retirement];
  };

  return ok({
    title: `Deleting ${id}`,
    retry: { ...intent, topics, isRetry: true },
    stages,
    undo: (members) => restoreIntent(intent, members, versions, handlers),
    unread,
    ...open,
    leaving: distinctHandlers(handlers),
  });
}

function restoreIntent(
  { id, isShared }: RuleTargets,
  members: readonly string[],
  versions: ReadonlyMap<string, TaskDefinition | TemplateDefinition>,
  handlers: readonly MemberHandler[] = [],
): RuleIntent {
  const definitions = [...versions]
    .filter(([member]) => members.includes(member))
    .map(([member, definition]) => ({ member, definition }));
  const restored = definitions.map(({ member }) => member);
  const seen = onlyVersions(restored, [...versions.values(), ...handlers.map(({ handler }) => handler)]);
  return { kind: 'restore', id, members: restored, isShared, definitions, handlers, seen };
}

/** The handler comes first, or it would miss an alert that fires at once. */
export async function planRestore(cluster: RuleCluster, intent: IntentOf<'restore'>): Planned {
  const definitions = new Map(intent.definitions.map(({ member, definition }) => [member, definition]));

  const { writes, unread } = await planWrites(intent.members, async (member) => {
    const wanted = definitions.get(member);
    if (wanted === undefined) return err('its version is unknown');

    const had = await fetchDefinition(cluster.api(member), nameOfDefinition(wanted));
    if (!had.ok) return err(had.error.text);
    if (isSameDefinition(had.value, wanted)) return ok(nothingToWrite(member, 'Done'));
    if (had.value !== null) return err(`somebody has defined another ${wanted.id} since`);

    return isTask(wanted)
      ? planEdit(cluster, member, null, wanted)
      : ok(stepWrite(member, [{ member, had: null, wanted }]));
  });

  const answering = intent.handlers.filter(({ member }) => cluster.answering().includes(member));
  const past = [...definitions.values()].some(isTask) ? inheritStages(intent, intent.id) : [];
  const stages = () => [
    ...saveStages(answering).stages,
    taskStage({ targets: intent, writes, done: 'restored' }),
    ...past,
  ];
  return ok({ title: `Restoring ${intent.id}`, retry: { ...intent, isRetry: true }, stages, unread });
}

export async function planTemplateDeletion(cluster: RuleCluster, intent: IntentOf<'delete-template'>): Planned {
  const { id } = intent;
  const versions = new Map<string, TemplateDefinition>();

  const { writes, unread } = await planWrites(intent.members, async (member) => {
    const had = await fetchDefinition(cluster.api(member), { kind: 'template', id, topic: null });
    if (!had.ok) return err(had.error.text);
    if (had.value === null || !('script' in had.value)) return ok(nothingToWrite(member, 'Done'));

    versions.set(member, had.value);
    return ok(stepWrite(member, [{ member, had: had.value, wanted: null }]));
  });

  return ok({
    title: `Deleting the template ${id}`,
    retry: { ...intent, isRetry: true },
    stages: () => [taskStage({ targets: intent, writes, done: 'deleted' })],
    undo: (members) => restoreIntent(intent, members, versions),
    unread,
  });
}
