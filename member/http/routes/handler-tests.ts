/** `/cluster/handler-tests`: sends a test alert through one handler, and `/cluster/handler-checks` sends nothing (http-api.md#alert-topics). */
import { emptyEvent, type AlertEvent, type HandlerSpec, type PrepareHandler } from '../../alerts/model/event.ts';
import { levels, type Level } from '../../alerts/model/publication.ts';
import { choosingOptions, handlerChecksPath } from '../../api/handler-check.ts';
import { handlerTestId } from '../../api/handler-test.ts';
import { handlerTestsPath, basePath } from '../../api/paths.ts';
import type { Sent } from '../../api/routes/route.ts';
import type { handlerCheck, handlerTestResult } from '../../api/routes/topics.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import type { ServiceGaps } from '../../handlers/routes/needs.ts';
import type { JsonObject } from '../../handlers/json-parts.ts';
import { handlerKind } from '../../handlers/registry.ts';
import { failure, json, type Exchange, type PlainReply } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';

export interface HandlerTestApi {
  readonly handlers: { get(topic: string, id: string): HandlerSpec | undefined };
  readonly prepare: PrepareHandler;
  readonly testHandler: (spec: HandlerSpec, event: AlertEvent) => Promise<string | null>;
  readonly onTested: (spec: HandlerSpec, error: string | null) => void;
  readonly kindObstacle: (spec: HandlerSpec) => string | null;
  readonly serviceGaps: (kind: string, entry: string) => ServiceGaps | null;
  /** The kinds of handlers that the configuration adds to every alert node. */
  readonly globalKinds: () => readonly string[];
  readonly nowMs: () => number;
  readonly wallNs: () => bigint;
}

export function handlerTestRoutes(api: HandlerTestApi): readonly Route[] {
  return [
    { method: 'POST', pattern: basePath + handlerTestsPath, handle: (exchange) => run(exchange, api) },
    { method: 'GET', pattern: basePath + handlerChecksPath, handle: (exchange) => check(exchange, api) },
  ];
}

/** It takes no options that could be secret, so it stands in for those with valid ones. */
function check({ query }: Exchange, api: HandlerTestApi): PlainReply {
  const [kind, entry] = [query.get('kind'), query.get('entry')];
  if (handlerKind(kind) === undefined) return failure(400, `unknown kind of handler: ${JSON.stringify(kind)}`);
  const choosing = ownOf(choosingOptions, kind);
  const valid = { post: { url: 'http://localhost' }, tcp: { address: 'localhost:1' }, publish: { topics: ['t'] } };
  const options = { ...ownOf<JsonObject>(valid, kind), ...(choosing !== undefined && { [choosing]: entry }) };
  const problem = api.kindObstacle({ topic: 'check', id: 'check', kind, options, match: '' });
  const gaps = api.serviceGaps(kind, entry);
  return json({ problem, gaps, globals: api.globalKinds() } satisfies Sent<typeof handlerCheck>);
}

async function run(exchange: Exchange, api: HandlerTestApi): Promise<PlainReply> {
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `invalid JSON: ${body.error}`);
  const given = isWireObject(body.value) ? body.value : {};
  const { topic, handler, level: word = 'CRITICAL' } = given;
  const level = levels.find((one) => one === word);
  if (typeof topic !== 'string' || typeof handler !== 'string' || level === undefined)
    return failure(400, 'topic and handler must be strings, and level one of OK, INFO, WARNING and CRITICAL');
  const spec = api.handlers.get(topic, handler);
  if (spec === undefined) return failure(404, `unknown handler: ${JSON.stringify(handler)}`);
  const prepared = api.prepare(spec);
  if (!prepared.ok) return failure(500, prepared.error);
  if (prepared.value.effect.kind !== 'send')
    return failure(
      400,
      `a ${spec.kind} handler only passes events on to another topic; test the handlers of that topic`,
    );
  const startedMs = api.nowMs();
  const error = await api.testHandler(spec, testEvent(spec, level, api.wallNs()));
  api.onTested(spec, error);
  return json({ error, 'duration-ms': api.nowMs() - startedMs } satisfies Sent<typeof handlerTestResult>);
}

function testEvent({ topic, id: handler }: HandlerSpec, level: Level, timeNs: bigint): AlertEvent {
  const id = handlerTestId(topic, handler);
  const message = `${id} is ${level}`;
  return { ...emptyEvent, topic, id, level, timeNs, message, details: message };
}
