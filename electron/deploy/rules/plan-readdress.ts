/**
 * Plans another address for a topic's handler. The new address gets the open alerts. The old one stays as a former
 * handler, which gets only OKs, and which the members delete once it has sent them.
 */
import { firingKey } from '../../../member/api/firing-account.ts';
import { replaceHandler } from '../../../member/api/routes/topics.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { formerSuffix, isFormer, onlyRecoveries } from '../../../member/base/rules/former-handler.ts';
import { levelsOfMatch } from '../../../member/handlers/routes/routes.ts';
import { consequenceFinder, isSameAddress } from '../../../member/health/routes/consequences.ts';
import type { IntentOf, RuleAlert, RuleChoice, RuleFailure, RuleHandler } from '../../contract/rule-change.ts';
import { freeName, isSameReceiver, matchFor } from '../../contract/rule-handler.ts';
import { maySend, movedHandlerFinder } from '../routes/moved-handlers.ts';
import { fetchLastChanges } from '../server/last-changes.ts';
import { failureCause } from '../server/read-failure.ts';
import { orderedRequests } from '../write/requests.ts';
import { fetchRuleAlerts, handOver, type RuleAlerts } from './alert-stages.ts';
import { deleteStages, fetchHandlers, saveStages } from './handler-stages.ts';
import { fewOf, type RuleChange, type RuleCluster, type RuleRun, type Stage } from './rule-run.ts';

type Readdress = IntentOf<'readdress'>;

export async function planReaddress(cluster: RuleCluster, intent: Readdress): Promise<Result<RuleChange, RuleFailure>> {
  const { oldHandler, newHandler, members } = intent;
  const [member = ''] = members;
  const inTopic = await fetchHandlers(cluster, [oldHandler.topic], members);
  if (!inTopic.ok) return inTopic;

  const open = await fetchSent(cluster, intent);
  const formers = inTopic.value.filter(({ handler }) => isFormer(handler));
  const takenIds = inTopic.value.map(({ handler }) => handler.id);

  const stages = (choice: RuleChoice): readonly Stage[] => {
    const former = choice.alerts === 'end' ? asFormer(oldHandler, open.alerts, takenIds) : null;
    const isKept = formers.some(({ handler }) => isSameReceiver(handler, former) && handler.match === former?.match);
    const kept = saveStages(former === null || isKept ? [] : [{ member, handler: former }]);

    // An address that is chosen again would otherwise get each OK twice.
    const isOwnFormer = ({ id }: RuleHandler): boolean => id.startsWith(oldHandler.id + formerSuffix);
    const chosenAgain = formers.filter(({ handler }) => isOwnFormer(handler) && isSameAddress(handler, newHandler));
    return [
      ...kept.stages.map((stage) => ({
        ...stage,
        commands: stage.commands.map((one) => ({ ...one, when: 'end' as const })),
      })),
      replaceStage(intent, open, kept.takeBack),
      ...deleteStages(chosenAgain),
    ];
  };
  return ok({ title: `Saving the handler ${intent.id}`, retry: intent, stages, ...open });
}

/** The open alerts that the old address has got. */
async function fetchSent(cluster: RuleCluster, { oldHandler, newHandler, members }: Readdress): Promise<RuleAlerts> {
  const open = await fetchRuleAlerts(cluster, { tasks: 'all', topics: [oldHandler.topic] }, members);
  const movedHandlerOf = movedHandlerFinder([{ had: oldHandler, wanted: newHandler }]);
  const consequenceFor = consequenceFinder({ gone: [], running: [], movedHandlerOf });

  const alerts: RuleAlert[] = [];
  let { unknown } = open;
  for (const alert of open.alerts.filter((one) => consequenceFor(one) !== null)) {
    // A match may read tags, fields and durations, so only the history knows. An original has none.
    const [member = ''] = alert.members;
    const mayDiffer = oldHandler.match !== '' && alert.canClear;
    const changes = mayDiffer
      ? await fetchLastChanges(cluster.api(member), { topic: alert.topic, id: alert.id })
      : null;
    if (changes?.ok === false) unknown ??= { member, message: failureCause(changes.error) };

    const results = changes?.ok === true ? changes.value.flatMap(({ handlers }) => handlers) : [];
    if (
      changes?.ok !== true ||
      results.some(({ handler, outcome }) => handler === oldHandler.id && outcome !== 'not-matched')
    )
      alerts.push(alert);
  }
  return { alerts, unknown };
}

/** The old handler, for only the OKs that it would have sent. Null if it sends none. */
function asFormer(handler: RuleHandler, alerts: readonly RuleAlert[], takenIds: readonly string[]): RuleHandler | null {
  const isUntilOk = handler.options?.['until-ok'] === true;
  if (!isUntilOk && !levelsOfMatch(handler.match, undefined).includes('OK')) return null;

  // With `until-ok`, a handler gets OKs that its match doesn't select.
  const tasks = new Set(alerts.map(({ task = '' }) => task));
  const ofTasks = tasks.has('') || tasks.size === 0 ? 'TRUE' : Array.from(tasks, matchFor).join(' OR ');
  const selected = isUntilOk && handler.match !== '' ? ofTasks : handler.match || 'TRUE';
  const match = (/\bOR\b/.test(selected) ? `(${selected})` : selected) + onlyRecoveries;
  return { ...handler, id: freeName(handler.id + formerSuffix, takenIds), match };
}

/** Replaces the handler, and gives the new address the alerts that are open. */
function replaceStage(intent: Readdress, known: RuleAlerts, takeBack: (run: RuleRun) => Promise<void>): Stage {
  const { oldHandler, newHandler, members } = intent;
  const [member = ''] = members;
  const { topic, id, kind, match, options } = newHandler;
  const words = orderedRequests([{ member, had: null, wanted: newHandler }]).flatMap(({ commands }) => commands);
  const commands = id === oldHandler.id ? words : [...words, ['delete', 'topic-handlers', topic, oldHandler.id]];

  const run: Stage['run'] = async (current) => {
    const { cluster, notes } = current;
    const before = await fetchSent(cluster, intent);
    const request = replaceHandler(topic, oldHandler.id, { id, kind, match, options });
    const answer = await cluster.api(member).send(request, { commands });
    if (!answer.ok) {
      // Without a status, the member may have taken the change, and the old address then needs its former handler.
      if (answer.error.status !== null) await takeBack(current);
      return [{ member, message: answer.error.message }];
    }
    current.members.push({ member, result: 'done', text: 'Saved', ms: 0 });

    const wanted = { ...before, alerts: before.alerts.filter((alert) => maySend(newHandler, alert)) };
    await handOver(current, wanted, wanted, newHandler);

    const knownKeys = new Set(known.alerts.map(firingKey));
    const opened = before.alerts.filter((alert) => !knownKeys.has(firingKey(alert))).map((alert) => alert.id);
    if (opened.length > 0)
      notes.push({
        text: `${fewOf(opened)} opened during the change, and may stay open at the old address.`,
        isBad: true,
      });
    return [];
  };
  return {
    left: `The handler ${oldHandler.id} might not have been saved.`,
    commands: [{ member, words: commands }],
    run,
  };
}
