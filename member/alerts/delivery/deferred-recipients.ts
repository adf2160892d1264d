/**
 * A mail server may defer one recipient for hours. That recipient's mails stay in their line, on disk and in order. So
 * that the other recipients don't wait too, each retry carries the line's later events along (rule D18).
 */
import type { Delivery } from './delivery.ts';

/** Whether an event has joined the line since the last attempt for its partly delivered first event. */
export function hasNewFollower(first: Delivery): boolean {
  return followersOf(first).some(({ wasOffered }) => !wasOffered);
}

/** The later events that an attempt for `first` carries along. Usually none. */
export function offerFollowers(first: Delivery): readonly Delivery[] {
  const followers = followersOf(first);
  for (const delivery of followers) delivery.wasOffered = true;
  return followers;
}

/** They end before the first event whose turn this member doesn't have. */
function followersOf({ failure, line: { deliveries } }: Delivery): readonly Delivery[] {
  if (failure?.isPartial !== true) return [];
  const end = deliveries.findIndex(({ status }) => status === 'standby');
  return deliveries.slice(1, end === -1 ? undefined : end);
}
