/**
 * Determines the state of each InfluxDB subscription: whether its member receives the points, receives them twice, or
 * is gone. Has no side effects: the caller passes in what is known about the members, and which addresses have
 * responded.
 */
import type { SubscriptionState } from '../../contract/requests.ts';
import type { FullSubscription } from '../../watch/subscriptions.ts';

export interface KnownMember {
  readonly name: string;
  /** The member ID. Null until the member first starts. */
  readonly id: string | null;
  /** The member's API address, without credentials: `http://127.0.0.1:19092`. */
  readonly api: string;
  readonly isRunning: boolean;
}

export interface Surroundings {
  readonly members: readonly KnownMember[];
  /** Members that were removed from this lab. */
  readonly removed: readonly Pick<KnownMember, 'name' | 'api'>[];
  /** The result of probing each subscription destination that is not a member: the error, or null if it responded. */
  readonly probes: ReadonlyMap<string, string | null>;
}

export interface Judged {
  readonly state: SubscriptionState;
  /** The member that the subscription sends to, even if that member has been removed. */
  readonly member: string | null;
  /** Why the subscription is in this state, as a sentence. */
  readonly reason: string;
  /** True if the lab can prove that this subscription is no longer needed. */
  readonly isSafeToDrop: boolean;
}

export function judgeSubscriptions(
  subscriptions: readonly FullSubscription[],
  surroundings: Surroundings,
): readonly Judged[] {
  return subscriptions.map((subscription) => judge(subscription, subscriptions, surroundings));
}

function judge(
  subscription: FullSubscription,
  subscriptions: readonly FullSubscription[],
  surroundings: Surroundings,
): Judged {
  const { destinations } = subscription;
  const verdicts = destinations.map((destination) =>
    judgeDestination(subscription, destination, subscriptions, surroundings),
  );
  const [first] = verdicts;
  if (first === undefined)
    return { state: 'unreachable', member: null, reason: 'This subscription has no destination.', isSafeToDrop: false };
  if (verdicts.length === 1) return first;

  const best = verdicts.find(({ state }) => state === 'receives') ?? first;
  const also = `This subscription sends to ${destinations.length} addresses.`;
  return { ...best, reason: `${also} ${best.reason}`, isSafeToDrop: false };
}

function judgeDestination(
  subscription: FullSubscription,
  destination: string,
  subscriptions: readonly FullSubscription[],
  { members, removed, probes }: Surroundings,
): Judged {
  const member = members.find(({ api }) => isSameAddress(api, destination));
  if (member !== undefined) return judgeMember(subscription, member, subscriptions);

  const foreign = { member: null, isSafeToDrop: false };
  const probeError = probes.get(destination);
  if (probeError === undefined) return { ...foreign, state: 'receives', reason: 'Only HTTP addresses can be checked.' };
  if (probeError === null)
    return { ...foreign, state: 'receives', reason: 'The destination responds, but it is not a member of this lab.' };

  const former = removed.find(({ api }) => isSameAddress(api, destination));
  if (former !== undefined) {
    const reason = `${former.name} was removed from this lab, and nothing responds at its address.`;
    return { state: 'stale', member: former.name, reason, isSafeToDrop: true };
  }

  const reason = `The destination is not a member of this lab and is not responding: ${probeError}.`;
  return { ...foreign, state: 'unreachable', reason };
}

/**
 * Each member needs one subscription per database and retention policy. Any additional subscription sends it duplicate
 * points.
 */
function judgeMember(
  subscription: FullSubscription,
  member: KnownMember,
  subscriptions: readonly FullSubscription[],
): Judged {
  const toMember = subscriptions.filter(
    (other) =>
      other.database === subscription.database &&
      other.retentionPolicy === subscription.retentionPolicy &&
      other.destinations.some((destination) => isSameAddress(member.api, destination)),
  );

  const madeByMember = toMember.find(({ name }) => name === `kapacitor-${member.id ?? ''}`);
  const needed = madeByMember ?? toMember[0];
  const { name } = member;

  if (needed !== subscription) {
    const reason = `${name} already gets these points through ${needed?.name ?? 'another subscription'}, so it counts each point twice.`;
    return { state: 'duplicate', member: name, reason, isSafeToDrop: madeByMember !== undefined };
  }

  if (member.isRunning)
    return { state: 'receives', member: name, reason: `${name} gets every point.`, isSafeToDrop: false };

  const reason = `${name} is not running. It will get points again once it starts.`;
  return { state: 'unreachable', member: name, reason, isSafeToDrop: false };
}

/** Treats `localhost` and `127.0.0.1` as the same host. */
export function isSameAddress(a: string, b: string): boolean {
  const host = (address: string): string =>
    URL.canParse(address) ? new URL(address).host.replace(/^(localhost|\[::1\])(?=:|$)/, '127.0.0.1') : address;
  return host(a) === host(b);
}
