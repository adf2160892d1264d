/** Compares the window's claims with what the simulated receiver has got. It reads kinds of claim, not words. */
import { isCorrection, type AlertAccount } from '../../electron/contract/alert-account.ts';
import type { Verdict } from '../../electron/contract/verdict/verdict.ts';
import type { Delivery } from '../../member/sim/sim-receiver.ts';
import type { Flow } from '../../renderer/state/selectors/alert-flow.ts';
import type { TopicScene } from '../../renderer/state/selectors/deliveries.ts';
import { eventCounts } from '../../renderer/state/selectors/event-counts.ts';
import { inboxFaults } from './watched-state.ts';
import { hosts, topic, type SimulatedCluster } from './simulated-cluster.ts';

export interface Truth {
  readonly cluster: SimulatedCluster;
  /** Without an inbox, the window learns of a delivery only from its sender, which may never report it. */
  readonly isRemote: boolean;
  /** The topic's owners, in the order of their ranks. */
  readonly owners: readonly string[];
}

/** An alert that is this late must be in the headline. */
const lateMs = 2_000;

const msOf = (timeNs: bigint): number => Number(timeNs / 1_000_000n);
export const failing = (checks: Readonly<Record<string, boolean>>): string[] =>
  Object.entries(checks).flatMap(([text, isFalse]) => (isFalse ? [text] : []));

function arrivalsOf({ cluster }: Truth, records: AlertAccount['twins']): readonly Delivery[] {
  return cluster.deliveries.filter(({ event }) =>
    records.some((one) => one.event === event.id && one.level === event.level && one.at === msOf(event.timeNs)),
  );
}

const runs = ({ cluster }: Truth, name: string): boolean =>
  cluster.world.members.get(name)?.process.state === 'running';

/** Whether this member's requests fail now, with a fault that the lab knows of. */
function isRefused({ cluster }: Truth, name: string): boolean {
  return [...cluster.world.receiver.faults].some(
    ({ mode, member, handler }) => mode in inboxFaults && handler === null && (member ?? name) === name,
  );
}

/** `all` are the accounts of all events. */
export function falseAccount(account: AlertAccount, all: readonly AlertAccount[], truth: Truth): readonly string[] {
  const { alert, fate, senders, times, takenOverBy, wait } = account;
  const alike = alikeTo(account, all);
  const got = arrivalsOf(
    truth,
    alike.flatMap(({ twins }) => twins),
  );
  const counted = alike.reduce((sum, other) => sum + other.times, 0);
  const from = got.map(({ member }) => member);
  const { owners } = truth;
  const computed = truth.cluster.computed.filter(
    ({ event }) => event.event === alert.event && event.level === alert.level,
  );
  return failing({
    'is delivered, but the receiver does not have it': fate === 'delivered' && (got.length === 0 || times === 0),
    'names a sender that the receiver has not heard from': senders.some((sender) => !from.includes(sender)),
    'counts more deliveries than the receiver has got': counted > got.length,
    'counts fewer deliveries than the inbox has got': !truth.isRemote && counted < got.length,
    'is not delivered, but the inbox has it':
      !truth.isRemote && fate !== 'delivered' && fate !== 'waiting' && times > 0,
    'is taken over, but the first owner has sent it':
      takenOverBy !== null && alike.length === 1 && !truth.isRemote && from.includes(owners[0] ?? ''),
    'is taken over by the first owner': takenOverBy !== null && takenOverBy === owners[0],
    'is held, but no silence covered it': fate === 'held' && !computed.some(({ isSilenced }) => isSilenced),
    'has no handler, but the topic has one for everything': fate === 'unmatched',
    'waits for the owners, but one is running': wait?.for === 'owners' && owners.some((name) => runs(truth, name)),
    'waits for the turn of a member that is down':
      wait?.for === 'turn' && wait.turns.some(({ member }) => !runs(truth, member)),
  }).map((text) => `${alert.level} ${alert.event} of ${alert.at} ${text}`);
}

/** In a calm cluster, a delivery is known to its owners by then. */
const reportedMs = 2_000;

/** For a connection that has missed a part of the past. It may call a delivered event unknown, but never undelivered. */
export function falseLoss({ alert, fate, twins }: AlertAccount, truth: Truth): readonly string[] {
  const { nowMs } = truth.cluster.world;
  const hasArrived = arrivalsOf(truth, twins).some(({ atMs }) => nowMs - atMs > reportedMs);
  const isCalledUndelivered = ['waiting', 'lost', 'failed'].includes(fate) && !isCorrection(alert);
  return hasArrived && isCalledUndelivered
    ? [`${alert.level} ${alert.event} of ${alert.at} is ${fate}, but the receiver has it`]
    : [];
}

/**
 * A correction repeats an event, and the receiver can't tell them apart. An event with several records can link several
 * corrections, so all that are linked are counted together.
 */
function alikeTo(account: AlertAccount, all: readonly AlertAccount[]): readonly AlertAccount[] {
  const found = new Set([account]);
  for (const { twins } of found)
    for (const other of all) if (other.twins.some((twin) => twins.some((own) => isAlike(own, twin)))) found.add(other);
  return [...found];
}

function isAlike(a: AlertAccount['alert'], b: AlertAccount['alert']): boolean {
  return a.event === b.event && a.level === b.level && a.at === b.at;
}

/** The counts of a lab. The receiver can't tell an event that came twice from two events with one level. */
export function falseCounts(all: readonly AlertAccount[], { cluster, isRemote }: Truth): readonly string[] {
  if (isRemote) return [];
  const { events, deliveries, duplicates } = eventCounts(all);
  const got = cluster.deliveries
    .map(({ event }) => event)
    .toSorted((a, b) => a.id.localeCompare(b.id) || msOf(a.timeNs) - msOf(b.timeNs));
  const changes = got.filter(({ id, level }, index) => got[index - 1]?.id !== id || got[index - 1]?.level !== level);
  const distinct = new Set(got.map(({ id, level, timeNs }) => `${id} ${level} ${timeNs}`));
  return failing({
    'have fewer events than the receiver has got changes': events < changes.length,
    'have other deliveries than the receiver': deliveries !== got.length,
    'have more duplicates than the receiver': duplicates > got.length - changes.length,
    'have no duplicate, but the receiver has one': duplicates === 0 && distinct.size < got.length,
  }).map((text) => `the counts ${text}`);
}

/** The hosts whose newest level is late: no silence covers it, and the receiver has neither it nor anything newer. */
export function owedHosts(cluster: SimulatedCluster, afterMs: number): readonly string[] {
  return hosts.filter((host) => {
    const own = cluster.computed.filter(({ event }) => event.event === host);
    const newest = own.toSorted((a, b) => msOf(a.event.timeNs) - msOf(b.event.timeNs)).at(-1);
    const got = cluster.deliveries.filter(({ event }) => event.id === host);
    // A stale request can set the receiver back. The members then have the same time to correct that.
    const since = Math.max(newest?.atMs ?? 0, got.at(-1)?.atMs ?? 0);
    if (newest === undefined || newest.isSilenced || cluster.world.nowMs - since < afterMs) return false;
    const { level, timeNs } = newest.event;
    return (got.at(-1)?.event.level ?? 'OK') !== level && !got.some(({ event }) => event.timeNs >= timeNs);
  });
}

const warnings: ReadonlySet<Flow['kind']> = new Set(['turn', 'waiting', 'undelivered', 'unknown']);

export function falseHeadline(flow: Flow, { state, problems }: Verdict, truth: Truth): readonly string[] {
  const { owners } = truth;
  // With no member running, the headline says just that.
  if (!truth.cluster.members.some(({ name }) => runs(truth, name))) return [];
  const areOwnersDown = owners.every((name) => !runs(truth, name));
  const blamesOwners = problems.some(({ code, subjects }) => code === 'owners-down' && subjects.includes(topic));
  const owed = owedHosts(truth.cluster, lateMs);
  const arrivals = 'account' in flow ? arrivalsOf(truth, flow.account.twins) : [];
  return failing({
    [`does not warn, although the receiver is owed ${owed.join(', ')}`]:
      owed.length > 0 && !warnings.has(flow.kind) && state !== 'failing',
    'says that no owner responds, but one does': blamesOwners && !areOwnersDown,
    'does not say that no owner responds': areOwnersDown && !blamesOwners,
    'says that alerts get through, without a delivery': flow.kind === 'through' && arrivals.length === 0,
    'says that the inbox lacks an alert that it has':
      !truth.isRemote && (flow.kind === 'undelivered' || flow.kind === 'held') && arrivals.length > 0,
  }).map((text) => `the headline (${flow.kind}) ${text}`);
}

export function falseMap({ owners, arrival }: TopicScene, flow: Flow, truth: Truth): readonly string[] {
  const sent = truth.cluster.deliveries.filter(({ event }) => event.id === arrival?.event).map(({ member }) => member);
  const isBlocked = !truth.isRemote && truth.owners.every((name) => !runs(truth, name) || isRefused(truth, name));
  const taker =
    flow.kind === 'through' && flow.account.alert.key === arrival?.key ? flow.account.takenOverBy : undefined;
  return owners.flatMap(({ name, role, tookOver, isRefused: isShownRefused }) =>
    failing({
      'delivers, but is down': role === 'delivers' && !runs(truth, name),
      'delivers, but the inbox refuses it': role === 'delivers' && !isShownRefused && isBlocked,
      'took over, but has sent nothing': tookOver !== null && !sent.includes(name),
      'took over, but the headline says otherwise': tookOver !== null && taker !== undefined && taker !== name,
    }).map((text) => `on the map, ${name} ${text}`),
  );
}
