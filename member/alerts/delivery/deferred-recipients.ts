/**
 * Keeps one slow recipient of a mail from holding up the others (rule D18). A mail server may defer one recipient for
 * hours, and that recipient's mails stay queued, on disk and in order. So each retry carries the alert's later events
 * along, and the handler sends them to the other recipients.
 */
import type { Delivery } from './delivery.ts';

/** Whether an event has joined the alert queue since the last attempt for its partly delivered first event. */
export function hasNewFollower(first: Delivery): boolean {
  return followersOf(first).some(({ wasOffered }) => !wasOffered);
}

/** The later events that an attempt for `first` carries along. Usually none. */
export function offerFollowers(first: Delivery): readonly Delivery[] {
  const followers = followersOf(first);
  for (const delivery of followers) delivery.wasOffered = true;
  return followers;
}

/**
 * The later events behind a partly delivered one. They end before the first event whose turn this member doesn't have.
 */
function followersOf({ failure, alertQueue: { deliveries } }: Delivery): readonly Delivery[] {
  if (failure?.isPartial !== true) return [];
  const end = deliveries.findIndex(({ status }) => status === 'standby');
  return deliveries.slice(1, end === -1 ? undefined : end);
}
