import type { PreviewAlert, PreviewShown } from './outcome.ts';

/**
 * The events that would fire, in order. A node with both inline handlers and a topic publishes each event twice, but
 * this list contains the event only once. Inhibited events do not fire.
 */
export function firedEvents({ alerts }: Pick<PreviewShown, 'alerts'>): readonly PreviewAlert[] {
  const topics = new Map<string, string>();
  return alerts.filter(({ node, topic, isInhibited }) => {
    if (!topics.has(node)) topics.set(node, topic);
    return !isInhibited && topics.get(node) === topic;
  });
}
