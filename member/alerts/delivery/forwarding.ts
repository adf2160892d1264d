/** The handlers that send nothing outside: `publish`, `aggregate` and `group`. */
import { zeroTimeNs } from '../../base/rfc3339.ts';
import type { StepContext } from '../context.ts';
import { levelRank } from '../level.ts';
import { ofNoNode, type Level, type Publication } from '../publication.ts';
import type { AlertsState, Origin } from '../state.ts';
import { seenState } from '../topics/seen.ts';
import type { HandlerQueue } from './delivery.ts';

const maxHops = 16;

/** Gives an event to one of these handlers. */
export function passOn(context: StepContext, queue: HandlerQueue, publication: Publication, origin: Origin): void {
  const { effect } = queue.prepared;
  if (effect.kind === 'publish') forward(context, publication, effect.topics, origin);
  // A group is computed from the topic's state, which this event has changed.
  else if (effect.kind === 'group') context.out.now({ kind: 'regroup' });
  else queue.gathered.push(publication);
}

/**
 * Forwards an event to other topics, which have their own state, owners and handlers. If several owners forward the
 * same event, their copies get the same deduplication key. That is because the key does not depend on the owner. It
 * depends on the topics that the event has passed through, and on `ordinal`, which tells otherwise identical events
 * apart. An event is never forwarded to a topic it has already passed through; Kapacitor 1.5.4 would loop forever.
 */
function forward(
  context: StepContext,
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
    // The first topic's owners have judged the event, and a `match` may have left out those before it.
    const forwarded = { ...publication, topic, kind: null, stateChangesOnly: false, stateChangesIntervalNs: 0n };
    context.publish(forwarded, { trail: { ordinal, via, cause: trail.cause }, previousLevel });
  }
}

export function armAggregate(state: AlertsState, queue: HandlerQueue): void {
  const { effect } = queue.prepared;
  if (effect.kind !== 'aggregate') return;
  const intervalMs = Math.max(1, Number(effect.intervalNs / 1_000_000n));
  state.timers.set(queue, state.nowMs + intervalMs, { kind: 'aggregate', queue });
}

/**
 * When an `aggregate` handler's interval ends, combines the collected events into one, as 1.5.4 does. The new event has
 * the highest level, the latest time, the longest duration and all rows. Its details contain the messages, one per
 * line.
 */
export function flushAggregate(context: StepContext, queue: HandlerQueue): void {
  armAggregate(context.state, queue);
  const { effect } = queue.prepared;
  const gathered = queue.gathered.splice(0);
  if (effect.kind !== 'aggregate' || gathered.length === 0) return;
  let level: Level = 'OK';
  let timeNs = zeroTimeNs;
  let durationNs = 0n;
  for (const publication of gathered) {
    if (levelRank(publication.level) > levelRank(level)) level = publication.level;
    if (publication.timeNs > timeNs) timeNs = publication.timeNs;
    if (publication.durationNs > durationNs) durationNs = publication.durationNs;
  }
  const topic = context.state.topics.get(effect.topic);
  const lastNs = topic && seenState(context.state, topic, effect.event)?.placeNs;
  context.publish(
    {
      ...ofNoNode,
      topic: effect.topic,
      event: effect.event,
      level,
      timeNs,
      placeNs: lastNs !== undefined && lastNs >= timeNs ? lastNs + 1n : timeNs,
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
