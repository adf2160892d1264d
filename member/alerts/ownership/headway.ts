/**
 * An owner that works through a long queue keeps its turn (rule D18). Its completions show that it does, so the others
 * need not ask about each event, which would slow it down. They ask as usual about an event that it has passed over,
 * and about all of them once its completions stop.
 *
 * Nobody asks about an event while an owner is on its way to it. That owner has completed an earlier event of the topic
 * within the last half delay, and all its handlers are getting through. A question does not time out while the owner
 * answers earlier ones, for up to six delays. One call carries up to 4,000 completions, so that the reports keep up
 * with the sending. Why: in a storm, the questions would slow the owner down until it looked dead. For the same reason,
 * a task with alerts takes a write 250 rows at a time, and an ended silence releases 100 alerts at a time. The member
 * answers calls in between.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { DeliveryState } from '../delivery/state.ts';
import type { OwnershipState, Pending } from './state.ts';

/** The last completion in a topic by an owner whose handlers were all getting through. */
export interface Headway {
  /** That owner. */
  readonly by: MemberId;
  /** When its completion came. */
  readonly atMs: Millis;
  /** When this member had received that event. */
  readonly reachedMs: Millis;
}

/**
 * An owner that has not got through for this share of a delay counts as stuck. It is less than a whole one, because the
 * next owner asks one delay after it received the event, which may be a little before the first attempt.
 */
export const turnShareOfDelay = 0.75;

/** Whether each of this member's handlers for the topic is getting through. */
export function isSteady({ handlers, nowMs, view }: DeliveryState, topic: string): boolean {
  const limitMs = nowMs - turnShareOfDelay * view.delayPerMemberMs;
  const queues = handlers.get(topic) ?? [];
  return queues.every(
    ({ pace }) => pace.failing === null && !pace.isRefused && (pace.tryingSinceMs ?? nowMs) > limitMs,
  );
}

/** Call this before the event leaves `pending`. */
export function noteHeadway(state: OwnershipState, by: MemberId, topic: string, key: string, wasSteady: boolean): void {
  const { headways, pending, completed, nowMs } = state;
  // An answer or a sync may have brought the completion already. It then says nothing about how far the owner is.
  const reachedMs =
    pending.get(key)?.receivedMs ?? (completed.has(key) ? (headways.get(topic)?.reachedMs ?? 0) : nowMs);

  if (wasSteady) headways.set(topic, { by, atMs: nowMs, reachedMs });
  else headways.delete(topic);
}

/** The owner that is still on its way to this event, and until when that can be assumed. */
export function workingTowards(
  { headways, nowMs, view, options }: OwnershipState,
  { publication, receivedMs, knownOwners, hasHadTurn, deliveries }: Pending,
): { readonly by: MemberId; readonly untilMs: Millis } | undefined {
  const headway = headways.get(publication.topic);
  // Members get events in slightly different orders, and completions travel in batches.
  const slackMs = view.delayPerMemberMs / 2;
  if (headway === undefined || !knownOwners.has(headway.by)) return undefined;

  const { by, atMs, reachedMs } = headway;
  if (nowMs >= atMs + slackMs || reachedMs >= receivedMs + slackMs) return undefined;

  const isLeftOut = by === options.self && (!hasHadTurn || deliveries.some(({ status }) => status === 'standby'));
  return isLeftOut ? undefined : { by, untilMs: atMs + slackMs };
}

export function pruneHeadways({ headways, nowMs }: OwnershipState, keepMs: Millis): void {
  for (const [topic, { atMs }] of headways) if (nowMs - atMs > keepMs) headways.delete(topic);
}
