/** Ranks the members for a topic (rule D14). Whoever knows their IDs gets the same order. */
import { murmur3 } from '../values/murmur3.ts';
import { uuidBytes, type MemberId } from './ids.ts';

export interface RankedOwner {
  readonly id: MemberId;
  /** The position in the list of owners, from 0. */
  readonly rank: number;
  /** The hash of the topic and the member ID, which determines the rank. */
  readonly hash: number;
}

const encoder = new TextEncoder();

/**
 * The rendezvous hash of a topic and a member (rule D14). It covers the topic in UTF-8, a zero byte, and the 16 bytes
 * of the member ID.
 */
export function ownerHash(topic: string, member: MemberId): number {
  const name = encoder.encode(topic);
  const bytes = new Uint8Array(name.length + 17);
  bytes.set(name);
  bytes.set(uuidBytes(member), name.length + 1);

  return murmur3(bytes);
}

/**
 * The owners of a topic, starting with rank 0 (rule D14). The member with the highest hash comes first. Members with
 * equal hashes are sorted by ID. If `redundancy` is 0 or exceeds the number of members, all members are owners.
 */
export function ownersOf(topic: string, members: readonly MemberId[], redundancy: number): readonly RankedOwner[] {
  const hashed = members.map((id) => ({ id, hash: ownerHash(topic, id) }));
  hashed.sort((a, b) => b.hash - a.hash || (a.id < b.id ? -1 : 1));
  const count = redundancy === 0 ? hashed.length : Math.min(redundancy, hashed.length);
  return hashed.slice(0, count).map(({ id, hash }, rank) => ({ id, rank, hash }));
}
