/**
 * Carries out the change of one rule as a list of stages. After any request it is safe to stop, so a stage that fails
 * takes nothing back that has worked. The outcome says what is left, and planning the same intent again finishes it.
 */
import type { ApiClient } from '../../../member/api/client.ts';
import type {
  RuleChoice,
  RuleCommand,
  RuleFailure,
  RuleIntent,
  RuleOutcome,
  RulePlan,
} from '../../contract/rule-change.ts';
import type { Clock } from '../write/undelivered.ts';

/** The members in which a rule is changed. */
export interface RuleCluster {
  /** The members that respond at the moment. */
  readonly answering: () => readonly string[];
  readonly api: (member: string) => ApiClient;
  /** True if the member is known to be an original. */
  readonly isOriginal: (member: string) => boolean;
  readonly clock: Clock;
}

/** A command that a stage may send. Each of `words` has the arguments of one `kapacitor` command. */
export type StageCommand = Omit<RuleCommand, 'line'> & { readonly words: readonly (readonly string[])[] };

export interface Stage {
  /** What is left if the change stops before this stage is over. It has no secret. */
  readonly left: string;
  readonly commands: readonly StageCommand[];
  /**
   * By default, a stage runs only if nothing has failed. One that needs `some-task` also runs if only some members have
   * taken the task, and one that needs `nothing` cleans up in any case.
   */
  readonly needs?: 'some-task' | 'nothing';
  /** True if *Delete anyway* gets past a failure of this stage. */
  readonly canForce?: boolean;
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
  readonly members: RuleOutcome['members'][number][];
  readonly notes: RuleOutcome['notes'][number][];
  readonly opened: RuleOutcome['opened'][number][];
  /** A stage replaces it once a retry must not repeat that stage. */
  retry: RuleIntent;
}

/** `onProgress` gets what would be left, before each stage. */
export async function runRuleChange(
  change: RuleChange,
  choice: RuleChoice,
  cluster: RuleCluster,
  onProgress: (left: readonly string[]) => Promise<void>,
): Promise<RuleOutcome> {
  const run: RuleRun = { cluster, members: [], notes: [], opened: [], retry: change.retry };
  const stages = change.stages(choice);
  const undone = new Set(stages);
  const left = (): string[] => [...new Set(Array.from(undone, (stage) => stage.left))];

  const failures: RuleFailure[] = [];
  const failed: Stage[] = [];

  for (const stage of stages) {
    const hasSomeTask =
      failed.length === 1 && run.members.some(({ isOk }) => isOk) && run.members.some(({ isOk }) => !isOk);
    const mayRun = failed.length === 0 || stage.needs === 'nothing' || (stage.needs === 'some-task' && hasSomeTask);
    if (!mayRun) continue;

    await onProgress(left());
    const found = await stage.run(run);
    failures.push(...found);
    if (found.length > 0) failed.push(stage);
    else undone.delete(stage);
  }

  const changed = run.members.filter(({ isOk }) => isOk).map(({ member }) => member);
  const retry = failed.length === 0 ? null : run.retry;

  return {
    id: change.retry.id,
    title: change.title,
    members: run.members,
    notes: run.notes,
    opened: run.opened,
    failures,
    left: left(),
    retry,
    force: retry !== null && failed[0]?.canForce === true ? { ...retry, isForced: true } : null,
    undo: change.undo !== undefined && changed.length > 0 ? change.undo(changed) : null,
  };
}

/** Names a few things in a sentence. */
export function fewOf(names: Iterable<string>): string {
  const distinct = [...new Set(names)];
  const more = distinct.length - 5;
  if (more > 0) return `${distinct.slice(0, 5).join(', ')} and ${more} more`;

  const last = distinct.pop() ?? '';
  return distinct.length === 0 ? last : `${distinct.join(', ')} and ${last}`;
}
