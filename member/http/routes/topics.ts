/** `/alerts/topics`: topics, their events, and their standalone handlers (http-api.md#alert-topics). */
import type { HandlerSpec } from '../../alerts/model/event.ts';
import type { Person } from '../../alerts/model/notes.ts';
import { levels, type Level } from '../../alerts/model/publication.ts';
import type { EventState } from '../../alerts/model/register.ts';
import { taskAlertPath, basePath } from '../../api/paths.ts';
import type { Sent, SentFields } from '../../api/routes/route.ts';
import type { eventBody, eventList, handlerBody, handlerList, topicBody, topicList } from '../../api/routes/topics.ts';
import { byteOrder } from '../../base/go/byte-order.ts';
import { formatGoDuration } from '../../base/time/duration.ts';
import { compileGlob } from '../../base/go/glob.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Steps } from '../../base/cores/steps.ts';
import { LazyList } from '../../base/values/lazy-list.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import { createTopicHandler, replaceTopicHandler, type TopicHandlers } from '../../services/handlers/topic-handlers.ts';
import { inTurnsUnless } from '../../io/clock/in-turns.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import { applyJsonPatch } from '../../io/documents/json-patch.ts';
import {
  clientHasLeft,
  failure,
  json,
  noContent,
  personOf,
  replyOf,
  type Exchange,
  type PlainReply,
} from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';
import { linkedName, readTopicPath, type TopicPath } from '../topic-paths.ts';
import { type Linked, selfLink } from './task-view.ts';

interface TopicSummary {
  readonly id: string;
  readonly level: Level;
  readonly collected: number;
}

type ShownState = EventState & { readonly isStale: boolean };

/** The member operations that these routes use. Each error string is the complete message for the response. */
export interface TopicApi extends TopicHandlers {
  readonly topics: {
    list(filter: { readonly pattern: string; readonly minLevel: Level }): Result<readonly TopicSummary[], string>;
    get(topic: string): TopicSummary | undefined;
    eventsInSteps(topic: string, minLevel: Level): Steps<readonly (ShownState & { readonly id: string })[] | undefined>;
    event(topic: string, event: string): ShownState | undefined;
    clear(topic: string, event: string, person: Person, reason?: string): Promise<void>;
    clearTask(
      alert: { readonly topic: string; readonly event: string; readonly task: string },
      person: Person,
      reason?: string,
    ): Promise<Result<void, string>>;
    delete(topic: string): void;
  };
}

const topicsPath = `${basePath}/alerts/topics`;

export function topicRoutes(api: TopicApi): readonly Route[] {
  const below = `${topicsPath}/`;
  return [
    { method: 'GET', pattern: topicsPath, handle: (exchange) => listTopics(exchange, api) },
    { method: 'GET', pattern: below, handle: (exchange) => get(exchange, readTopicPath(exchange.uri), api) },
    {
      method: 'POST',
      pattern: below,
      handle: (exchange) => createHandler(exchange, readTopicPath(exchange.uri).topic, api),
    },
    { method: 'PUT', pattern: below, handle: (exchange) => putHandler(exchange, readTopicPath(exchange.uri), api) },
    { method: 'PATCH', pattern: below, handle: (exchange) => patchHandler(exchange, readTopicPath(exchange.uri), api) },
    {
      method: 'DELETE',
      pattern: below,
      handle: (exchange) => remove(readTopicPath(exchange.uri), api, exchange),
    },
    { method: 'DELETE', pattern: basePath + taskAlertPath, handle: (exchange) => clearTask(exchange, api) },
    { method: 'OPTIONS', pattern: below, handle: () => noContent },
  ];
}

function listTopics(exchange: Exchange, api: TopicApi): PlainReply {
  const minLevel = levelParameter(exchange.query.get('min-level'));
  if (!minLevel.ok) return failure(400, minLevel.error);
  const topics = api.topics.list({ pattern: exchange.query.get('pattern'), minLevel: minLevel.value });
  if (!topics.ok) return failure(400, `invalid pattern: ${topics.error}`);
  return json({ link: selfLink(exchange.uri), topics: LazyList.of(topics.value, topicJson) } satisfies Linked<
    SentFields<typeof topicList>
  >);
}

function get(exchange: Exchange, path: TopicPath, api: TopicApi): PlainReply | Promise<PlainReply> {
  const { topic, part, id } = path;
  switch (part) {
    case 'topic': {
      const summary = api.topics.get(topic);
      return summary === undefined ? failure(404, `unknown topic: ${JSON.stringify(topic)}`) : json(topicJson(summary));
    }
    case 'events':
      return listEvents(exchange, topic, api);
    case 'event': {
      const state = api.topics.event(topic, id);
      return state === undefined
        ? failure(404, `unknown event ${JSON.stringify(id)} in topic ${JSON.stringify(topic)}`)
        : json(eventJson(eventsHref(topic), id, state));
    }
    case 'handlers':
      return listHandlers(exchange, topic, api);
    case 'handler': {
      const spec = api.handlers.get(topic, id);
      return spec === undefined ? unknownHandler(id) : showHandler(spec);
    }
  }
}

async function listEvents(exchange: Exchange, topic: string, api: TopicApi): Promise<PlainReply> {
  const minLevel = levelParameter(exchange.query.get('min-level'));
  if (!minLevel.ok) return failure(400, minLevel.error);
  const events = await inTurnsUnless(exchange.hasLeft, api.topics.eventsInSteps(topic, minLevel.value));
  if (events === null) return clientHasLeft;
  // Status 500, as in 1.5.4.
  if (events === undefined) return failure(500, `failed to get topic events: unknown topic ${JSON.stringify(topic)}`);
  const href = eventsHref(topic);
  const list = { events: LazyList.of(events, (event) => eventJson(href, event.id, event)) } satisfies SentFields<
    typeof eventList
  >;
  return json({ link: selfLink(href), topic, ...list });
}

function listHandlers(exchange: Exchange, topic: string, api: TopicApi): PlainReply {
  const pattern = compileGlob(exchange.query.get('pattern'));
  if (!pattern.ok) return failure(400, `invalid pattern: ${pattern.error}`);
  const specs = api.handlers.list(topic).filter((spec) => pattern.value(spec.id));
  specs.sort((a, b) => byteOrder(a.id, b.id));
  const list = { handlers: LazyList.of(specs, handlerJson) } satisfies SentFields<typeof handlerList>;
  return json({ link: selfLink(exchange.uri), topic, ...list });
}

async function createHandler(exchange: Exchange, topic: string, api: TopicApi): Promise<PlainReply> {
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `invalid handler json: ${body.error}`);
  return replyOf(await createTopicHandler(topic, body.value, api), showHandler);
}

async function putHandler(exchange: Exchange, path: TopicPath, api: TopicApi): Promise<PlainReply> {
  if (api.handlers.get(path.topic, path.id) === undefined) return unknownHandler(path.id);
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `failed to unmarshal JSON: ${body.error}`);
  return replyOf(await replaceTopicHandler(path, body.value, api), showHandler);
}

async function patchHandler(exchange: Exchange, path: TopicPath, api: TopicApi): Promise<PlainReply> {
  const held = api.handlers.get(path.topic, path.id);
  if (held === undefined) return unknownHandler(path.id);
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `invalid patch json: ${body.error}`);
  if (!Array.isArray(body.value)) return failure(400, 'invalid patch json: expected a list of operations');
  const { id, kind, options, match } = held;
  const patched = applyJsonPatch({ id, topic: held.topic, kind, options, match }, body.value);
  if (!patched.ok) return failure(400, `failed to apply patch: ${patched.error}`);
  const topic = isWireObject(patched.value) ? patched.value['topic'] : undefined;
  if (topic !== undefined && topic !== path.topic)
    return failure(500, 'failed to update handler: cannot change topic in update');
  return replyOf(await replaceTopicHandler(path, patched.value, api), showHandler);
}

async function remove({ topic, part, id }: TopicPath, api: TopicApi, exchange: Exchange): Promise<PlainReply> {
  if (part === 'handler') return replyOf(await api.handlers.delete(topic, id));
  if (part === 'event') await api.topics.clear(topic, id, personOf(exchange), reasonOf(exchange));
  else api.topics.delete(topic);
  return noContent;
}

async function clearTask(exchange: Exchange, api: TopicApi): Promise<PlainReply> {
  const { query } = exchange;
  const missing = ['topic', 'id', 'task'].find((name) => query.get(name) === '');
  if (missing !== undefined) return failure(400, `the parameter ${missing} is missing; give topic, id and task`);

  const alert = { topic: query.get('topic'), event: query.get('id'), task: query.get('task') };
  const cleared = await api.topics.clearTask(alert, personOf(exchange), reasonOf(exchange));
  return cleared.ok ? noContent : failure(409, cleared.error);
}

/** The reason becomes part of a message, so it is kept short and on one line. */
function reasonOf({ query }: Exchange): string | undefined {
  const words = query.get('reason').replaceAll(/[\s\p{Cc}]+/gu, ' ');
  return Array.from(words.trim()).slice(0, 300).join('') || undefined;
}

function showHandler(spec: HandlerSpec): PlainReply {
  return json(handlerJson(spec));
}

/** Accepts prefixes of the level names in upper or lower case, as 1.5.4 does. Empty means OK. */
function levelParameter(text: string): Result<Level, string> {
  const word = text.toUpperCase();
  const level = word === '' ? 'OK' : levels.find((candidate) => candidate.startsWith(word));
  return level === undefined ? err(`unknown alert level '${word}'`) : ok(level);
}

function unknownHandler(id: string): PlainReply {
  return failure(404, `unknown handler: ${JSON.stringify(id)}`);
}

function hrefOf(topic: string): string {
  return `${topicsPath}/${linkedName(topic, 'topic')}`;
}

function eventsHref(topic: string): string {
  return `${hrefOf(topic)}/events`;
}

function topicJson(
  topic: TopicSummary,
): Linked<Sent<typeof topicBody>> & Record<'events-link' | 'handlers-link', GoJson> {
  const href = hrefOf(topic.id);
  return {
    link: selfLink(href),
    id: topic.id,
    level: topic.level,
    collected: topic.collected,
    'events-link': { rel: 'events', href: `${href}/events` },
    'handlers-link': { rel: 'handlers', href: `${href}/handlers` },
  };
}

function eventJson(
  listHref: string,
  id: string,
  state: ShownState,
): Linked<Sent<typeof eventBody>> & { state: { details: string } } {
  return {
    link: selfLink(`${listHref}/${linkedName(id, 'event')}`),
    id,
    state: {
      message: state.message,
      details: state.details,
      time: formatRfc3339(state.timeNs),
      duration: formatGoDuration(state.durationNs),
      level: state.level,
      ...(state.isStale ? { stale: true } : {}),
    },
  };
}

function handlerJson(spec: HandlerSpec): GoJson {
  return {
    link: selfLink(`${hrefOf(spec.topic)}/handlers/${linkedName(spec.id, 'handler')}`),
    id: spec.id,
    kind: spec.kind,
    options: spec.options === null ? null : sorted(spec.options),
    match: spec.match,
  } satisfies Linked<SentFields<typeof handlerBody>>;
}

/**
 * Sorts keys at every level. Kapacitor 1.5.4 stores options in a Go map, which is printed with its keys sorted
 * bytewise.
 */
function sorted(value: JsonValue): GoJson {
  if (Array.isArray(value)) return value.map(sorted);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([key, member]) => [key, sorted(member)]),
  );
}
