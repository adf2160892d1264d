/** The cluster in which a rule is changed. A rule is its task, its handler `rule-NAME` and its open alerts. */
import type { RuleTargets } from '../../../../electron/contract/rule-change.ts';
import { alertTopicsOf } from '../../../../member/health/routes/consequences.ts';
import { useAnswering } from '../../../shared/api/use-live.ts';
import { useMemberNames } from '../../../shared/app/lab-context.tsx';
import { useSession } from '../../../shared/app/session.ts';
import { useRuleChanges, type RuleChanges } from '../../../shared/tasks/task-changes.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { useTaskSharing, type TaskSharing } from '../../../shared/tasks/task-sharing.ts';
import { inWords, listed } from '../../../state/selectors/words.ts';
import type { Row, TaskRow } from '../task-rows.ts';
import { useStopSimulatedData, type StopSimulatedData } from './use-stop-simulated-data.ts';

export interface RuleCluster {
  /** The name of its tab. */
  readonly name: string;
  readonly changes: RuleChanges;
  readonly sharing: TaskSharing;
  /** The members that don't respond. It is unknown which tasks they have. */
  readonly silent: readonly string[];
  /** Stops a lab's simulated data for a rule that is gone. */
  readonly stopSimulatedData: StopSimulatedData;
}

export function useRuleCluster(): RuleCluster {
  const name = useSession((state) => state.cluster);
  const changes = useRuleChanges();
  const sharing = useTaskSharing();
  const stopSimulatedData = useStopSimulatedData();

  const answering = useAnswering();
  const silent = useMemberNames().filter((member) => !answering.includes(member));
  return { name, changes, sharing, silent, stopSimulatedData };
}

/** The members to send a change to. Without sharing, that is all of `members`. With it, one is enough. */
export function findTargets(
  { sharing }: RuleCluster,
  row: Row<unknown>,
  members: readonly string[],
  { isTemplate = false } = {},
): RuleTargets {
  const { id } = row;
  const definition = { id, isTemplate };
  if (!sharing.isSavedOnce(definition)) return { id, members, isShared: false };

  // A task that is not shared yet takes on the version of the member that gets the change. That should be the version
  // on screen, so members with another one are passed over.
  const isAlreadyShared = sharing.isShared(definition);
  const suitable = members.filter((name) => isAlreadyShared || !row.differing.includes(name));
  const candidates = suitable.length > 0 ? suitable : members;

  return { id, members: sharing.writersOf(definition, candidates), isShared: true };
}

/** Where a change is in force that these members have taken. */
export function placeText({ sharing }: RuleCluster, { isShared }: RuleTargets, members: readonly string[]): string {
  const [first = ''] = members;
  if (isShared) return sharing.placeOf(first);
  return members.length === 1 ? first : `${inWords(members.length)} members`;
}

/** Warns that a task which is deleted or renamed may live on. Empty if the change reaches every member. */
export function missedMembersText({ silent }: RuleCluster, { id, members, isShared }: RuleTargets): string {
  const missed = isShared ? [] : silent.filter((member) => !members.includes(member));
  if (missed.length === 0) return '';

  return `The change doesn’t reach ${listed(missed)}. If ${id} is there too, it may page again once the member is back.`;
}

/** The topics in which these tasks have their alerts, including those of their scripts' own handlers. */
export function alertTopics(tasks: readonly TaskRow['model'][]): readonly string[] {
  const topics = tasks.flatMap((task) => alertTopicsOf({ id: task.id, outline: factsOf(task).outline }));
  return [...new Set(topics)];
}
