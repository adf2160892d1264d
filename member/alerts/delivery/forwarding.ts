/** The handlers that pass an event on at once: `publish` and `group`. */
import type { StepContext } from '../context.ts';
import type { Origin } from '../model/copy.ts';
import type { Publication } from '../model/publication.ts';
import type { HandlerQueue } from './delivery.ts';

const maxHops = 16;

/** Gives an event to one of these handlers. */
export function passOn(context: StepContext, queue: HandlerQueue, publication: Publication, origin: Origin): void {
  const { effect } = queue.prepared;
  if (effect.kind === 'publish') forward(context, publication, effect.topics, origin);
  // A group is computed from the topic's state, which this event has changed.
  else context.out.now({ kind: 'regroup' });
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
  // It only moves this topic's head. In the next topic, it would pass for a level that was sent.
  if (publication.isStateOnly && publication.level !== 'OK' && publication.kind === 'change') return;
  const via = [...trail.via, publication.topic];
  const ordinal = `${trail.ordinal}<${publication.topic}`;
  for (const topic of topics) {
    if (via.includes(topic) || via.length > maxHops) {
      context.out.observe({ kind: 'publications-dropped', reason: 'publish-loop', count: 1 });
      continue;
    }
    // The first topic's owners have judged the event, and a `match` may have left out those before it.
    const forwarded = {
      ...publication,
      topic,
      kind: 'forwarded' as const,
      stateChangesOnly: false,
      stateChangesIntervalNs: 0n,
    };
    context.publish(forwarded, { trail: { ordinal, via, cause: trail.cause }, previousLevel });
  }
}
