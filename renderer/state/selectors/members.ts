/**
 * Derives what the UI shows for each member. The ring shows the member's status as seen by the other members
 * (sides.ts). The badge shows what actually happened to its process. The two can differ, which is exactly what the lab
 * is meant to demonstrate.
 */
import { memberFaultsOf } from '../../../electron/contract/member-faults.ts';
import type { MemberFaults } from '../../../member/api/member-faults.ts';
import type {
  HostState,
  LabMember,
  MemberStatusName,
  MemberView,
  ProcessState,
} from '../../../electron/contract/state.ts';
import {
  answers,
  clusterSides,
  hasAnswered,
  isOutdated,
  separateClusters,
  splitSince,
  viewOf,
  witnessesOf,
  type RingStatus,
} from './sides.ts';
import { numberOf } from './words.ts';

/**
 * `unknown`: no member is responding, so the status can't be determined. `ghost`: a slot on the map whose process has
 * never been started.
 */
export type MapStatus = RingStatus | 'starting' | 'ghost';

/** Why a process is not running normally. The cause may be an injected fault or a real failure. */
export type Badge = 'crashed' | 'frozen' | 'stopped' | 'failed';

export interface MemberFacts {
  readonly name: string;
  readonly number: string;
  readonly id: string | null;
  readonly status: MapStatus;
  readonly process: ProcessState;
  /** True if it runs, but serves only its own computer. */
  readonly isProtected?: boolean | undefined;
  readonly badge: Badge | null;
  readonly byFault: boolean;
  readonly faults: MemberFaults;
  /** Whether data reaches it. A lab sends the data itself, but a connection has only the member's word. */
  readonly isFed: boolean;
  /**
   * The members that report this status. During a network split, only members on this member's own side count. If it
   * belongs to no side (for example, because it has crashed), the largest side counts (see `witnessesOf`).
   */
  readonly believedBy: readonly string[];
  /**
   * When the status began, in wall-clock milliseconds. `suspect` and `dead` begin as soon as one member reports that
   * status. `alive` begins once all members agree.
   */
  readonly since: number;
  /** For a suspect: the earliest time at which another member will declare it dead. */
  readonly deadAt: number | null;
  /** For a suspect: when the countdown to `deadAt` began. */
  readonly suspectSince: number | null;
}

interface ViewOf {
  readonly observer: LabMember;
  readonly view: MemberView;
}

/** What each responding member believes about the member called `name`. */
function viewsAbout(host: HostState, name: string): readonly ViewOf[] {
  const found: ViewOf[] = [];
  for (const observer of host.members) {
    if (observer.name === name || !answers(observer)) continue;
    const view = viewOf(host, observer.name, name);
    if (view !== undefined) found.push({ observer, view });
  }
  return found;
}

export function memberFacts(host: HostState, member: LabMember): MemberFacts {
  const { sides, rings } = clusterSides(host);
  const witnesses = witnessesOf(member.name, sides);
  const views = viewsAbout(host, member.name).filter(({ observer }) => witnesses.includes(observer.name));
  const status = statusOf(member, rings.get(member.name) ?? 'unknown', views);
  const believers = views.filter(({ view }) => view.status === status);
  const first =
    status === 'suspect'
      ? believers
          .filter(({ view }) => view.deadAt !== null)
          .toSorted((a, b) => (a.view.deadAt ?? 0) - (b.view.deadAt ?? 0))[0]
      : undefined;
  const faults = memberFaultsOf(host.faults, member.name);
  return {
    name: member.name,
    number: numberOf(member.name),
    id: member.id,
    status,
    process: member.process,
    isProtected: member.isProtected,
    badge: badgeOf(member.process),
    byFault: member.byFault,
    faults,
    isFed:
      member.process === 'running' && (host.connection === null ? !faults.isDataCut : member.report?.tasks?.fed !== 0),
    believedBy: believers.map(({ observer }) => observer.name),
    since: sinceOf(member, status, believers),
    deadAt: first?.view.deadAt ?? null,
    suspectSince: first?.view.since ?? null,
  };
}

export function allMembers(host: HostState): readonly MemberFacts[] {
  return host.members.map((member) => memberFacts(host, member));
}

/**
 * After a restart, the other members may still consider this member dead. Its status is `starting` until they detect
 * that it is back.
 */
function statusOf(member: LabMember, ring: RingStatus, views: readonly ViewOf[]): MapStatus {
  if (member.process === 'starting') return ring === 'alive' || ring === 'suspect' ? ring : 'starting';
  const isUnheard = views.length > 0 && views.every(({ view }) => isOutdated(view, member));
  return isUnheard ? 'starting' : ring;
}

function badgeOf(process: ProcessState): Badge | null {
  return process === 'starting' || process === 'running' || process === 'unreachable' ? null : process;
}

function sinceOf(member: LabMember, status: MapStatus, believers: readonly ViewOf[]): number {
  const times = believers.map(({ view }) => view.since);
  if (times.length === 0) return member.processSince;
  if (status === 'alive') return Math.max(...times);
  // Members across a split may have believed it dead long before its process went down. Until then, it was shown alive.
  return Math.max(Math.min(...times), badgeOf(member.process) === null ? 0 : member.processSince);
}

/** True for a remote member that the app can't reach, and that no other member misses. It may still be running. */
export function isOutOfReach({ status, process }: Pick<MemberFacts, 'status' | 'process'>): boolean {
  return process === 'unreachable' && (status === 'unknown' || status === 'alive');
}

/** The status to draw. A member that is out of reach is never green, because its own problems are unknown. */
export function shownStatus(facts: Pick<MemberFacts, 'status' | 'process'>): MapStatus {
  return isOutOfReach(facts) ? 'unknown' : facts.status;
}

export function carriesOn(facts: MemberFacts): boolean {
  return facts.status === 'alive' && facts.badge === null;
}

export type Cell =
  | { readonly kind: 'self' }
  | { readonly kind: 'silent' }
  | { readonly kind: 'none' }
  | { readonly kind: 'view'; readonly status: MemberStatusName; readonly differs: boolean };

interface MatrixRow {
  readonly observer: string;
  /**
   * True for the first member of each side of a split, except the first side. A dividing line is drawn before its row
   * and its column.
   */
  readonly startsSide: boolean;
  readonly cells: readonly Cell[];
}

export interface Matrix {
  /** Rows and columns are in the same order, grouped by the sides of a split. */
  readonly rows: readonly MatrixRow[];
  /**
   * `agreed` means that every member has responded and all have the same view. Null means that no disagreement is
   * known, but some members have not responded, or are in another cluster.
   */
  readonly verdict: 'agreed' | 'differs' | 'split' | null;
  /** When the members began to agree or disagree, or when the cluster split. Null if there are no views. */
  readonly since: number | null;
  /** The members whose status is disputed. */
  readonly disputed: readonly string[];
}

/**
 * Builds the matrix of what each member believes about the others. A status is disputed if running members disagree
 * about it. The opinion of a member that is cut off from the others counts too.
 */
export function beliefMatrix(host: HostState): Matrix {
  const { sides } = clusterSides(host);
  const disputed = host.members
    .filter((member) => isDisputed(viewsAbout(host, member.name).filter(({ observer }) => hasAnswered(observer))))
    .map((member) => member.name);
  const isSplit = sides.length > 1;
  const grouped = isSplit ? sides.flat() : host.members.map((member) => member.name);
  const order = host.members.toSorted((a, b) => placeIn(grouped, a.name) - placeIn(grouped, b.name));
  const rows = order.map((observer) => ({
    observer: observer.name,
    startsSide: isSplit && sides.slice(1).some((side) => side[0] === observer.name),
    cells: order.map((target) => cellOf(host, observer, target, disputed)),
  }));
  const stamps = host.members.flatMap((member) => viewsAbout(host, member.name).map(({ view }) => view.since));
  const agreed = host.members.every((one) => hasAnswered(one) && one.clusterId === host.members[0]?.clusterId)
    ? 'agreed'
    : null;
  const verdict = isSplit && separateClusters(host).size === 0 ? 'split' : disputed.length > 0 ? 'differs' : agreed;
  return { rows, verdict, since: splitSince(host) ?? matrixSince(host, disputed, stamps), disputed };
}

/** Members that are not on any side of a split are sorted last. */
function placeIn(order: readonly string[], name: string): number {
  const place = order.indexOf(name);
  return place < 0 ? order.length : place;
}

function matrixSince(host: HostState, disputed: readonly string[], stamps: readonly number[]): number | null {
  if (stamps.length === 0) return null;
  if (disputed.length === 0) return Math.max(...stamps);
  return Math.min(...disputed.map((name) => disputeSince(viewsAbout(host, name))));
}

/**
 * When the members began to disagree about one member. The oldest view is the baseline, and the disagreement began with
 * the first view that has a different status.
 */
function disputeSince(views: readonly ViewOf[]): number {
  const oldest = views.toSorted((a, b) => a.view.since - b.view.since)[0];
  const others = views.filter(({ view }) => view.status !== oldest?.view.status);
  const began = Math.min(...others.map(({ view }) => view.since));
  // Nobody disagreed with a member while it was down or frozen.
  const back = (side: readonly ViewOf[]): number => Math.min(...side.map(({ observer }) => observer.processSince));
  return Math.max(began, back(others), back(views.filter((one) => !others.includes(one))));
}

function isDisputed(views: readonly ViewOf[]): boolean {
  const first = views[0];
  return first !== undefined && views.some(({ view }) => view.status !== first.view.status);
}

function cellOf(host: HostState, observer: LabMember, target: LabMember, disputed: readonly string[]): Cell {
  if (observer.name === target.name) return { kind: 'self' };
  if (!answers(observer)) return { kind: 'silent' };
  const view = viewOf(host, observer.name, target.name);
  return view === undefined
    ? { kind: 'none' }
    : { kind: 'view', status: view.status, differs: disputed.includes(target.name) };
}
