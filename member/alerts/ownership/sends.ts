/**
 * Builds and filters the `Sends` of one delivery: the record of which member has sent which event to its handler.
 * `corrections.ts` uses them to notice that an old level may have reached the receiver after a newer one (rule D31).
 */
import type { MemberId } from '../../base/cluster/ids.ts';
import type { Delivery } from '../delivery/delivery.ts';
import type { Sends } from '../model/sends.ts';

/**
 * A member ID has no spaces, so the handler's ID is whatever follows the first one. A correction has the place of the
 * event that it repeats, so it needs its own key: to know of that event's send is not to know of this one.
 */
function sendKey(member: MemberId, { sender, publication }: Delivery): string {
  return `${member}${publication.kind === 'correction' ? '+' : ''} ${sender.id}`;
}

/** The send of this delivery's event by one member. */
export function sendOf(member: MemberId, delivery: Delivery): Sends {
  return { [sendKey(member, delivery)]: delivery.publication.placeNs.toString() };
}

/** Whether this member's attempt for the delivery's own event may have arrived. */
export function hasSent(member: MemberId, delivery: Delivery): boolean {
  return delivery.sends[sendKey(member, delivery)] === delivery.publication.placeNs.toString();
}

/** The sends to this delivery's handler. */
export function sendsTo({ sender }: Delivery, sends: Sends): Sends {
  return filterSends(sends, (key) => handlerId(key) === sender.id);
}

/** The sends to handlers that have none of these deliveries. */
export function sendsToOthers(deliveries: readonly Delivery[], sends: Sends): Sends {
  return filterSends(sends, (key) => deliveries.every(({ sender }) => sender.id !== handlerId(key)));
}

const handlerId = (key: string): string => key.slice(key.indexOf(' ') + 1);

/** The sends of this delivery's own event, without those of earlier events. */
export function sendsOfEvent({ publication }: Delivery, sends: Sends): Sends {
  return filterSends(sends, (_key, placeNs) => placeNs === publication.placeNs.toString());
}

/** Returns `sends` itself if all are kept. */
function filterSends(sends: Sends, isKept: (key: string, placeNs: string) => boolean): Sends {
  const entries = Object.entries(sends);
  const kept = entries.filter(([key, placeNs]) => isKept(key, placeNs));
  return kept.length === entries.length ? sends : Object.fromEntries(kept);
}
