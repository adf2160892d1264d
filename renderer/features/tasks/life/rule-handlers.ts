/** Reads and writes a rule's handlers. A cluster's members share them. Originals, and members that have not joined, don't. */
import type { HostError } from '../../../../electron/contract/requests.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { deleteHandler, saveHandler } from '../../../../member/api/routes/topics.ts';
import { ok, type Result } from '../../../../member/base/result.ts';
import type { ApiChange, MemberApi } from '../../../shared/api/member-api.ts';
import { readHandlers } from '../../../shared/api/topics.ts';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { isSameReceiver } from '../form/destination.ts';
import { withRetry, type RetryQuestion } from './questions.tsx';
import { memberFailure, onEachMember, type RuleCluster } from './rule-cluster.ts';

/** A handler, and a member that has it or should get it. */
export type MemberHandler = HandlerSpec & { readonly member: string };

/** All handlers of these topics. Null if they can't be read, and the user has given up. */
export async function fetchHandlers(
  cluster: RuleCluster,
  topics: readonly string[],
): Promise<readonly MemberHandler[] | null> {
  const handlers: MemberHandler[] = [];
  const question = { title: 'Could not read the rule’s handlers', state: 'The rule has not been changed.' };

  const { outcome } = await onEachMember(cluster, cluster.answering(), question, async (member) => {
    for (const topic of new Set(topics)) {
      const read = await readHandlers(cluster.api, member, topic);
      if (!read.ok) return read;
      handlers.push(...read.value.map((handler) => ({ ...handler, member })));
    }
    return ok(null);
  });
  return outcome === 'done' ? handlers : null;
}

export function onAllMembers(cluster: RuleCluster, handler: HandlerSpec): readonly MemberHandler[] {
  return cluster.answering().map((member) => ({ ...handler, member }));
}

export const saveHandlerWords = ({ id }: HandlerSpec): readonly string[] => ['define-topic-handler', `${id}.yaml`];
export const deleteHandlerWords = ({ topic, id }: HandlerSpec): readonly string[] => [
  'delete',
  'topic-handlers',
  topic,
  id,
];

/** Returns false if the user has given up. */
export function saveHandlers(cluster: RuleCluster, handlers: readonly MemberHandler[]): Promise<boolean> {
  const question = { title: 'Could not save the rule’s handler', state: 'The task has not been saved yet.' };

  return changeHandlers(cluster, handlers, question, (handler, had) => {
    const { member, topic, id, kind, options, match } = handler;
    if (isSameReceiver(handler, had) && match === had?.match) return null;

    const command = kapacitorCommand(cluster.address(member), ...saveHandlerWords(handler));
    return { ...saveHandler(topic, had?.id, { id, kind, options, match }), command };
  });
}

/** Returns false if the user has given up. */
export function deleteHandlers(cluster: RuleCluster, handlers: readonly MemberHandler[]): Promise<boolean> {
  const question = {
    title: 'Could not delete the rule’s handler',
    state: 'You can also delete it in Topics and handlers.',
  };

  return changeHandlers(cluster, handlers, question, (handler, had) => {
    const command = kapacitorCommand(cluster.address(handler.member), ...deleteHandlerWords(handler));
    return had === undefined ? null : { ...deleteHandler(handler.topic, handler.id), command };
  });
}

/** The change that a member still needs, given the handler that it has. Null if it needs none. */
type PlanChange = (handler: MemberHandler, had: HandlerSpec | undefined) => ApiChange | null;

/** The members take turns, so that in a cluster the later ones find nothing to do. */
async function changeHandlers(
  { name, api }: RuleCluster,
  handlers: readonly MemberHandler[],
  question: RetryQuestion,
  plan: PlanChange,
): Promise<boolean> {
  const outcome = await withRetry(name, question, async () => {
    for (const handler of handlers) {
      const changed = await changeHandler(api, handler, plan);
      if (!changed.ok) return [memberFailure(handler.member, changed.error)];
    }
    return [];
  });
  return outcome === 'done';
}

async function changeHandler(
  api: MemberApi,
  handler: MemberHandler,
  plan: PlanChange,
): Promise<Result<unknown, HostError>> {
  const change = await fetchChange(api, handler, plan);
  if (!change.ok || change.value === null) return change;

  const answer = await api.change(handler.member, change.value);
  if (answer.ok) return answer;

  // A busy member may have heard of the same change from another one since it was read, and refuses the second.
  const left = await fetchChange(api, handler, plan);
  return left.ok && left.value === null ? left : answer;
}

async function fetchChange(
  api: MemberApi,
  handler: MemberHandler,
  plan: PlanChange,
): Promise<Result<ApiChange | null, HostError>> {
  const read = await readHandlers(api, handler.member, handler.topic);
  if (!read.ok) return read;

  const had = read.value.find(({ id }) => id === handler.id);
  return ok(plan(handler, had));
}
