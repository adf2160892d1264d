/** Topics and their handlers, as returned by the members' API under `/alerts/topics`. */
import { useMemo } from 'react';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { mayHaveHandlers } from '../../../member/api/odd-entries.ts';
import type { ResponseTo } from '../../../member/api/routes/route.ts';
import { listHandlers } from '../../../member/api/routes/topics.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import type { Live } from '../query/live.ts';
import type { MemberApi } from './member-api.ts';
import { useLivePaths } from './use-live.ts';

export interface TopicHandlers {
  /** Sorted by ID. This is not an execution order: each handler has its own queue. Null until the first response. */
  readonly handlers: readonly HandlerSpec[] | null;
  readonly readAt: number | null;
  readonly error: string | null;
}

/** Reads a topic's handlers once. A topic that doesn't exist yet has none. */
export async function readHandlers(
  api: MemberApi,
  member: string,
  topic: string,
): Promise<Result<readonly HandlerSpec[], HostError>> {
  if (!mayHaveHandlers(topic)) return ok([]);

  const read = await api.read(member, listHandlers(topic));
  if (read.ok) return ok(read.value.handlers.map((handler) => ({ ...handler, topic })));
  return read.error.code === 'not-found' ? ok([]) : read;
}

/** Each topic's handlers. They are the same on all members of a cluster, so only one member is queried. */
export function useHandlers(
  member: string | null,
  topics: readonly string[],
  { everyMs = 1_500, urgent }: { readonly everyMs?: number; readonly urgent?: readonly string[] } = {},
): ReadonlyMap<string, TopicHandlers> {
  const lives = useLivePaths(
    member,
    topics.filter(mayHaveHandlers).map((topic) => listHandlers(topic)),
    // Limits the rate to about 30 requests per second, however many topics there are.
    { everyMs: Math.max(everyMs, topics.length * 30), urgent: urgent?.map((topic) => listHandlers(topic)) },
  );
  return useMemo(
    () => new Map(topics.map((topic) => [topic, handlersOf(topic, lives.get(listHandlers(topic).path))])),
    [lives, topics],
  );
}

function handlersOf(topic: string, live: Live<ResponseTo<typeof listHandlers>> | undefined): TopicHandlers {
  if (!mayHaveHandlers(topic)) return { handlers: [], readAt: null, error: null };

  const handlers = live?.value?.handlers.map((handler) => ({ ...handler, topic })) ?? null;
  return { handlers, readAt: live?.readAt ?? null, error: live?.error?.message ?? null };
}
