/** Reads from the members everything that a cluster sends to. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { listTopics } from '../../../../member/api/routes/topics.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { readCatalog } from '../../../shared/api/catalog.ts';
import { useMemberApi, type MemberApi } from '../../../shared/api/member-api.ts';
import { plainFailure } from '../../../shared/api/plain-failure.ts';
import { readHandlers } from '../../../shared/api/topics.ts';
import { useHost, useLab } from '../../../shared/app/lab-context.tsx';
import { useQuestion } from '../../../shared/query/use-question.ts';
import { listEntries } from '../../../shared/services/entries.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { wallNow } from '../../../ui/clock.ts';
import { receiversOf, type Receiver } from './receivers.ts';

type Receivers = Result<readonly Receiver[], string>;

/** `read` is null until every member has answered, and an error if one of them has failed. `again` reads anew. */
export function useReceivers(members: readonly string[]) {
  const { bridge } = useLab();
  const api = useMemberApi();

  // A topic that has handlers but no events yet may be missing from a member's own list.
  const topics = useHost((host) => host.topics).map(({ topic }) => topic);
  const read = async () =>
    ok(mergeAnswers(await Promise.all(members.map((member) => readReceivers(api, member, topics)))));

  const { value, again } = useQuestion(
    bridge,
    { key: ['receivers', members, topics], read, afterChange: 'never' },
    { keepsPrevious: true },
  );
  return { read: value, again };
}

/** Each receiver appears once, with the tasks that reach it on any member. */
function mergeAnswers(answers: readonly Receivers[]): Receivers {
  const distinct = new Map<string, Receiver>();

  for (const answer of answers) {
    if (!answer.ok) return answer;

    for (const receiver of answer.value) {
      // Two receivers are the same if they differ only in their tasks.
      const key = JSON.stringify({ ...receiver, tasks: [] });
      const tasks = new Set([...(distinct.get(key)?.tasks ?? []), ...receiver.tasks]);
      distinct.set(key, { ...receiver, tasks: [...tasks] });
    }
  }

  return ok([...distinct.values()]);
}

async function readReceivers(api: MemberApi, member: string, clusterTopics: readonly string[]): Promise<Receivers> {
  const failed = ({ message }: { readonly message: string }) => err(`${member}: ${plainFailure(message)}`);
  const [catalog, entries, topics] = await Promise.all([
    readCatalog({ get: (request) => api.read(member, request), now: wallNow(), onProgress: () => {} }, null),
    api.read(member, listEntries),
    api.read(member, listTopics),
  ]);
  if (!catalog.ok) return failed(catalog.error);
  if (!entries.ok) return failed(entries.error);
  if (!topics.ok) return failed(topics.error);

  const { tasks } = catalog.value;
  const handlers: HandlerSpec[] = [];
  const listedTopics = topics.value.topics.map(({ id }) => id);
  const taskTopics = tasks.flatMap((task) => factsOf(task).topics);

  for (const topic of new Set([...clusterTopics, ...listedTopics, ...taskTopics])) {
    const read = await readHandlers(api, member, topic);
    if (!read.ok) return failed(read.error);
    handlers.push(...read.value);
  }

  return ok(receiversOf({ tasks, handlers, entries: entries.value }));
}
