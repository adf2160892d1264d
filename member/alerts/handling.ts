/**
 * Runs a topic's handlers for an event. As in Kapacitor 1.5.4, each handler processes one event at a time, in order,
 * from a bounded queue. The next attempt starts when the previous one finishes.
 */
import { zeroTimeNs } from '../base/rfc3339.ts';
import { assert } from '../base/assert.ts';
import type { Millis } from '../base/deadline.ts';
import type { EventRef } from '../base/observation.ts';
import { ageMs } from './age.ts';
import type { AlertEvent, HandlerSpec } from './event.ts';
import { eventKey, eventRef } from './event-key.ts';
import { goQuote } from '../base/go-quote.ts';
import { levelRank } from './level.ts';
import type { Outgoing } from './outgoing.ts';
import type { Level, Publication } from './publication.ts';
import type { AlertsState, HandlerRuntime, Origin, Pending, QueuedEvent, Retry, Trail } from './state.ts';
import { ensureTopic } from './topics.ts';
import { toWirePublication } from './wire.ts';

const maxHops = 16;
const firstRetryMs = 1000;
const longestRetryMs = 60_000;

/** This module's dependencies on the rest of the core. */
export interface HandlingContext {
  readonly state: AlertsState;
  readonly out: Outgoing;
  /** Publishes an event on behalf of a `publish` or `aggregate` handler. */
  readonly publish: (publication: Publication, origin: Origin | null) => void;
  /** Called when every handler has finished its attempt for an event that this member is handling as an owner. */
  readonly finished: (pending: Pending) => void;
}

/** Replaces the handlers that are defined on topics, not in scripts. Unchanged ones keep their queues. */
export function replaceHandlers(context: HandlingContext, specs: readonly HandlerSpec[]): void {
  const { state } = context;
  const wanted = new Map(specs.map((spec) => [handlerName(spec), spec]));
  for (const [topic, runtimes] of state.handlers) {
    if (state.topics.get(topic)?.isInline === true) continue;
    const kept = runtimes.filter((runtime) => {
      const name = handlerName(runtime.spec);
      const spec = wanted.get(name);
      if (spec !== undefined && JSON.stringify(spec) === JSON.stringify(runtime.spec)) {
        wanted.delete(name);
        return true;
      }
      retire(state, runtime);
      return false;
    });
    if (kept.length === 0) state.handlers.delete(topic);
    else state.handlers.set(topic, kept);
  }
  for (const spec of wanted.values()) {
    ensureTopic(state, spec.topic);
    addHandler(context, spec);
  }
}

/** Starts a handler. If its definition is invalid, reports the error instead. */
export function addHandler(context: HandlingContext, spec: HandlerSpec): void {
  const { state, out } = context;
  const prepared = state.options.prepareHandler(spec);
  if (!prepared.ok) {
    out.observe({ kind: 'handler-set-aside', topic: spec.topic, handler: spec.id, reason: prepared.error });
    return;
  }
  const runtime: HandlerRuntime = {
    spec,
    prepared: prepared.value,
    queue: [],
    running: null,
    movedMs: state.nowMs,
    gathered: [],
  };
  const known = state.handlers.get(spec.topic);
  if (known === undefined) state.handlers.set(spec.topic, [runtime]);
  else known.push(runtime);
  armAggregate(state, runtime);
}

export function removeHandlers(state: AlertsState, topic: string): void {
  for (const runtime of state.handlers.get(topic) ?? []) retire(state, runtime);
  state.handlers.delete(topic);
}

function retire(state: AlertsState, runtime: HandlerRuntime): void {
  // Events that are already in the handler's queue are still sent, as in Kapacitor 1.5.4.
  state.deaf.delete(runtime.spec);
  state.timers.clear(aggregateTimer(runtime.spec));
}

function handlerName(spec: HandlerSpec): string {
  return JSON.stringify([spec.topic, spec.id]);
}

function toAlertEvent(publication: Publication, previousLevel: Level): AlertEvent {
  return {
    topic: publication.topic,
    id: publication.event,
    level: publication.level,
    previousLevel,
    timeNs: publication.timeNs,
    durationNs: publication.durationNs,
    message: publication.message,
    details: publication.details,
    series: publication.series,
    name: publication.name,
    task: publication.task,
    group: publication.group,
    tags: publication.tags,
    fields: publication.fields,
    recoverable: publication.recoverable,
  };
}

/** Passes an event to each of its topic's handlers whose `match` accepts it. */
export function dispatch(
  context: HandlingContext,
  publication: Publication,
  facts: {
    readonly previousLevel: Level;
    readonly trail: Trail;
    readonly ref: EventRef;
    readonly work: Pending | null;
  },
): void {
  const runtimes = context.state.handlers.get(publication.topic);
  if (runtimes === undefined) return;
  const event = toAlertEvent(publication, facts.previousLevel);
  for (const runtime of runtimes) {
    if (context.state.deaf.has(runtime.spec) || !doesMatch(context, runtime, event, facts.ref)) continue;
    const { effect } = runtime.prepared;
    const round = facts.work?.round ?? 0;
    if (effect.kind === 'publish')
      forward(context, publication, effect.topics, {
        trail: { ...facts.trail, cause: facts.work?.cause ?? facts.trail.cause },
        previousLevel: facts.previousLevel,
      });
    else if (effect.kind === 'aggregate') {
      // Collect the event only once. If `round` is above 0, the event was withdrawn from the handlers' queues and is
      // being dispatched again, so this aggregate handler already has it.
      if (round === 0) runtime.gathered.push(publication);
    } else enqueue(context, runtime, { event, ref: facts.ref, work: facts.work, round, retry: null });
  }
}

function doesMatch(context: HandlingContext, runtime: HandlerRuntime, event: AlertEvent, ref: EventRef): boolean {
  const { matches } = runtime.prepared;
  if (matches === null) return true;
  const result = matches({
    level: levelRank(event.level),
    changed: event.level !== event.previousLevel,
    name: event.name,
    taskName: event.task,
    durationNs: event.durationNs,
    tags: event.tags,
  });
  if (result.ok) return result.value;
  noteAttempt(context, runtime, ref, 0, `failed to evaluate match expression: ${result.error}`);
  return false;
}

/**
 * Forwards an event to other topics, which have their own state, owners and handlers. If several owners forward the
 * same event, their copies get the same deduplication key. That is because the key does not depend on the owner. It
 * depends on the topics that the event has passed through, and on `ordinal`, which tells otherwise identical events
 * apart. An event is never forwarded to a topic it has already passed through; Kapacitor 1.5.4 would loop forever.
 */
function forward(
  context: HandlingContext,
  publication: Publication,
  topics: readonly string[],
  { trail, previousLevel }: Origin,
): void {
  const via = [...trail.via, publication.topic];
  const ordinal = `${trail.ordinal}<${publication.topic}`;
  for (const topic of topics) {
    if (via.includes(topic) || via.length > maxHops) {
      context.out.observe({ kind: 'publications-dropped', reason: 'publish-loop', count: 1 });
      continue;
    }
    const forwarded = { ...publication, topic, stateChangesOnly: false, stateChangesIntervalNs: 0n };
    context.publish(forwarded, { trail: { ordinal, via, cause: trail.cause }, previousLevel });
  }
}

/**
 * An event that this member owns and has acknowledged is queued even if the queue is full. Such events stay pending
 * until every handler has made an attempt, and are limited by their total size instead (rule D18). Other events are
 * rejected when the queue is full, as in Kapacitor 1.5.4.
 */
function enqueue(context: HandlingContext, runtime: HandlerRuntime, item: QueuedEvent): void {
  const isKept = item.work !== null || item.retry !== null;
  if (!isKept && runtime.queue.length >= context.state.options.queueLimit) {
    noteAttempt(context, runtime, item.ref, 0, `failed to deliver event ${goQuote(item.event.id)} to handler`);
    return;
  }
  if (item.work !== null) item.work.attemptsLeft++;
  runtime.queue.push(item);
  pump(context, runtime);
}

function pump(context: HandlingContext, runtime: HandlerRuntime): void {
  const { state, out } = context;
  while (runtime.running === null) {
    const item = runtime.queue.shift();
    if (item === undefined) return;
    if (item.work !== null) {
      // Skip an event that was withdrawn while queued. That happens if another owner completed it, or if this copy of
      // it may be stale.
      if (!isCurrent(state, item, item.work)) continue;
      item.work.hasStarted = true;
    }
    const attempt = state.nextAttempt++;
    runtime.running = { attempt, item };
    runtime.movedMs = state.nowMs;
    state.attempts.set(attempt, runtime);
    const limitMs = item.work === null ? null : Math.floor(0.8 * state.view.delayPerMemberMs);
    out.now({ kind: 'attempt', attempt, handler: runtime.spec, event: item.event, limitMs });
  }
}

/**
 * Whether all handlers of the topic are making progress: each is idle, or began its current attempt less than
 * `delayPerMemberMs` ago (rule D19).
 */
export function hasProgress({ handlers, nowMs, view }: AlertsState, topic: string): boolean {
  const runtimes = handlers.get(topic) ?? [];
  return runtimes.every(({ running, movedMs }) => running === null || nowMs - movedMs < view.delayPerMemberMs);
}

/** Called when a handler's attempt to send an event has finished, successfully or not. */
export function attemptEnded(
  context: HandlingContext,
  attempt: number,
  error: string | null,
  durationMs: number,
): void {
  const { state } = context;
  const runtime = state.attempts.get(attempt);
  // The attempt began before the member was removed from its cluster. Its result no longer matters.
  if (runtime === undefined) return;
  const { running } = runtime;
  assert(running?.attempt === attempt, 'a handler runs one attempt at a time');
  const { item } = running;
  state.attempts.delete(attempt);
  noteAttempt(context, runtime, item.ref, durationMs, error);
  settleRetry(context, runtime, item, error);
  runtime.running = null;
  runtime.movedMs = state.nowMs;
  const { work } = item;
  if (work !== null && isCurrent(state, item, work)) {
    work.attemptsLeft--;
    if (work.attemptsLeft === 0) context.finished(work);
  }
  pump(context, runtime);
}

function isCurrent(state: AlertsState, item: QueuedEvent, work: Pending): boolean {
  return work.phase === 'handling' && work.round === item.round && state.pending.get(item.ref.key) === work;
}

function noteAttempt(
  context: HandlingContext,
  runtime: HandlerRuntime,
  { topic, event, level, eventTime, key }: EventRef,
  durationMs: number,
  error: string | null,
): void {
  const { id: handler, kind: handlerKind } = runtime.spec;
  // Written field by field, because an object built with spread syntax takes several times as much memory, and many of
  // these objects are kept.
  context.out.observe({
    kind: 'handler-attempt',
    topic,
    event,
    level,
    eventTime,
    key,
    handler,
    handlerKind,
    durationMs,
    error,
  });
}

function settleRetry(context: HandlingContext, runtime: HandlerRuntime, item: QueuedEvent, error: string | null): void {
  const { state, out } = context;
  if (error === null || state.options.handlerRetryForMs <= 0) {
    if (item.retry !== null) out.write('alert-retries', item.retry.id, null);
    return;
  }
  const { event } = item;
  const publication: Publication = item.retry?.publication ?? asPublication(event);
  const retry: Retry = item.retry ?? {
    id: `${item.ref.key}/${runtime.spec.id}`.slice(-300),
    publication,
    previousLevel: event.previousLevel,
    handler: runtime.spec.id,
    untilWallMs: state.wallMs + state.options.handlerRetryForMs,
    tries: 0,
  };
  retry.tries++;
  const delayMs = Math.min(longestRetryMs, firstRetryMs * 2 ** (retry.tries - 1));
  if (triedForMs(state, retry) + delayMs > state.options.handlerRetryForMs) {
    out.write('alert-retries', retry.id, null);
    return;
  }
  const { handler, previousLevel, untilWallMs, tries } = retry;
  out.write('alert-retries', retry.id, {
    publication: toWirePublication(publication),
    handler,
    previousLevel,
    untilWallMs,
    tries,
  });
  state.timers.set(`retry ${retry.id}`, state.nowMs + delayMs, { kind: 'retry', retry });
}

function triedForMs(state: AlertsState, { untilWallMs }: Retry): Millis {
  return ageMs(state, untilWallMs - state.options.handlerRetryForMs);
}

function asPublication(event: AlertEvent): Publication {
  const { id, previousLevel: _previousLevel, ...rest } = event;
  return { ...rest, event: id, category: '', stateChangesOnly: false, stateChangesIntervalNs: 0n, replay: null };
}

/**
 * Runs a retry that is due. If the handler is missing, it was either deleted or has not been recreated yet after a
 * restart. The retry is then postponed, and dropped after `handlerRetryForMs`.
 */
export function runRetry(context: HandlingContext, retry: Retry): void {
  const { publication } = retry;
  const { state } = context;
  const runtime = state.handlers.get(publication.topic)?.find(({ spec }) => spec.id === retry.handler);
  if (runtime === undefined) {
    if (triedForMs(state, retry) > state.options.handlerRetryForMs) context.out.write('alert-retries', retry.id, null);
    else state.timers.set(`retry ${retry.id}`, state.nowMs + longestRetryMs, { kind: 'retry', retry });
    return;
  }
  const event = toAlertEvent(publication, retry.previousLevel);
  const ref = eventRef(eventKey(publication, '0'), publication);
  enqueue(context, runtime, { event, ref, work: null, round: 0, retry });
}

function aggregateTimer(spec: HandlerSpec): string {
  return `aggregate ${handlerName(spec)}`;
}

function armAggregate(state: AlertsState, runtime: HandlerRuntime): void {
  const { effect } = runtime.prepared;
  if (effect.kind !== 'aggregate') return;
  const intervalMs = Math.max(1, Number(effect.intervalNs / 1_000_000n));
  state.timers.set(aggregateTimer(runtime.spec), state.nowMs + intervalMs, { kind: 'aggregate', runtime });
}

/**
 * When an `aggregate` handler's interval ends, combines the collected events into one, as 1.5.4 does. The new event has
 * the highest level, the latest time, the longest duration and all rows. Its details contain the messages, one per
 * line.
 */
export function flushAggregate(context: HandlingContext, runtime: HandlerRuntime): void {
  armAggregate(context.state, runtime);
  const { effect } = runtime.prepared;
  const gathered = runtime.gathered.splice(0);
  if (effect.kind !== 'aggregate' || gathered.length === 0) return;
  let level: Level = 'OK';
  let timeNs = zeroTimeNs;
  let durationNs = 0n;
  for (const publication of gathered) {
    if (levelRank(publication.level) > levelRank(level)) level = publication.level;
    if (publication.timeNs > timeNs) timeNs = publication.timeNs;
    if (publication.durationNs > durationNs) durationNs = publication.durationNs;
  }
  context.publish(
    {
      topic: effect.topic,
      event: effect.event,
      level,
      timeNs,
      durationNs,
      message: effect.message(gathered.length),
      details: gathered.map(({ message }) => message).join('\n'),
      series: gathered.flatMap(({ series }) => series),
      name: '',
      group: '',
      tags: {},
      fields: {},
      task: '',
      category: '',
      recoverable: false,
      stateChangesOnly: false,
      stateChangesIntervalNs: 0n,
      replay: null,
    },
    null,
  );
}
