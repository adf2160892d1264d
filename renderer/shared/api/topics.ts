/** Topics and their handlers, as returned by the members' API under `/alerts/topics`. */
import { useMemo } from 'react';
import { z } from 'zod';
import { segmentOf, topicPath } from '../../../member/api/paths.ts';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import type { JsonValue } from '../../../member/base/store.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { ok, type Result } from '../../../member/base/result.ts';
import type { MemberApi } from './member-api.ts';
import { useLivePaths, type Live } from './use-live.ts';

const json: z.ZodType<JsonValue> = z.lazy(() =>
  z.union([z.string(), z.number(), z.boolean(), z.null(), z.array(json), z.record(z.string(), json)]),
);

export const topicList = z.object({ topics: z.array(z.object({ id: z.string(), collected: z.number() })) });
export const topicsPath = '/alerts/topics?min-level=OK';

const handlerList = z.object({
  topic: z.string(),
  handlers: z.array(
    z.object({ id: z.string(), kind: z.string(), options: z.record(z.string(), json).nullable(), match: z.string() }),
  ),
});

export interface TopicHandlers {
  /** Sorted by ID. This is not an execution order: each handler has its own queue. Null until the first response. */
  readonly handlers: readonly HandlerSpec[] | null;
  readonly readAt: number | null;
  readonly error: string | null;
}

export function handlersPath(topic: string, handler?: string): string {
  const path = `${topicPath(topic)}/handlers`;
  return handler === undefined ? path : `${path}/${segmentOf(handler)}`;
}

/** Reads a topic's handlers once. A topic that doesn't exist yet has none. */
export async function readHandlers(
  api: MemberApi,
  member: string,
  topic: string,
): Promise<Result<readonly HandlerSpec[], HostError>> {
  const read = await api.read(member, handlersPath(topic), handlerList);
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
    topics.map((topic) => handlersPath(topic)),
    handlerList,
    // Limits the rate to about 30 requests per second, however many topics there are.
    { everyMs: Math.max(everyMs, topics.length * 30), urgent: urgent?.map((topic) => handlersPath(topic)) },
  );
  return useMemo(
    () => new Map(topics.map((topic) => [topic, handlersOf(topic, lives.get(handlersPath(topic)))])),
    [lives, topics],
  );
}

function handlersOf(topic: string, live: Live<z.infer<typeof handlerList>> | undefined): TopicHandlers {
  const handlers = live?.value?.handlers.map((handler) => ({ ...handler, topic })) ?? null;
  return { handlers, readAt: live?.readAt ?? null, error: live?.error?.message ?? null };
}
