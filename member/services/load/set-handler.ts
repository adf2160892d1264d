/** Creates or replaces the handler that a `[load]` file defines. */
import { isDeepStrictEqual } from 'node:util';
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { plainJson, type WireObject } from '../../base/values/wire-value.ts';
import type { LoadedHandler } from '../../tasks/load/definition.ts';
import { createTopicHandler, replaceTopicHandler, type TopicHandlers } from '../handlers/topic-handlers.ts';

export async function setHandler(
  { topic, id, body }: LoadedHandler,
  topics: TopicHandlers,
): Promise<Result<void, string>> {
  const isUpToDate = (): boolean => {
    const held = topics.handlers.get(topic, id);
    return held !== undefined && isSame(held, body);
  };
  // Skip an unchanged definition, because replacing it would require confirmation from every owner.
  if (isUpToDate()) return ok(undefined);
  const made =
    topics.handlers.get(topic, id) === undefined
      ? await createTopicHandler(topic, body, topics)
      : await replaceTopicHandler({ topic, id }, body, topics);
  // Another member may have loaded the same file in the meantime.
  return made.ok || isUpToDate() ? ok(undefined) : err(made.error.message);
}

function isSame(held: HandlerSpec, { kind, match, options }: WireObject): boolean {
  if (held.kind !== kind || held.match !== match || options === undefined) return false;
  return isDeepStrictEqual(held.options, plainJson(options));
}
