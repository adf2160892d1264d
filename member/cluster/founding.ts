/**
 * Decides who founds a cluster when members look for one (rule D37).
 *
 * A cluster begins when one member adds another, and a member can be added only once (rule D8). Only the first three
 * addresses of the list may do this. Any two pairs of them share a member, so a second cluster can't begin, whichever
 * links fail and whatever each member has seen.
 *
 * One DNS name stands for all its addresses. Members compare the first three addresses that DNS has given them, and
 * found no cluster while these differ. Why: caches give answers of different ages, and each would allow other founders.
 *
 * The founder waits until every address has answered, or, after 10 s, more than half of them. The first three addresses
 * are those in sorted order.
 */

/** What the latest call to an address found. `apart`: a member that is in no cluster, and isn't looking for one. */
export type Found = 'self' | 'seeking' | 'clustered' | 'apart' | 'nothing';

export const founderCount = 3;

/** The same order on every member, however its list is written. `kapacitor-10` comes after `kapacitor-2`. */
export function inFoundingOrder(addresses: readonly string[]): readonly string[] {
  const key = (address: string): string => address.replace(/\d+/g, (digits) => digits.padStart(12, '0'));
  return [...new Set(addresses)].sort((a, b) => (key(a) < key(b) ? -1 : 1));
}

/**
 * The place in the list of the member that this one should add, or undefined if it must wait. `found` is in founding
 * order. An address that doesn't answer may belong to a cluster, so it is waited for until `hasWaited`.
 */
export function memberToAdd(found: readonly Found[], hasWaited: boolean): number | undefined {
  const silent = found.filter((one) => one === 'nothing').length;
  if (found.includes('clustered') || 2 * silent >= found.length || (silent > 0 && !hasWaited)) return undefined;
  const founders = found.slice(0, founderCount);
  // A short list may name only the others. Then every pair includes its first address.
  if (!found.includes('self')) return found.length < founderCount && found[0] === 'seeking' ? 0 : undefined;
  // Only the earliest founder acts, so that the others don't keep each other busy.
  const next = founders.indexOf('seeking');
  return founders.includes('self') && founders.indexOf('self') < next ? next : undefined;
}
