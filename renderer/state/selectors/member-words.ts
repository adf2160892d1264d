/** Builds a member's caption on the map and its label for screen readers. The caller passes in the current time. */
import { clockError } from '../../../electron/contract/member-faults.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import type { Owner } from './deliveries.ts';
import { shownStatus, type MemberFacts } from './members.ts';
import { clusterSides, separateClusters, thoughtDead } from './sides.ts';
import { shortEvent } from './topics.ts';
import { age, capital, countdown, inWords, listed, numberOf, rankWord } from './words.ts';

/** The status in one or two words: `alive`, `suspect`, `not running`, `joining`. */
export function statusWord({
  status,
  process,
  isProtected,
}: Pick<MemberFacts, 'status' | 'process' | 'isProtected'>): string {
  if (isProtected) return 'protected';

  switch (shownStatus({ status, process })) {
    case 'unknown':
      // A member on another computer may still be running even if it does not respond.
      return process === 'running' || process === 'frozen' || process === 'unreachable' ? 'no response' : 'not running';
    case 'ghost':
      return 'not started';
    case 'starting':
      return process === 'running' ? 'joining' : 'starting';
    default:
      return status;
  }
}

/**
 * The status, with a countdown or duration where one applies: `alive`, `suspect, dead in 2.2 s`, `dead for 68 s`,
 * `starting`.
 */
export function memberWord(facts: MemberFacts, now: number): string {
  switch (facts.status) {
    case 'suspect':
      return facts.deadAt === null ? 'suspect' : `suspect, dead in ${countdown(facts.deadAt - now)}`;
    case 'dead':
      return `dead for ${age(now - facts.since)}`;
    case 'left':
      return `left, ${age(now - facts.since)} ago`;
    default:
      return statusWord(facts);
  }
}

/** What is wrong with a member that is running all the same: `no data`, `clock 5 min ahead`. */
export function faultWords({ faults: { isDataCut, clockAheadMs } }: MemberFacts): readonly string[] {
  return [...(isDataCut ? ['no data'] : []), ...(clockAheadMs === 0 ? [] : [`clock ${clockError(clockAheadMs)}`])];
}

/** Name and status, with the countdown if there is one: `kapacitor-2, suspect, dead in 2.2 s`. */
export function memberLabel(facts: MemberFacts, now: number): string {
  const status = facts.status === 'suspect' ? memberWord(facts, now) : statusWord(facts);
  return [facts.name, status, ...faultWords(facts)].join(', ');
}

/**
 * Like `memberLabel`, but also says what the member does for the topic: `kapacitor-2, alive, holds web-03 for 0.8 s` or
 * `kapacitor-4, alive, 1st owner of cpu-alerts`.
 */
export function ownerLabel(facts: MemberFacts, owner: Owner | undefined, topic: string | null, now: number): string {
  const name = memberLabel(facts, now);
  if (owner === undefined) return name;
  if (owner.tookOver !== null) return `${name}, has taken over ${owner.tookOver}`;
  if (owner.role === 'waits' && owner.wait !== null)
    return `${name}, holds ${shortEvent(owner.wait.event)} for ${countdown(owner.wait.until - now)}`;
  return topic === null ? name : `${name}, ${rankWord(owner.rank)} owner of ${topic}`;
}

/** A member's view of the cluster is marked as stale if it has not been refreshed for this long. */
const staleAfterMs = 10_000;

/**
 * How long ago a member last reported what it knows about the other members. Null if that was too recent to mention.
 */
export function staleness(
  seenAt: number | null,
  process: string,
  isConnected: boolean,
  heardAt: number,
  now: number,
): number | null {
  if (process === 'unreachable' && seenAt !== null) return Math.max(0, now - seenAt);
  if (process !== 'running' || !isConnected) return null;
  const last = Math.max(seenAt ?? 0, heardAt);
  return last > 0 && now - last > staleAfterMs ? now - last : null;
}

/**
 * Describes a member's view during a split, such as `thinks 2 is dead`. Null if there is no split, or if the member has
 * not noticed it.
 */
export function beliefAcross(host: HostState, name: string): string | null {
  const { sides } = clusterSides(host);
  const lost = sides.length > 1 && sides.flat().includes(name) ? thoughtDead(host, [name]).map(numberOf) : [];
  return lost.length === 0 ? null : `thinks ${listed(lost)} ${lost.length === 1 ? 'is' : 'are'} dead`;
}

/**
 * The two-line caption for one side of a split, such as "1 and 2 carry on" / "and think 3 is dead". An empty side stands
 * for the members that are not running. `room` is the number of characters that fit in a line.
 */
export function sideCaption(host: HostState, side: readonly string[], room: number): readonly [string, string] {
  const fitting = (...texts: readonly string[]): string =>
    texts.find((text) => text.length <= room) ?? texts.at(-1) ?? '';
  if (side.length === 0) return ['Not running', 'sends no alerts'];
  const id = separateClusters(host)
    .get(side[0] ?? '')
    ?.slice(0, 8);
  if (id !== undefined)
    return [fitting(`Cluster ${id}`, id), host.members.find(({ name }) => name === side[0])?.clusterState ?? ''];
  const names = listed(side.map(numberOf));
  const isAlone = side.length === 1;
  const who = isAlone
    ? fitting(`${names} carries on alone`, `${names} is alone`)
    : fitting(`${names} carry on`, `${capital(inWords(side.length))} carry on`);
  const lost = thoughtDead(host, side).map(numberOf);
  const thinks = isAlone ? 'and thinks' : 'and think';
  const beliefs = [
    ...(lost.length === 0 ? [] : [`${thinks} ${listed(lost)} ${lost.length === 1 ? 'is' : 'are'} dead`]),
    ...(lost.length + side.length === host.members.length ? [`${thinks} the rest are dead`] : []),
  ];
  return [who, fitting(...beliefs, 'without the rest')];
}
