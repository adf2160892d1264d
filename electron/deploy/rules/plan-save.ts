/**
 * Plans a save: new handlers, the task, the chosen clears, and then the old handler. If only the receiver changes, the
 * old one stays for the OKs that it is owed, and the new one gets the open alerts.
 */
import { firingKey } from '../../../member/api/firing-account.ts';
import { createTemplate, listTemplates, updateTemplate } from '../../../member/api/routes/tasks.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { topicsIn } from '../../../member/health/routes/outline.ts';
import { defineWords } from '../../contract/kapacitor-command.ts';
import type { IntentOf, RuleAlert, RuleChoice, RuleFailure, RuleHandler } from '../../contract/rule-change.ts';
import { asFormerHandler, isFormerHandler, isSameReceiver } from '../../contract/rule-handler.ts';
import { clearReasons, isSameAddress } from '../../../member/health/routes/consequences.ts';
import { compileOutline } from '../../watch/outlines.ts';
import { isSameDefinition } from '../definition.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { failureCause } from '../server/read-failure.ts';
import {
  chosenAlerts,
  keptAlerts,
  clearStages,
  fetchRuleAlerts,
  fetchUnendedAlerts,
  handOver,
  isOfScript,
  noAlerts,
  withRecheck,
  type RuleAlerts,
} from './alert-stages.ts';
import { refusedStages, resendStages } from './delivery-stages.ts';
import {
  deleteStages,
  fetchHandlers,
  onAllMembers,
  retireStages,
  saveStages,
  type MemberHandler,
} from './handler-stages.ts';
import { judgeSave, type JudgedSave } from './judge-save.ts';
import { recordStages } from './past-stages.ts';
import { fewOf, type RuleChange, type RuleCluster, type RuleRun, type Stage } from './rule-run.ts';
import {
  awaitSpread,
  fetchTask,
  nothingToWrite,
  planEdit,
  planWrites,
  requestWrite,
  taskStage,
  type MemberWrite,
} from './task-stages.ts';

type Save = IntentOf<'save'>;

export async function planSave(cluster: RuleCluster, intent: Save): Promise<Result<RuleChange, RuleFailure>> {
  const { id, content, oldHandler, newHandler } = intent;
  const judged = await judgeSave(intent);
  const affected = judged?.affected;

  const before = new Map<string, TaskDefinition>();
  const { writes, unread } = await planWrites(intent.members, (member) =>
    content.isTemplate === true ? planTemplate(cluster, member, intent) : planTask(cluster, member, intent, before),
  );

  const isRedirected = await staysInTopic(intent);
  const topics = [oldHandler, newHandler].flatMap((handler) => handler?.topic ?? []);
  const inTopics = await fetchHandlers(cluster, topics);
  if (!inTopics.ok) return inTopics;

  // An original can neither send its alerts to the new destination, nor be told to end them.
  const leavesAddress = isRedirected && oldHandler !== undefined && !isSameAddress(oldHandler, newHandler);
  const listsRedirected = leavesAddress && cluster.answering().some(cluster.isOriginal);
  const scope = affected ?? (listsRedirected ? { tasks: [id], topics, versions: [...before.values()] } : null);
  const open = scope === null ? noAlerts : await fetchRuleAlerts(cluster, scope);
  const staysAtOld = ({ canClear, topic }: RuleAlert): boolean =>
    leavesAddress && !canClear && topic === oldHandler.topic;
  const alerts = open.alerts.flatMap((alert) => judged?.leftBehind(alert) ?? (staysAtOld(alert) ? alert : []));
  const isLeftBehind = (alert: RuleAlert): boolean => judged?.leftBehind(alert)?.reason?.isCertain === true;

  const held = inTopics.value.filter(
    ({ handler }) => handler.topic === oldHandler?.topic && handler.id === oldHandler.id,
  );
  const leaving = isRedirected ? [] : held;
  const enabledOn = [...before].filter(([, { status }]) => status === 'enabled').map(([member]) => member);
  const isNew = before.size === 0 && intent.isRetry !== true;
  const isMoved = judged?.isMoved === true;

  const stages = (choice: RuleChoice): readonly Stage[] => {
    const destination = new Destination(cluster, intent, inTopics.value, choice);
    const added = saveStages(isRedirected || newHandler === undefined ? [] : onAllMembers(cluster, newHandler));
    // After an earlier attempt, some members may run the version that needs the new handler.
    const onRefused = intent.isRetry === true ? undefined : added.takeBack;
    const handsOver = !isRedirected && !isNew;

    const keepsOld = (intent.staying?.length ?? 0) > 0;
    const picked = intent.isForced === true ? [] : chosenAlerts(alerts, choice);
    const chosen = isMoved ? withoutForwarded(picked, affected?.topics ?? []) : picked;
    const moved =
      isMoved && !keepsOld
        ? [...(intent.cleared ?? []), ...chosen.map((alert) => ({ topic: alert.topic, id: alert.id }))]
        : [];
    const clears = planClears(intent, affected, chosen, moved);

    return [
      ...(handsOver ? destination.withReads(added.stages) : added.stages),
      taskStage({ targets: intent, writes, done: 'saved', onRefused }),
      ...(content.isTemplate === true ? [] : recordStages(cluster, intent, [...before.values()])),
      ...(isRedirected ? destination.redirectStages(held) : []),
      ...(handsOver ? destination.handOverStages() : []),
      ...(affected === undefined || keepsOld
        ? clears
        : withRecheck(clears, { ...affected, known: open, stops: false, isLeftBehind })),
      ...resendStages(moved, affected?.tasks ?? []),
      ...retireStages(leaving, {
        targets: intent,
        choice,
        isNeededBy: ({ task }) => task === id,
        keptOpen: keptAlerts(alerts, choice),
        isUnknown: open.unknown !== null,
      }),
    ];
  };

  const retry = { ...intent, isRetry: true, enabledOn: [...(intent.enabledOn ?? []), ...enabledOn] };
  return ok({
    title: `Saving ${id}`,
    retry,
    stages,
    unread,
    ...(await withMisdirectedOks(cluster, judged, { alerts, unknown: open.unknown })),
    leaving: oldHandler === undefined ? [] : [oldHandler],
  });
}

/** Adds the alerts whose OK still waits for an address that the script loses. */
async function withMisdirectedOks(
  cluster: RuleCluster,
  judged: JudgedSave | null,
  open: RuleAlerts,
): Promise<RuleAlerts> {
  if (judged === null) return open;

  const { alerts, unknown } = await fetchUnendedAlerts(cluster, judged.affected);
  const openKeys = new Set(open.alerts.map(firingKey));
  const lost = alerts.filter((alert) => !openKeys.has(firingKey(alert)) && judged.losesReceiver(alert));
  return {
    alerts: [...open.alerts, ...lost.flatMap((alert) => judged.leftBehind(alert) ?? [])],
    unknown: open.unknown ?? unknown,
  };
}

/** Whether the rule stays in the topic of its old handler, so that only its receiver changes. */
async function staysInTopic({ content, oldHandler, newHandler }: Save): Promise<boolean> {
  if (oldHandler === undefined) return false;
  if (newHandler !== undefined) return newHandler.topic === oldHandler.topic;

  const outline = await compileOutline({ id: content.id, script: content.script, vars: content.vars ?? {} });
  return topicsIn(outline).includes(oldHandler.topic);
}

/**
 * Leaves out the alerts that a handler has passed on from the rule's own topics, because their OK takes the same way. A
 * clear would go to the topic that has fed them last, which may be the rule's new one by now.
 */
function withoutForwarded(alerts: readonly RuleAlert[], ownTopics: readonly string[]): readonly RuleAlert[] {
  const isOwn = ({ topic }: RuleAlert): boolean => ownTopics.includes(topic) || taskOfTopic(topic) !== undefined;
  const ownIds = new Set(alerts.filter(isOwn).map(({ id }) => id));
  return alerts.filter((alert) => isOwn(alert) || !ownIds.has(alert.id));
}

async function planTemplate(
  cluster: RuleCluster,
  member: string,
  { content }: Save,
): Promise<Result<MemberWrite, string>> {
  const { id, script } = content;
  const known = await cluster.api(member).send(listTemplates({ fields: ['id'] }));
  if (!known.ok) return err(failureCause(known.error));

  const isKnown = known.value.templates.some((template) => template.id === id);
  const request = isKnown ? updateTemplate(id, { script }) : createTemplate({ id, script });
  return ok(requestWrite(member, request, defineWords(content), 'Saved'));
}

/** Notes the member's present version in `before`. */
async function planTask(
  cluster: RuleCluster,
  member: string,
  intent: Save,
  before: Map<string, TaskDefinition>,
): Promise<Result<MemberWrite, string>> {
  const held = await fetchTask(cluster.api(member), intent.id);
  if (!held.ok) return held;

  const had = held.value?.task ?? null;
  if (had !== null) before.set(member, had);
  const wanted = wantedTask(intent, member, had);

  // A reload would empty the windows, so only a plain save of the same script makes one.
  const mayStay = intent.isRetry === true || intent.oldHandler !== undefined || intent.newHandler !== undefined;
  const isAsWanted = had !== null && held.value?.isInForce === true && isSameDefinition({ ...had, type: '' }, wanted);
  return isAsWanted && mayStay ? ok(nothingToWrite(member, 'Saved')) : planEdit(cluster, member, had, wanted);
}

function wantedTask(
  { content, status, enabledOn = [] }: Save,
  member: string,
  had: TaskDefinition | null,
): TaskDefinition {
  const { id, script, templateId, dbrps, vars } = content;
  return {
    id,
    'template-id': templateId,
    type: '',
    script,
    dbrps: [...dbrps],
    vars: vars ?? {},
    status: enabledOn.includes(member) ? 'enabled' : (had?.status ?? status),
    members: had?.members,
  };
}

/** Runs once every member has the new script, so that none raises the ended alerts again. */
function planClears(
  intent: Save,
  affected: JudgedSave['affected'] | undefined,
  chosen: readonly RuleAlert[],
  moved: Save['cleared'],
): readonly Stage[] {
  const { id, content, staying = [] } = intent;

  const prepare = async (run: RuleRun): Promise<readonly RuleAlert[]> => {
    if (staying.length > 0) {
      run.notes.push({
        text: `The open alerts stay, because the old version still runs on ${fewOf(staying)}.`,
        isBad: false,
      });
      return [];
    }

    // A retry no longer finds these alerts, and must still send the new topic's again.
    if (run.retry.kind === 'save') run.retry = { ...run.retry, cleared: moved };

    await awaitSpread(run.cluster, intent, content.isTemplate === true ? 'template' : 'task');
    if (affected === undefined || !chosen.some(isOfScript)) return chosen;

    const now = await fetchRuleAlerts(run.cluster, affected);
    const keys = new Set(now.alerts.map(firingKey));
    const vanished =
      now.unknown === null ? chosen.filter((alert) => isOfScript(alert) && !keys.has(firingKey(alert))) : [];
    if (vanished.length > 0) {
      const ids = fewOf(vanished.map((alert) => alert.id));
      run.notes.push({
        text: `No OK could be sent for ${ids}. Its handler has gone with the old script, so end it at its receiver.`,
        isBad: true,
      });
    }
    return chosen.filter((alert) => !vanished.includes(alert));
  };
  return clearStages(chosen, { reasonFor: ({ task = id }) => clearReasons.edited(task), prepare });
}

/** The stages that give a rule another receiver. */
class Destination {
  readonly #cluster: RuleCluster;
  readonly #intent: Save;
  readonly #inTopics: readonly MemberHandler[];
  /** The keys of the alerts that the new version leaves behind. It could not end them at a new destination. */
  readonly #leftBehind: ReadonlySet<string>;
  #before = noAlerts;
  #after = noAlerts;

  constructor(cluster: RuleCluster, intent: Save, inTopics: readonly MemberHandler[], { shown }: RuleChoice) {
    this.#cluster = cluster;
    this.#intent = intent;
    this.#inTopics = inTopics;
    this.#leftBehind = new Set(shown);
  }

  /** Reads the open alerts just before and after the stages that save the new handler, to tell which ones it has missed. */
  withReads(saving: readonly Stage[]): readonly Stage[] {
    const { id, newHandler } = this.#intent;
    if (newHandler === undefined) return saving;

    const read = (keep: (open: RuleAlerts) => void): Stage => ({
      left: mayLackAlerts,
      commands: [],
      run: async ({ cluster }) => {
        const { alerts, unknown } = await fetchRuleAlerts(cluster, { tasks: [id], topics: [newHandler.topic] });
        keep({ alerts: alerts.filter((alert) => !this.#leftBehind.has(firingKey(alert))), unknown });
        return [];
      },
    });
    return [read((open) => (this.#before = open)), ...saving, read((open) => (this.#after = open))];
  }

  handOverStages(): readonly Stage[] {
    const { newHandler, oldHandler } = this.#intent;
    if (newHandler === undefined) return [];

    const run: Stage['run'] = async (current) => {
      await handOver(current, this.#before, this.#after, newHandler);

      // A retry must not page the new destination again.
      const stillLeaving = oldHandler?.topic === newHandler.topic ? undefined : oldHandler;
      if (current.retry.kind === 'save')
        current.retry = { ...current.retry, newHandler: undefined, oldHandler: stillLeaving };
      return [];
    };
    return [{ left: mayLackAlerts, commands: [], needs: 'some-task', run }];
  }

  /**
   * The old destination is kept before it is replaced, because an alert may open at any moment. It goes again if it turns
   * out that none is open.
   */
  redirectStages(held: readonly MemberHandler[]): readonly Stage[] {
    const { id, oldHandler, newHandler } = this.#intent;
    if (oldHandler === undefined) return [];

    const formers = this.#inTopics.filter(({ handler }) => isFormerHandler(handler, id));
    // Somebody else may have saved another destination since the page has read it.
    const present = held.find(({ handler }) => !isSameAddress(handler, newHandler))?.handler;
    const kept = this.#keptCopies(present ?? oldHandler, formers);
    // A destination that is chosen again would otherwise get each OK twice.
    const chosenAgain = formers.filter(({ handler }) => isSameAddress(handler, newHandler));
    const replacement =
      newHandler === undefined ? deleteStages(held) : saveStages(onAllMembers(this.#cluster, newHandler)).stages;

    // An address that only gets other options has had the open alerts already, unless it has refused them.
    const staysPut = newHandler !== undefined && held.length > 0 && isSameAddress(present ?? oldHandler, newHandler);

    const targets = { ...this.#intent, staying: [] };
    const stages = [
      ...saveStages(kept).stages,
      ...(staysPut
        ? [...replacement, ...refusedStages(newHandler)]
        : [...this.withReads(replacement), ...this.handOverStages()]),
      ...deleteStages(chosenAgain),
      ...retireStages(kept, { targets, isNeededBy: ({ task }) => task === id, isUnknown: false, isOptional: true }),
    ];
    return stages.map((stage) => ({ ...stage, needs: 'some-task' }));
  }

  #keptCopies(oldHandler: RuleHandler, formers: readonly MemberHandler[]): readonly MemberHandler[] {
    const { id, newHandler } = this.#intent;
    if (isSameAddress(oldHandler, newHandler)) return [];

    const takenIds = this.#inTopics.map(({ handler }) => handler.id);
    const copy = formers.find(({ handler }) => isSameReceiver(handler, oldHandler))?.handler;
    const former = copy ?? asFormerHandler(oldHandler, id, takenIds);
    return onAllMembers(this.#cluster, former).filter(({ member }) => !this.#cluster.isOriginal(member));
  }
}

const mayLackAlerts = 'The new destination may lack the alerts that are open. Alerts offers Send again.';
