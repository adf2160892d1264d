/**
 * Saves a task on several members at once. If all accept it, a toast says so. Otherwise the user sees each member's
 * answer, and may try again on those that have failed. A shared task is written once, to one member.
 */
import { Check, CircleX } from 'lucide-react';
import {
  type IntentOf,
  type MemberOutcome,
  type RuleFailure,
  type RuleIntent,
  type RuleOutcome,
  type TaskContent,
} from '../../../../electron/contract/rule-change.ts';
import type { MemberApi } from '../../../shared/api/member-api.ts';
import { plainFailure } from '../../../shared/api/plain-failure.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { failureSentence } from '../../../shared/tasks/task-changes.ts';
import { inWords } from '../../../state/selectors/words.ts';
import { showNote } from '../../../ui/toasts.tsx';
import { askAboutRest, changeRule, type Dialogue } from '../../../shared/change-rule/change-rule.ts';
import type { RuleCluster } from '../change-rule/rule-cluster.ts';
import { askForMembers } from './members-dialog.tsx';
import type { MemberOutcomes } from './members-words.ts';
import { askToOverwrite, fetchOtherScripts } from './overwrite-dialog.tsx';

/** All that one save needs, whichever members it goes to. */
export interface SaveOrder {
  readonly content: TaskContent;
  /** The initial status of a new task. An existing task keeps its current status. */
  readonly status: ListedTask['status'];
  /** The script that the edit began with. If a member has another one, the user sees that before it is overwritten. */
  readonly base: string | undefined;
  /** What changes beside the task. */
  readonly rule: Pick<IntentOf<'save'>, 'replaced' | 'oldHandler' | 'newHandler'>;
  /** The members that have the task now. While one of them keeps the old version, its alerts and its handler stay. */
  readonly holders: readonly string[];
  readonly dialogue: Pick<Dialogue, 'ask' | 'prepare'>;
  /** Called after each attempt in which a member has taken the task. */
  readonly onDefined: () => void;
  /** Called once all the chosen members have the task, even if that takes several attempts. */
  readonly onSaved: () => void;
  /** Runs after that, once the user has dealt with what is left. */
  readonly next: (() => Promise<void>) | undefined;
}

/** Saves, unless somebody else has changed the rule and the user keeps that version. */
export async function saveOnMembers(
  cluster: RuleCluster,
  api: MemberApi,
  order: SaveOrder,
  members: readonly string[],
): Promise<void> {
  const { content } = order;
  const isNewTask = order.base === undefined;
  const base = order.base ?? '';

  // A member that has one of these scripts is no conflict.
  const seenScripts = [base, content.script];

  /** Shows what others have changed, until nothing new turns up. Returns false if the user keeps their version. */
  const settleConflicts = async (refusal?: string): Promise<boolean> => {
    if (isNewTask && refusal === undefined) return true;

    const others = await fetchOtherScripts(api, content, members, seenScripts);
    if (others.size === 0 && refusal === undefined) return true;

    const overwrites = await askToOverwrite(cluster.name, { id: content.id, base, others, remark: refusal });
    if (!overwrites) return false;

    // Somebody may have saved again while the user was being asked.
    seenScripts.push(...others.keys());
    return settleConflicts();
  };

  // The host refuses a save if the rule has changed since it was read. The user is then asked again.
  let maySave = await settleConflicts();
  while (maySave) {
    const outdated = await new TaskSave(cluster, order).run(members);
    if (outdated === null) return;

    maySave = await settleConflicts(failureSentence(outdated));
  }
}

/** One save with its retries. It remembers what each member has answered. */
class TaskSave {
  readonly #cluster: RuleCluster;
  readonly #order: SaveOrder;
  readonly #isShared: boolean;
  readonly #outcomes = new Map<string, MemberOutcome>();
  #isSaved = false;
  #outdated: RuleFailure | null = null;

  constructor(cluster: RuleCluster, order: SaveOrder) {
    this.#cluster = cluster;
    this.#order = order;
    this.#isShared = cluster.sharing.isSavedOnce(order.content);
  }

  /** Returns what somebody else has changed meanwhile, if that has stopped the save. */
  async run(members: readonly string[]): Promise<RuleFailure | null> {
    const { content, status, rule, dialogue, next } = this.#order;
    const writers = this.#isShared ? this.#cluster.sharing.writersOf(content, members) : members;
    const intent = { kind: 'save', id: content.id, content, status, ...rule, ...this.#targets(writers) } as const;

    await changeRule(this.#cluster, intent, {
      ...dialogue,
      saves: { oldHandler: rule.oldHandler, newHandler: rule.newHandler, content },
      onOutcome: (outcome, remark) => this.#record(outcome, remark),
      askAboutRest: (outcome) => this.#askAboutFailures(outcome),
      onOutdated: (failure) => (this.#outdated = failure),
    });

    if (this.#isSaved && this.#outdated === null) await next?.();
    return this.#outdated;
  }

  /** `staying` are the members that keep the old version after an attempt on these. */
  #targets(members: readonly string[]) {
    const keepsOld = (member: string) => !members.includes(member) && this.#outcomes.get(member)?.result !== 'done';
    const staying = this.#isShared ? [] : this.#order.holders.filter(keepsOld);
    return { members, staying, isShared: this.#isShared };
  }

  #failures(): readonly MemberOutcome[] {
    return [...this.#outcomes.values()].filter(({ result }) => result !== 'done');
  }

  /** Notes each member's answer. The first time that none has failed, it announces the save. */
  #record({ members }: RuleOutcome, remark: string | undefined): void {
    for (const outcome of members) this.#outcomes.set(outcome.member, outcome);
    if (members.some(({ result }) => result === 'done')) this.#order.onDefined();

    const haveAllSaved = members.length > 0 && this.#failures().length === 0;
    if (this.#isSaved || !haveAllSaved) return;

    this.#isSaved = true;
    showSaved(this.#order.content.id, this.#savedPlace(), this.#outcomes, remark);
    this.#order.onSaved();
  }

  /** Where the task is saved now, in words. */
  #savedPlace(): string {
    const [writer = ''] = this.#outcomes.keys();
    if (this.#isShared) return this.#cluster.sharing.placeOf(writer);
    return this.#outcomes.size === 1 ? writer : `${inWords(this.#outcomes.size)} members`;
  }

  /** Returns the next attempt. Null if there is none. */
  async #askAboutFailures(outcome: RuleOutcome): Promise<RuleIntent | null> {
    const { content } = this.#order;
    const failures = this.#failures();
    const [first] = failures;

    const hasTaskFailed = outcome.members.length > 0 && first !== undefined;
    if (!hasTaskFailed || outcome.retry === null) return askAboutRest(this.#cluster, outcome);

    if (this.#isShared && first.result === 'refused') {
      const title = `${first.member} did not save ${content.id}.`;
      showNote({ title, original: plainFailure(first.text), icon: CircleX, tone: 'bad', durationMs: 20_000 });
      return null;
    }
    if (this.#isShared) return askAboutRest(this.#cluster, outcome);

    const ticked = failures.map(({ member }) => member);

    // The dialog's rows say enough about the task itself.
    const left = outcome.left.filter((text) => text !== outcome.leftOfTask);
    const members = await askForMembers(this.#cluster, { content, ticked, outcomes: this.#outcomes, left });
    return members && { ...outcome.retry, ...this.#targets(members) };
  }
}

function showSaved(id: string, place: string, outcomes: MemberOutcomes, text: string | undefined): void {
  const isEnabled = [...outcomes.values()].every((outcome) => outcome.isNewlyStarted === true);

  showNote({
    title: `${id} is saved${isEnabled ? ' and enabled' : ''} on ${place}.`,
    text,
    icon: Check,
    durationMs: text === undefined ? 4_000 : 10_000,
  });
}
