/** The cluster in which a rule is changed. A rule is its task, its handler `rule-NAME` and its open alerts. */
import type { HostError } from '../../../../electron/contract/requests.ts';
import type { LabMember } from '../../../../electron/contract/state.ts';
import type { Result } from '../../../../member/base/result.ts';
import { confirmation } from '../../../shared/api/confirm-change.ts';
import { isCancelled, memberApi, type MemberApi } from '../../../shared/api/member-api.ts';
import { plainFailure } from '../../../shared/api/plain-failure.ts';
import type { ListedTask } from '../../../shared/api/tasks.ts';
import { presentHost, useLab } from '../../../shared/app/lab-context.tsx';
import { session, useSession } from '../../../shared/app/session.ts';
import { taskChanges, type TaskChanges } from '../../../shared/tasks/task-changes.ts';
import { useTaskSharing, type TaskSharing } from '../../../shared/tasks/task-sharing.ts';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { inWords } from '../../../state/selectors/words.ts';
import type { Row } from '../task-rows.ts';
import { withRetry, type RetryQuestion, type StepOutcome } from './questions.tsx';
import { useEndPlaying, type EndPlaying } from './use-end-playing.ts';

export interface RuleCluster {
  /** The name of its tab. */
  readonly name: string;
  readonly api: MemberApi;
  readonly tasks: TaskChanges;
  readonly sharing: TaskSharing;
  readonly endPlaying: EndPlaying;
  /** The members that respond at the moment. */
  readonly answering: () => readonly string[];
  readonly address: (member: string) => LabMember | undefined;
  /**
   * Lets the user confirm all steps of a change at once, where that is needed. Each step is given as the words of its
   * `kapacitor` command. The returned cluster doesn't ask again. Null if the user cancels.
   */
  readonly confirm: (
    members: readonly string[],
    steps: readonly (readonly string[])[],
    isDestructive?: boolean,
  ) => Promise<RuleCluster | null>;
}

export function useRuleCluster(): RuleCluster {
  const { bridge, feed } = useLab();
  const name = useSession((state) => state.cluster);
  const sharing = useTaskSharing();
  const endPlaying = useEndPlaying();

  const host = () => presentHost(feed.live.getState());
  const address = (member: string) => host().members.find((one) => one.name === member);

  const withApi = (api: MemberApi): RuleCluster => ({
    name,
    api,
    sharing,
    endPlaying,
    address,
    tasks: taskChanges(api, feed),
    answering: () => host().members.flatMap((member) => (member.process === 'running' ? member.name : [])),
    async confirm(members, steps, isDestructive = false) {
      const changes = steps.flatMap((words) =>
        members.map((member) => ({ member, command: kapacitorCommand(address(member), ...words) })),
      );
      const answer = await confirmation(host(), changes, isDestructive && !session.getState().prefersUndo);
      return answer && withApi(memberApi(bridge, host, () => Promise.resolve(answer)));
    },
  });
  return withApi(memberApi(bridge, host));
}

/** The members that a change to a task is sent to. */
export interface Targets {
  readonly members: readonly string[];
  /** Where the change is in force afterwards. Null unless it is shared. */
  readonly sharedOn: string | null;
}

/** Any change shares the version of the member that takes it, so that must be the version on screen. */
export function findTargets(
  { sharing }: RuleCluster,
  row: Row<unknown>,
  members: readonly string[],
  isTemplate = false,
): Targets {
  const definition = { id: row.id, isTemplate };
  if (!sharing.isSavedOnce(definition)) return { members, sharedOn: null };

  const usual = members.filter((name) => sharing.isShared(definition) || !row.differing.includes(name));
  const writers = sharing.writersOf(definition, usual.length > 0 ? usual : members);
  return { members: writers, sharedOn: sharing.placeOf(writers[0] ?? '') };
}

export function targetsText({ members, sharedOn }: Targets): string {
  if (sharedOn !== null) return sharedOn;
  return members.length === 1 ? (members[0] ?? '') : `${inWords(members.length)} members`;
}

export const memberFailure = (member: string, { message }: HostError): string => `${member}: ${plainFailure(message)}.`;

/** Makes a change on each member. A retry asks only those that have failed. `done` has those that have taken it. */
export async function onEachMember(
  cluster: RuleCluster,
  members: readonly string[],
  question: RetryQuestion,
  change: (member: string) => Promise<Result<unknown, HostError>>,
): Promise<{ readonly outcome: StepOutcome; readonly done: readonly string[] }> {
  const left = new Set(members);

  const attempt = async (member: string): Promise<readonly string[]> => {
    const answer = await change(member);
    if (answer.ok) left.delete(member);
    return answer.ok || isCancelled(answer) ? [] : [memberFailure(member, answer.error)];
  };
  const outcome = await withRetry(cluster.name, question, async () =>
    (await Promise.all([...left].map(attempt))).flat(),
  );

  const wasCancelled = outcome === 'done' && left.size > 0;
  return { outcome: wasCancelled ? 'stopped' : outcome, done: members.filter((member) => !left.has(member)) };
}

export function switchTask(cluster: RuleCluster, members: readonly string[], id: string, status: ListedTask['status']) {
  const question =
    status === 'enabled'
      ? { title: `Could not enable ${id}`, state: 'It raises no alerts there.' }
      : { title: `Could not disable ${id}`, state: 'It may still raise alerts there.' };
  return onEachMember(cluster, members, question, (member) => cluster.tasks.setStatus(member, id, status));
}
