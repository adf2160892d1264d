/** The one engine behind the app's changes of a rule. It keeps each plan until the user has answered its questions. */
import { randomUUID } from 'node:crypto';
import { firingKey } from '../../../member/api/firing-account.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import {
  notRecorded,
  plainIntent,
  type RuleChoice,
  type RuleFailure,
  type RuleIntent,
  type RuleOutcome,
  type RulePlan,
  type UnfinishedChange,
} from '../../contract/rule-change.ts';
import { planDelete, planRestore, planTemplateDeletion } from './plan-delete.ts';
import { planReaddress } from './plan-readdress.ts';
import { planRename } from './plan-rename.ts';
import { planSave } from './plan-save.ts';
import { planDisable, planEnable, planReload } from './plan-switch.ts';
import { runRuleChange, type RuleChange, type RuleCluster, type StageCommand, type Verification } from './rule-run.ts';
import { fetchVersions, findUnseen, withVersions } from './seen-versions.ts';

/** Keeps what is left of each running change, in case the app quits. A write that fails rejects. */
export interface UnfinishedRecord {
  readonly list: () => readonly UnfinishedChange[];
  readonly note: (change: UnfinishedChange) => Promise<void>;
  readonly forget: (id: string) => Promise<void>;
}

interface PlannedChange extends RuleChange {
  readonly verify: (cluster: RuleCluster, hasWritten: boolean) => Promise<Verification>;
}

/** A plan whose question was cancelled is never run. */
const mostKeptPlans = 20;

export class RuleChanges {
  readonly #record: UnfinishedRecord;
  readonly #plans = new Map<string, PlannedChange>();
  readonly #running = new Set<Promise<unknown>>();

  constructor(record: UnfinishedRecord) {
    this.#record = record;
  }

  /** Sends only GET requests. `lineOf` makes the command line that the user is shown. */
  async plan(
    cluster: RuleCluster,
    intent: RuleIntent,
    lineOf: (member: string, words: StageCommand['words']) => string,
  ): Promise<Result<RulePlan, RuleFailure>> {
    const planned = await planOnSeenVersions(cluster, intent);
    if (!planned.ok) return planned;

    const fingerprint = randomUUID();
    this.#plans.set(fingerprint, planned.value);
    const [oldest = ''] = this.#plans.keys();
    if (this.#plans.size > mostKeptPlans) this.#plans.delete(oldest);

    const { alerts = [], unknown = null, unread = [], leaving = [], cutOff = [] } = planned.value;
    const stages = planned.value.stages({ shown: alerts.map(firingKey), alerts: 'end' });
    const commands = stages
      .flatMap((stage) => stage.commands)
      .map(({ words, ...command }) => ({ ...command, line: lineOf(command.member, words) }));
    return ok({ fingerprint, commands, alerts, unknown, unread, leaving, cutOff });
  }

  /** Null if there is no such plan, or if it has been run already. */
  async run(cluster: RuleCluster, fingerprint: string, choice: RuleChoice): Promise<RuleOutcome | null> {
    const change = this.#plans.get(fingerprint);
    if (change === undefined) return null;
    this.#plans.delete(fingerprint);

    const running = this.#runRecorded(cluster, change, choice);
    this.#running.add(running);
    return running.finally(() => this.#running.delete(running));
  }

  async unfinished(): Promise<readonly UnfinishedChange[]> {
    await Promise.allSettled(this.#running);
    return this.#record.list();
  }

  /** What is left stays on record until the page has shown it, because the page may be gone by now. */
  async #runRecorded(cluster: RuleCluster, change: PlannedChange, choice: RuleChoice): Promise<RuleOutcome> {
    const { title, retry } = change;
    // *Finish* asks again before it gives anything up.
    const storable = plainIntent.safeParse({ ...retry, isForced: undefined, givesUpAlerts: undefined }).data ?? null;

    const troubles = new Set<string>();
    const onTrouble = (error: unknown): void => void troubles.add(errorText(error));
    const note = (left: readonly string[]) =>
      this.#record.note({ id: retry.id, title, left, retry: storable }).catch(onTrouble);

    const verify = (hasWritten: boolean) => change.verify(cluster, hasWritten);
    const outcome = await runRuleChange(change, choice, cluster, { onProgress: note, verify });
    await (outcome.left.length === 0 ? this.#record.forget(retry.id).catch(onTrouble) : note(outcome.left));

    const [trouble] = troubles;
    return trouble === undefined ? outcome : withUnrecorded(outcome, trouble);
  }
}

/** Adds the note that a record of the change could not be written, unless the outcome has one. */
export function withUnrecorded(outcome: RuleOutcome, cause: string): RuleOutcome {
  if (outcome.notes.some(({ code }) => code === 'not-recorded')) return outcome;
  return {
    ...outcome,
    notes: [...outcome.notes, { text: `${notRecorded} ${cause}`, isBad: true, code: 'not-recorded' }],
  };
}

/** Plans a change that, with its retries and its undo, acts only on the versions that the members have now. */
async function planOnSeenVersions(
  cluster: RuleCluster,
  intent: RuleIntent,
): Promise<Result<PlannedChange, RuleFailure>> {
  const planned = await planRuleChange(cluster, intent);
  if (!planned.ok) return planned;

  // The plan may have found more topics than the intent names.
  const { retry, undo } = planned.value;
  const present = await fetchVersions(cluster, retry);
  const isRetry = intent.isRetry === true;
  const unseen = intent.seen === undefined ? null : findUnseen(present, intent.seen, isRetry);
  if (unseen !== null) return err(unseen);

  // Whoever switches a rule on or off means the version that it has by then.
  const takesAnyVersion = intent.seen === undefined && (intent.kind === 'enable' || intent.kind === 'disable');
  const seen = withVersions(intent, present);

  return ok({
    ...planned.value,
    retry: { ...retry, seen },
    ...(undo !== undefined && { undo: (members) => ({ seen, ...undo(members) }) }),
    async verify(running, hasWritten) {
      if (takesAnyVersion) return { unseen: null, unread: [] };

      const current = await fetchVersions(running, retry);
      return { unseen: findUnseen(current, seen, isRetry || hasWritten), unread: current.unread };
    },
  });
}

function planRuleChange(cluster: RuleCluster, intent: RuleIntent): Promise<Result<RuleChange, RuleFailure>> {
  switch (intent.kind) {
    case 'save':
      return planSave(cluster, intent);
    case 'rename':
      return planRename(cluster, intent);
    case 'delete':
      return planDelete(cluster, intent);
    case 'restore':
      return planRestore(cluster, intent);
    case 'delete-template':
      return planTemplateDeletion(cluster, intent);
    case 'readdress':
      return planReaddress(cluster, intent);
    case 'enable':
      return planEnable(intent);
    case 'disable':
      return planDisable(cluster, intent);
    case 'reload':
      return planReload(cluster, intent);
  }
}
