/**
 * Carries out the change of one rule as a list of stages. After any request it is safe to stop, so a stage that fails
 * takes nothing back that has worked. The outcome says what is left, and planning the same intent again finishes it.
 */
import type { ApiClient } from '../../../member/api/client.ts';
import { listed } from '../../../member/base/text/few-names.ts';
import type {
  MemberOutcome,
  RuleChoice,
  RuleCommand,
  RuleFailure,
  RuleIntent,
  RuleOutcome,
  RulePlan,
} from '../../contract/rule-change.ts';
import type { Clock } from '../write/undelivered.ts';
import type { OwnVersions } from './own-versions.ts';

/** The members in which a rule is changed. */
export interface RuleCluster {
  /** The members that respond at the moment. */
  readonly answering: () => readonly string[];
  readonly api: (member: string) => ApiClient;
  /** True if the member is known to be an original. */
  readonly isOriginal: (member: string) => boolean;
  readonly clock: Clock;
  /** Where the app keeps the versions of an original's rules. */
  readonly ownVersions?: OwnVersions | undefined;
}

/** A command that a stage may send. Each of `words` has the arguments of one `kapacitor` command. */
export type StageCommand = Omit<RuleCommand, 'line'> & { readonly words: readonly (readonly string[])[] };

export interface Stage {
  /** What is left if the change stops before this stage is over. It has no secret. */
  readonly left: string;
  /** True if it writes the task itself, and each member gets an outcome. */
  readonly writesTask?: boolean;
  readonly commands: readonly StageCommand[];
  /**
   * By default, a stage runs only if nothing has failed. One that needs `some-task` also runs if only some members have
   * taken the task, and one that needs `nothing` cleans up in any case.
   */
  readonly needs?: 'some-task' | 'nothing';
  /** True if *Delete anyway* gets past a failure of this stage. */
  readonly canForce?: boolean;
  /** True if the user may also give up the alerts that a handler has yet to send. */
  readonly canGiveUp?: boolean;
  /** True if it comes first, and changes nothing. If it fails, its `left` says all that there is to say. */
  readonly isGate?: boolean;
  /** Returns what has failed. */
  readonly run: (run: RuleRun) => Promise<readonly RuleFailure[]>;
}

/** What an intent comes to. */
export interface RuleChange extends Partial<Omit<RulePlan, 'fingerprint' | 'commands'>> {
  readonly title: string;
  /** The intent that finishes the change after a failure. */
  readonly retry: RuleIntent;
  readonly stages: (choice: RuleChoice) => readonly Stage[];
  /** The intent that takes the change back on these members. */
  readonly undo?: (members: readonly string[]) => RuleIntent;
}

/** One run of a change, in which the stages note what they have done. */
export interface RuleRun {
  readonly cluster: RuleCluster;
  readonly members: MemberOutcome[];
  readonly notes: RuleOutcome['notes'][number][];
  readonly opened: RuleOutcome['opened'][number][];
  /** The members whose version of the rule could not be checked. They get no task. */
  readonly unverified: readonly RuleFailure[];
  /** Fails if somebody else has changed the rule. A stage that has waited calls it before anything is deleted. */
  readonly verify: () => Promise<readonly RuleFailure[]>;
  /** A stage replaces it once a retry must not repeat that stage. */
  retry: RuleIntent;
}

/** What a check of the rule's versions has found. */
export interface Verification {
  /** What somebody else has changed. */
  readonly unseen: RuleFailure | null;
  readonly unread: readonly RuleFailure[];
}

interface RunHooks {
  /** Gets what would be left, before each stage. */
  readonly onProgress: (left: readonly string[]) => Promise<void>;
  /** `hasWritten` is true once this run has sent the task. */
  readonly verify: (hasWritten: boolean) => Promise<Verification>;
}

export async function runRuleChange(
  change: RuleChange,
  choice: RuleChoice,
  cluster: RuleCluster,
  { onProgress, verify }: RunHooks,
): Promise<RuleOutcome> {
  const { unseen, unread } = await verify(false);
  const run: RuleRun = {
    cluster,
    members: [],
    notes: [],
    opened: [],
    retry: { ...change.retry, givesUpAlerts: undefined },
    unverified: unread,
    async verify() {
      const found = await verify(run.members.length > 0);
      return found.unseen === null ? found.unread : [found.unseen];
    },
  };

  const stages = unseen === null ? change.stages(choice) : [];
  const undone = new Set(stages);
  const left = (): string[] => [...new Set(Array.from(undone, (stage) => stage.left))];

  const failures: RuleFailure[] = unseen === null ? [] : [unseen];
  const failed: Stage[] = [];

  for (const stage of stages) {
    const hasSomeTask = failed.length === 1 && run.members.some(isDone) && !run.members.every(isDone);
    const mayRun = failed.length === 0 || stage.needs === 'nothing' || (stage.needs === 'some-task' && hasSomeTask);
    if (!mayRun) continue;

    await onProgress(left());
    const found = await stage.run(run);
    failures.push(...found);
    if (found.length > 0) failed.push(stage);
    else undone.delete(stage);
  }

  const changed = run.members.filter(isDone).map(({ member }) => member);
  const canRetry = failed.length > 0 && !failures.some(({ isOutdated }) => isOutdated === true);

  return {
    id: change.retry.id,
    title: change.title,
    members: run.members,
    notes: run.notes,
    opened: run.opened,
    failures,
    left: failed[0]?.isGate === true ? [failed[0].left] : left(),
    leftOfTask: [...undone].find(({ writesTask }) => writesTask === true)?.left,
    retry: canRetry ? run.retry : null,
    force: canRetry ? forcedIntent(run.retry, failed[0], failures) : null,
    undo: change.undo !== undefined && changed.length > 0 ? change.undo(changed) : null,
  };
}

const isDone = ({ result }: MemberOutcome): boolean => result === 'done';

/** The intent that gets past the failures of this stage. Null if there is none. */
function forcedIntent(
  retry: RuleIntent,
  stage: Stage | undefined,
  failures: readonly RuleFailure[],
): RuleIntent | null {
  const givesUpAlerts = failures.some(({ isWaiting }) => isWaiting === true);
  const isPossible = givesUpAlerts ? stage?.canGiveUp : stage?.canForce;
  return isPossible === true ? { ...retry, isForced: true, givesUpAlerts } : null;
}

/** Names a few things in a sentence. */
export function fewOf(names: Iterable<string>): string {
  return listed([...new Set(names)], { most: 5 });
}
