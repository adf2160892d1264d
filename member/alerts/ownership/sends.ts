/** Works with `Sends`: which members have sent an alert's events to which handlers (see `corrections.ts`). */
import type { MemberId } from '../../base/ids.ts';
import type { Delivery } from '../delivery/delivery.ts';
import type { Sends } from '../wire/messages.ts';

export const noSends: Sends = {};

/**
 * A member ID has no spaces, so the handler's ID is whatever follows the first one. A correction has the place of the
 * event that it repeats, so it needs its own key: to know of that event's send is not to know of this one.
 */
function sendKey(member: MemberId, { line, publication }: Delivery): string {
  return `${member}${publication.kind === 'correction' ? '+' : ''} ${line.queue.spec.id}`;
}

/** The send of this delivery's event by one member. */
export function sendOf(member: MemberId, delivery: Delivery): Sends {
  return { [sendKey(member, delivery)]: delivery.publication.placeNs.toString() };
}

export function hasSent(member: MemberId, delivery: Delivery): boolean {
  return delivery.sends[sendKey(member, delivery)] === delivery.publication.placeNs.toString();
}

export function sendsTo({ line }: Delivery, sends: Sends): Sends {
  return filterSends(sends, (key) => key.slice(key.indexOf(' ') + 1) === line.queue.spec.id);
}

/** The sends of this delivery's own event, without those of earlier events. */
export function sendsOfEvent({ publication }: Delivery, sends: Sends): Sends {
  return filterSends(sends, (_key, placeNs) => placeNs === publication.placeNs.toString());
}

function filterSends(sends: Sends, isKept: (key: string, placeNs: string) => boolean): Sends {
  const entries = Object.entries(sends);
  const kept = entries.filter(([key, placeNs]) => isKept(key, placeNs));
  return kept.length === entries.length ? sends : Object.fromEntries(kept);
}

/** Whether `sends` has each of the other sends, or a later one by the same member to the same handler. */
export function coversSends(sends: Sends, others: Sends): boolean {
  return Object.entries(others).every(([key, placeNs]) => covers(sends[key], placeNs));
}

export function hasSendAfter(sends: Sends, placeNs: bigint): boolean {
  return Object.values(sends).some((sentNs) => BigInt(sentNs) > placeNs);
}

/** Returns `sends` itself if the others add nothing. */
export function joinSends(sends: Sends, others: Sends): Sends {
  if (sends === noSends) return others;
  const added = Object.entries(others).filter(([key, placeNs]) => !covers(sends[key], placeNs));
  return added.length === 0 ? sends : { ...sends, ...Object.fromEntries(added) };
}

function covers(known: string | undefined, placeNs: string): boolean {
  return known !== undefined && (known === placeNs || BigInt(known) > BigInt(placeNs));
}
