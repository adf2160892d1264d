/**
 * Gives one handler an alert's current level again, because a person asks for it. The event takes the same way as any
 * other, so it can't overtake a newer level or be overtaken by one (rule D42).
 */
import type { StepContext } from '../context.ts';
import { ofNoNode } from '../publication.ts';
import { seenState } from '../topics/seen.ts';

export function sendAgain(context: StepContext, topic: string, event: string, handler: string): void {
  const { state } = context;
  const known = state.topics.get(topic);
  const seen = known && seenState(state, known, event);
  if (seen === undefined) return;
  const { level, timeNs, placeNs, durationNs, message, details, origin } = seen;
  const { task = '', node = 0, name = '', group = '', via = null } = origin ?? {};
  // The stored state keeps no data.
  const tags = origin?.tags ?? state.history.open.get({ topic, event })?.change.tags ?? {};
  const series = [{ name, tags, columns: ['time'], values: [[timeNs]] }];
  const ordinal = `again from ${state.options.self} at ${state.wallMs}.${state.nextDelivery++}`;
  context.publish(
    {
      ...ofNoNode,
      topic,
      event,
      level,
      timeNs,
      placeNs,
      durationNs,
      message,
      details,
      series,
      name,
      group,
      tags,
      task,
      node,
      fields: {},
      roster: origin?.roster ?? null,
      recoverable: true,
      stateChangesOnly: true,
    },
    {
      trail: { ordinal, via: via === null ? [] : [via], cause: 'first-owner', corrects: level, only: handler },
      previousLevel: level,
    },
  );
}
