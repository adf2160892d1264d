/**
 * Records which members have sent an alert's events to which handlers. A member that was frozen may send an old level
 * after another one has sent a newer one. It finds that out because its send is missing from the newer event's `Sends`,
 * and then corrects the receiver (rule D31, `ownership/corrections.ts`).
 */
import type { Provenance } from './copy.ts';
import type { Publication } from './publication.ts';

/**
 * For each member and handler, the place of the newest event with this ID that the member has sent to the handler, and
 * that can't have left the receiver on another level.
 */
export type Sends = { readonly [memberAndHandler: string]: string };

/** What this member has, or may have, sent of an alert's current level. It is stored, but not sent to others. */
export type OwnSend = Pick<Publication, 'level' | 'name' | 'group' | 'tags' | 'task' | 'recoverable'> & {
  readonly sends: Sends;
  /** The last change that was dropped as a repeat of this send while another owner was silent. Only in memory. */
  readonly unchangedAfter?: { readonly publication: Publication; readonly provenance: Provenance };
};

export const noSends: Sends = {};

/** Whether `sends` has each of the other sends, or a later one by the same member to the same handler. */
export function coversSends(sends: Sends, others: Sends): boolean {
  return Object.entries(others).every(([key, placeNs]) => covers(sends[key], placeNs));
}

export function hasSendAfter(sends: Sends, placeNs: bigint): boolean {
  return Object.values(sends).some((sentNs) => BigInt(sentNs) > placeNs);
}

/** The newest send for each member and handler. Returns `sends` itself if the others add nothing. */
export function joinSends(sends: Sends, others: Sends): Sends {
  if (sends === noSends) return others;
  const added = Object.entries(others).filter(([key, placeNs]) => !covers(sends[key], placeNs));
  return added.length === 0 ? sends : { ...sends, ...Object.fromEntries(added) };
}

function covers(known: string | undefined, placeNs: string): boolean {
  return known !== undefined && (known === placeNs || BigInt(known) > BigInt(placeNs));
}
