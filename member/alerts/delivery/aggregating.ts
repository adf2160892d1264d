/** The `aggregate` handler. What it has collected stays on disk until its summary is published (rule D18). */
import { zeroTimeNs } from '../../base/rfc3339.ts';
import type { StoreRows } from '../../base/store.ts';
import { ageMs } from '../age.ts';
import type { StepContext } from '../context.ts';
import { levelRank } from '../level.ts';
import { isStoredCollected, type StoredCollected } from '../peers/message-reader.ts';
import { fromWirePublication, toWirePublication } from '../peers/wire.ts';
import { ofNoNode, type Level, type Publication } from '../publication.ts';
import { sequenceRowKey } from '../publishing/outbox.ts';
import type { AlertsState } from '../state.ts';
import { seenState } from '../topics/seen.ts';
import { handlerName, type HandlerQueue } from './delivery.ts';

/** The events that a handler has collected in its current interval. */
export interface Collection {
  readonly events: { readonly sequence: number; readonly publication: Publication }[];
  /** When the first one arrived. */
  readonly sinceWallMs: number;
  /** True if it is from before a restart. Another owner may have published a later summary since then. */
  readonly isRestored: boolean;
}

/** After a start, an overdue summary waits until the member has learned of the summaries of the others. */
const firstSummaryMs = 3_000;

export function collect({ state, out }: StepContext, { spec }: HandlerQueue, publication: Publication): void {
  const sequence = state.nextDelivery++;
  const row: StoredCollected = {
    handler: spec.id,
    publication: toWirePublication(publication),
    atWallMs: state.wallMs,
  };
  collectionOf(state, row, false).events.push({ sequence, publication });
  out.write('alert-collected', sequenceRowKey(sequence), row);
}

export function restoreCollections(state: AlertsState, rows: StoreRows): void {
  for (const [key, row] of [...rows].sort(([a], [b]) => Number(a) - Number(b))) {
    const sequence = Number(key);
    if (!Number.isSafeInteger(sequence) || !isStoredCollected(row)) continue;
    state.nextDelivery = Math.max(state.nextDelivery, sequence + 1);
    collectionOf(state, row, true).events.push({ sequence, publication: fromWirePublication(row.publication) });
  }
}

function collectionOf({ collections }: AlertsState, row: StoredCollected, isRestored: boolean): Collection {
  const name = handlerName({ topic: row.publication.topic, id: row.handler });
  const collection = collections.get(name) ?? { events: [], sinceWallMs: row.atWallMs, isRestored };
  collections.set(name, collection);
  return collection;
}

function takeCollection({ state, out }: StepContext, name: string): Collection | undefined {
  const collection = state.collections.get(name);
  state.collections.delete(name);
  for (const { sequence } of collection?.events ?? []) out.write('alert-collected', sequenceRowKey(sequence), null);
  return collection;
}

/** Forgets what was collected for handlers that were deleted, or have another kind now. */
export function dropCollections(context: StepContext): void {
  const { collections, handlers } = context.state;
  const aggregates = [...handlers.values()].flat().filter(({ prepared }) => prepared.effect.kind === 'aggregate');
  const kept = new Set(aggregates.map(({ spec }) => handlerName(spec)));
  for (const name of collections.keys()) if (!kept.has(name)) takeCollection(context, name);
}

/** Begins an interval. A restart or an edit doesn't make the collected events wait for a whole further one. */
export function armAggregate(state: AlertsState, queue: HandlerQueue): void {
  const { effect } = queue.prepared;
  if (effect.kind !== 'aggregate') return;
  const intervalMs = Math.max(1, Number(effect.intervalNs / 1_000_000n));
  const waitedMs = ageMs(state, state.collections.get(handlerName(queue.spec))?.sinceWallMs ?? state.wallMs);
  const leftMs = Math.max(intervalMs - waitedMs, Math.min(intervalMs, firstSummaryMs));
  state.timers.set(queue, state.nowMs + leftMs, { kind: 'aggregate', queue });
}

/**
 * When an interval ends, combines the collected events into one, as 1.5.4 does. The new event has the highest level,
 * the latest time, the longest duration and all rows. Its details contain the messages, one per line.
 */
export function flushAggregate(context: StepContext, queue: HandlerQueue): void {
  const { state } = context;
  const collection = takeCollection(context, handlerName(queue.spec));
  armAggregate(state, queue);
  const { effect } = queue.prepared;
  if (effect.kind !== 'aggregate' || collection === undefined) return;
  const gathered = collection.events.map(({ publication }) => publication);
  let level: Level = 'OK';
  let timeNs = zeroTimeNs;
  let durationNs = 0n;
  for (const publication of gathered) {
    if (levelRank(publication.level) > levelRank(level)) level = publication.level;
    if (publication.timeNs > timeNs) timeNs = publication.timeNs;
    if (publication.durationNs > durationNs) durationNs = publication.durationNs;
  }
  const topic = state.topics.get(effect.topic);
  const last = topic && seenState(state, topic, effect.event);
  // Old recoveries must not end a later summary that another owner has sent while this member was down.
  if (collection.isRestored && last !== undefined && last.timeNs > timeNs && levelRank(last.level) > levelRank(level))
    level = last.level;
  context.publish(
    {
      ...ofNoNode,
      kind: 'summary',
      topic: effect.topic,
      event: effect.event,
      level,
      timeNs,
      placeNs: last !== undefined && last.placeNs >= timeNs ? last.placeNs + 1n : timeNs,
      durationNs,
      message: effect.message(gathered.length),
      details: gathered.map(({ message }) => message).join('\n'),
      series: gathered.flatMap(({ series }) => series),
      name: '',
      group: '',
      tags: {},
      fields: {},
      task: '',
      recoverable: false,
      stateChangesOnly: false,
    },
    null,
  );
}
