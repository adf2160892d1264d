/**
 * Determines which members are alive. The map, sidebar, status bar, timeline and status sentence use this result. When
 * the cluster is split into sides, a member's status ring shows what its own side believes, so a member that is cut off
 * but still running stays green. What the other side believes appears in that side's caption.
 */
import type { HostState, LabMember, MemberStatusName, MemberView } from '../../../electron/contract/state.ts';
import { ranksOf, shownTopic, type Ranks } from './topics.ts';
import { inWords } from './words.ts';

/** `unknown`: no member is responding, so the status can't be determined. */
export type RingStatus = MemberStatusName | 'unknown';

/** What each queried member believes about the others: observer → member → status. */
export type Beliefs = ReadonlyMap<string, ReadonlyMap<string, MemberStatusName>>;

/** The cluster ID of each responding member. Empty unless there are several. */
type Clusters = ReadonlyMap<string, string>;

export interface Sides {
  /** The responding members, grouped by mutual reachability, largest group first. Separate clusters are sides too. */
  readonly sides: readonly (readonly string[])[];
  readonly rings: ReadonlyMap<string, RingStatus>;
}

const order: Readonly<Record<MemberStatusName, number>> = { alive: 0, suspect: 1, dead: 2, left: 3 };

/**
 * Groups the members into the sides of a split, and determines the status that each member's ring shows. `members` must
 * be sorted by member number. `ranks` holds the owners' ranks for the selected topic, which decide the order of equally
 * sized sides.
 */
export function sidesAndRings(
  members: readonly string[],
  beliefs: Beliefs,
  ranks: Ranks = {},
  clusters: Clusters = new Map(),
): Sides {
  const sides = sidesOf(members, beliefs, ranks, clusters);
  const rings = members.map((member) => [member, ringOf(member, sides, beliefs)] as const);
  return { sides, rings: new Map(rings) };
}

function sidesOf(
  members: readonly string[],
  beliefs: Beliefs,
  ranks: Ranks,
  clusters: Clusters,
): readonly (readonly string[])[] {
  const asked = members.filter((member) => beliefs.has(member));
  const seen = new Set<string>();
  const sides: (readonly string[])[] = [];
  for (const first of asked) {
    if (seen.has(first)) continue;
    const side = new Set([first]);
    const mates = asked.filter((other) => clusters.get(other) === clusters.get(first));
    // Iterating over a set also visits elements that are added during the loop, so this reaches every connected member.
    for (const member of side)
      for (const other of mates) if (!side.has(other) && !haveLostEachOther(beliefs, member, other)) side.add(other);
    for (const member of side) seen.add(member);
    sides.push(asked.filter((member) => side.has(member)));
  }
  const best = (side: readonly string[]): number => Math.min(...side.map((member) => ranks[member] ?? Infinity));
  // The largest side comes first. Ties go to the side with the best-ranked owner, and then, because the sort is stable,
  // to the side with the lowest member number.
  return sides.toSorted((a, b) => b.length - a.length || (best(a) < best(b) ? -1 : best(a) > best(b) ? 1 : 0));
}

/** Whether either member believes that the other is dead. Suspicion is not enough, because it may be refuted. */
function haveLostEachOther(beliefs: Beliefs, a: string, b: string): boolean {
  return beliefs.get(a)?.get(b) === 'dead' || beliefs.get(b)?.get(a) === 'dead';
}

/**
 * The members whose views determine the status of `member`. These are the members on its side of a split or, if it has
 * no side, those on the largest side.
 */
export function witnessesOf(member: string, sides: Sides['sides']): readonly string[] {
  const side = sides.find((each) => each.includes(member)) ?? sides[0] ?? [];
  return side.filter((other) => other !== member);
}

/**
 * Determines a member's status from what the other members on its side believe (see `witnessesOf`). Their opinions are
 * sorted by health, and the median is used. If there are two middle values, the healthier one wins.
 */
function ringOf(member: string, sides: Sides['sides'], beliefs: Beliefs): RingStatus {
  const said = witnessesOf(member, sides)
    .flatMap((witness) => beliefs.get(witness)?.get(member) ?? [])
    .toSorted((a, b) => order[a] - order[b]);
  if (said.includes('left')) return 'left';
  return said[Math.floor((said.length - 1) / 2)] ?? (beliefs.has(member) ? 'alive' : 'unknown');
}

/**
 * Whether the member responds to the app's API requests. Crashed and frozen members are not queried, so they belong to
 * no side of a split.
 */
export function answers(member: LabMember): boolean {
  return member.process === 'running';
}

/**
 * Whether the member has responded since its process last started. Until it has, our copy of its member list dates from
 * before the restart.
 */
export function hasAnswered(member: LabMember): boolean {
  return answers(member) && (member.seenAt === null || member.seenAt >= member.processSince);
}

/**
 * Whether another member still lists `target` as dead or left, based on information from before `target` was restarted
 * or thawed. Without this check, each restart or thaw would look like a split until the other members detected it.
 */
export function isOutdated(view: MemberView, target: LabMember): boolean {
  return answers(target) && (view.status === 'dead' || view.status === 'left') && view.since < target.processSince;
}

type Views = ReadonlyMap<string, ReadonlyMap<string, MemberView>>;

const indexed = new WeakMap<HostState['members'], Views>();

/**
 * What each member believes about the others: observer's name → member's name → view. The result is cached until
 * `members` changes, because every status ring and table cell reads it.
 */
function viewsIn(members: HostState['members']): Views {
  const last = indexed.get(members);
  if (last !== undefined) return last;
  const names = new Map(members.flatMap(({ id, name }) => (id === null ? [] : [[id, name] as const])));
  const made = new Map(
    members.map(
      ({ name, views }) =>
        [name, new Map(views.map((view) => [names.get(view.member) ?? view.member, view] as const))] as const,
    ),
  );
  indexed.set(members, made);
  return made;
}

/** The observer's view of a member. Undefined if the observer has not discovered that member yet. */
export function viewOf(host: HostState, observer: string, member: string): MemberView | undefined {
  return viewsIn(host.members).get(observer)?.get(member);
}

/** The members that all of these observers list as dead. */
export function thoughtDead(host: HostState, observers: readonly string[]): readonly string[] {
  return host.members
    .map(({ name }) => name)
    .filter((name) => observers.every((observer) => viewOf(host, observer, name)?.status === 'dead'));
}

/** What a member currently believes about the others, by name. Views from before a restart or a freeze don't count. */
function beliefsOf(host: HostState, observer: LabMember): ReadonlyMap<string, MemberStatusName> {
  return new Map(
    host.members.flatMap((target) => {
      const view = viewOf(host, observer.name, target.name);
      const isStale = view !== undefined && !hasAnswered(observer) && view.since < observer.processSince;
      return view === undefined || isStale || isOutdated(view, target) ? [] : [[target.name, view.status] as const];
    }),
  );
}

const known = new WeakMap<HostState['members'], { readonly topics: HostState['topics']; readonly sides: Sides }>();

/**
 * The groups of members that can reach each other (the sides of a split), derived from the host's state. Many
 * components need the result, so it is cached until members or topics change.
 */
export function clusterSides(host: HostState): Sides {
  const last = known.get(host.members);
  if (last?.topics === host.topics) return last.sides;
  const beliefs = new Map(
    host.members.filter(answers).map((observer) => [observer.name, beliefsOf(host, observer)] as const),
  );
  const sides = sidesAndRings(
    host.members.map((member) => member.name),
    beliefs,
    ranksOf(host, shownTopic(host, null)),
    separateClusters(host),
  );
  known.set(host.members, { topics: host.topics, sides });
  return sides;
}

/**
 * When the cluster split, which is when the last pair of members on different sides lost contact. Null if there is no
 * split.
 */
export function splitSince(host: HostState): number | null {
  const { sides } = clusterSides(host);
  if (sides.length < 2) return null;
  const side = new Map(sides.flatMap((members, index) => members.map((member) => [member, index] as const)));
  const lost = new Map<string, number>();
  for (const [observer, views] of viewsIn(host.members)) {
    for (const [name, view] of views) {
      const [own, other] = [side.get(observer), side.get(name)];
      if (own === undefined || other === undefined || own === other || view.status !== 'dead') continue;
      const pair = [observer, name].toSorted().join('~');
      lost.set(pair, Math.min(lost.get(pair) ?? Infinity, view.since));
    }
  }
  return lost.size === 0 ? null : Math.max(...lost.values());
}

export function separateClusters({ members, lab }: HostState): Clusters {
  const ids = new Map(
    members.filter(answers).flatMap(({ name, clusterId }) => (clusterId === null ? [] : [[name, clusterId] as const])),
  );
  return lab.status === 'running' && new Set(ids.values()).size > 1 ? ids : new Map();
}

/** For example, `network partition` or `three clusters`. Null if the members are together. */
export function partedText(host: HostState): string | null {
  const [sides, clusters] = [clusterSides(host).sides.length, new Set(separateClusters(host).values()).size];
  if (clusters > 1) return `${inWords(clusters)} clusters`;
  return sides > 1 ? 'network partition' : null;
}
