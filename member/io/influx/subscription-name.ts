/**
 * Chooses the name of a member's subscriptions (rule D4). Members that use the same name take them from each other.
 *
 * With `subscription-mode = "server"` the name has the member's ID, and with `"cluster"` the cluster's. `"auto"`, the
 * default, takes the member's ID in a cluster of version 12 or later, and otherwise the cluster's. Why: an older member
 * serves the handlers in its scripts itself, so with every point it would double each page. In an older cluster, a
 * member with `"auto"` keeps subscriptions that already have its ID.
 *
 * When the name changes, the member creates each new subscription, and then drops the old one. No point is lost, but a
 * write between the two statements arrives twice. While InfluxDB is away, the member tries again every 5 s. It drops
 * the old one only if that sends to its own address. So members may differ in their modes, and may switch at different
 * times.
 */
import { since } from '../../base/cluster/cluster-version.ts';

interface Subscriber {
  readonly memberId: string;
  clusterId(): string;
  clusterVersion(): number;
  clusterView(): { readonly state: string };
}

export interface Names {
  readonly name: string;
  /** Names that this member uses in another mode or cluster. It drops such a subscription if it gets its points. */
  readonly formerNames: ReadonlySet<string>;
}

/** The subscriptions that InfluxDB lists. */
type Existing = readonly { readonly name: string }[];

export const namePrefix = 'kapacitor-';

export function isInCluster(member: Subscriber): boolean {
  return member.clusterView().state !== 'uninitialized';
}

/**
 * Returns a function that gives the names for a `subscription-mode`. It remembers every cluster ID that it has seen,
 * because a member gets another one when it joins or is removed.
 */
export function namesOf(member: Subscriber): (mode: string, existing: Existing) => Names {
  const ownName = namePrefix + member.memberId;
  const formerNames = new Set([ownName]);

  const usesOwnName = (mode: string, existing: Existing): boolean => {
    if (mode !== 'auto') return mode === 'server';
    if (!isInCluster(member)) return false;
    // A member that has had `server` until its upgrade must not give up its data while it waits for the others.
    return member.clusterVersion() >= since.ownSubscriptions || existing.some(({ name }) => name === ownName);
  };
  return (mode, existing) => {
    const sharedName = namePrefix + member.clusterId();
    formerNames.add(sharedName);
    return { name: usesOwnName(mode, existing) ? ownName : sharedName, formerNames };
  };
}
