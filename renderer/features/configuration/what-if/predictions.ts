/**
 * Predicts how a cluster behaves with the given settings. The constants were fitted to measurements on clusters of 3, 5
 * and 8 members.
 */
import { parseGoDuration } from '../../../../member/base/time/duration.ts';
import type { Measurement } from '../../../../electron/contract/configuration.ts';

export interface ClusterSettings {
  /** The number of owners per topic. 0 means that every member is an owner. */
  readonly redundancy: number;
  readonly delayMs: number;
  readonly gossipIntervalMs: number;
  readonly gossipMembers: number;
  readonly syncIntervalMs: number;
}

export type SettingName = keyof ClusterSettings;

export const settingPaths: Readonly<Record<SettingName, string>> = {
  redundancy: 'alert.redundancy',
  delayMs: 'alert.delay-per-member',
  gossipIntervalMs: 'cluster.gossip-interval',
  gossipMembers: 'cluster.gossip-members',
  syncIntervalMs: 'cluster.gossip-sync-interval',
};

/** The defaults, used when the file specifies 0. */
const usual: ClusterSettings = {
  redundancy: 0,
  delayMs: 10_000,
  gossipIntervalMs: 200,
  gossipMembers: 3,
  syncIntervalMs: 30_000,
};

/** Reads the settings from values as they are written in TOML. */
export function settingsFrom(valueOf: (path: string) => string | undefined): ClusterSettings {
  const read = (name: SettingName): number => {
    const text = valueOf(settingPaths[name]) ?? '0';
    const number = /^["']/.test(text) ? Number((parseGoDuration(text.slice(1, -1)) ?? 0n) / 1_000_000n) : Number(text);
    return number === 0 || !Number.isFinite(number) ? usual[name] : number;
  };
  return {
    redundancy: read('redundancy'),
    delayMs: read('delayMs'),
    gossipIntervalMs: read('gossipIntervalMs'),
    gossipMembers: read('gossipMembers'),
    syncIntervalMs: read('syncIntervalMs'),
  };
}

export interface Prediction {
  readonly owners: number;
  readonly suspectedAfterMs: number;
  readonly deadAfterMs: number;
  /**
   * How long the second owner takes to deliver an alert when the first has crashed. Null if the topic has only one
   * owner; the alert then waits until that owner restarts.
   */
  readonly secondDeliversAfterMs: number | null;
  readonly latestDeliveryMs: number | null;
  readonly newsWithinMs: number;
  readonly packetsPerSecond: number;
  readonly bytesPerSecond: number;
  readonly copiesPerEvent: number;
}

/** The time from a crash until the member is suspected: the wait for the next probe, plus the probe itself. */
const suspectedAfterMs = 1_800;
const suspicionMs = 4_000;
/** Each member sends one probe and one reply per second. */
const packetsPerSecond = 2;
const packetBytes = 104.5;
/** The size of a full sync between two members, counting both directions. */
const syncBytes = (members: number): number => 460 + 166 * members;

export function ownersOf({ redundancy }: ClusterSettings, members: number): number {
  return redundancy === 0 ? members : Math.min(redundancy, members);
}

/**
 * The worst-case delay before the owner with this rank delivers, if all owners ahead of it crash. The second owner
 * waits for `delayMs` or until the first is declared dead, whichever comes first. Later owners are assumed to wait the
 * full `delayMs` for each owner ahead of them, because confirming several deaths at once may take longer than that.
 */
export function turnAfterMs(rank: number, delayMs: number, deadAfterMs: number): number {
  return rank === 1 ? Math.min(delayMs, deadAfterMs) : rank * delayMs;
}

export function predict(settings: ClusterSettings, members: number): Prediction {
  const { delayMs, gossipIntervalMs, gossipMembers, syncIntervalMs } = settings;
  const owners = ownersOf(settings, members);
  const deadAfterMs = suspectedAfterMs + suspicionMs * Math.max(1, Math.log10(members)) + gossipIntervalMs / 2;
  return {
    owners,
    suspectedAfterMs,
    deadAfterMs,
    secondDeliversAfterMs: owners < 2 ? null : turnAfterMs(1, delayMs, deadAfterMs),
    latestDeliveryMs: owners < 2 ? null : turnAfterMs(owners - 1, delayMs, deadAfterMs),
    newsWithinMs: gossipIntervalMs * Math.max(1, Math.ceil(Math.log(members) / Math.log(gossipMembers + 1))),
    packetsPerSecond,
    bytesPerSecond: packetsPerSecond * packetBytes + syncBytes(members) / (syncIntervalMs / 1_000),
    copiesPerEvent: owners * (members - 1),
  };
}

export type Measured = Omit<Prediction, 'owners' | 'suspectedAfterMs' | 'latestDeliveryMs' | 'copiesPerEvent'>;

/**
 * Summarises a measurement. The times to detect a crash and to deliver are medians over several crashes, because the
 * delay between a crash and the next probe is random.
 */
export function measuredValues({ crashes, traffic }: Measurement, { syncIntervalMs }: ClusterSettings): Measured {
  const deliveries = crashes.flatMap(({ deliveredAfterMs }) => deliveredAfterMs ?? []);
  return {
    deadAfterMs: median(crashes.map((crash) => crash.deadAfterMs)),
    secondDeliversAfterMs: deliveries.length === 0 ? null : median(deliveries),
    newsWithinMs: Math.max(0, ...crashes.map(({ newsAfterMs }) => newsAfterMs ?? 0)),
    packetsPerSecond: traffic.packetsPerSecond,
    bytesPerSecond: traffic.packetBytesPerSecond + traffic.bytesPerSync / (syncIntervalMs / 1_000),
  };
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}

/** The newest measurement that was taken with the same settings and the same number of members. */
export function measurementOf(
  measurements: readonly Measurement[],
  settings: ClusterSettings,
  members: number,
): Measurement | null {
  const key = JSON.stringify({ ...settings, redundancy: ownersOf(settings, members) });
  const isSame = (one: Measurement): boolean => {
    const own = settingsFrom((path) => one.settings[path]);
    return one.members === members && JSON.stringify({ ...own, redundancy: ownersOf(own, members) }) === key;
  };
  return measurements.findLast(isSame) ?? null;
}

/**
 * How far a measurement is from its prediction, as a fraction. If the prediction is an upper bound, a lower measurement
 * counts as 0.
 */
export function deviation(predicted: number, measured: number, isLimit: boolean): number {
  const off = (measured - predicted) / predicted;
  return isLimit ? Math.max(0, off) : off;
}

export const allowedDeviation = 0.2;
