/** The random options for one simulator run, all derived from its seed. */
import { randomBelow, randomFloat, type Random } from '../base/cores/random.ts';
import { goodLink, type LinkQuality } from './sim-network.ts';
import type { HandlerBehaviour } from './sim-receiver.ts';
import type { ClockSkew } from '../daemon/compose/virtual/sim-process.ts';

const faultKinds = [
  'crash',
  'stop',
  'freeze',
  'stall',
  'cut',
  'one-way-cut',
  'break',
  'hanging-rpc',
  'slow-disk',
  'clock-jump',
  'clock-leap',
  'membership',
  'receiver',
] as const;

export type FaultKind = (typeof faultKinds)[number];

export interface DrawnOptions {
  readonly members: number;
  /** The number of members that start outside the cluster and may be added later. */
  readonly spares: number;
  readonly redundancy: number;
  readonly delayPerMemberMs: number;
  readonly fullSyncIntervalMs: number;
  readonly faults: readonly FaultKind[];
  readonly link: LinkQuality;
  readonly handlers: HandlerBehaviour;
  readonly eventEveryMs: number;
  /** The average time between two changes of a `stateChangesOnly` alert's level. */
  readonly changeEveryMs: number;
  /** Whether the members give the same change different timestamps. */
  readonly areTimesUnaligned: boolean;
  readonly keptTombstones: number;
  /** Length of each event's details in characters. */
  readonly detailsLength: number;
  readonly safetyMs: number;
  readonly faultEveryMs: number;
}

/**
 * The length of a simulator run. Short runs are fast enough for the unit tests to include a hundred of them. Long runs
 * have longer waits and more faults.
 */
export type RunLength = 'short' | 'long';

export function drawOptions(random: Random, length: RunLength): DrawnOptions {
  const below = (limit: number): number => randomBelow(random, limit);
  const chance = (share: number): boolean => randomFloat(random) < share;
  // In a calm run the members and their links work, so nothing may be repeated or out of order.
  const isCalm = chance(0.25);
  const isLossy = !isCalm && chance(0.4);
  const sizes = length === 'short' ? [2, 3, 3, 3, 3, 3, 4] : [2, 3, 3, 3, 4, 4, 5];
  const members = sizes[below(sizes.length)] ?? 3;
  const delayPerMemberMs = [500, 1_000, 2_000, 3_000][below(4)] ?? 2_000;
  const areHandlersSlow = chance(0.2);
  // Whether the alert receiver is too slow, so that events queue up at the first owner.
  const isReceiverSlow = chance(0.15);
  const areEventsLarge = chance(0.1);
  return {
    members,
    spares: isCalm ? 0 : below(2),
    redundancy: below(4),
    delayPerMemberMs,
    fullSyncIntervalMs: length === 'short' ? 6_000 : 20_000,
    faults: faultKinds.filter((kind) => (kind === 'receiver' ? chance(0.6) : !isCalm && chance(0.35))),
    link: isLossy
      ? {
          lossRate: randomFloat(random) * 0.2,
          duplicateRate: randomFloat(random) * 0.1,
          minLatencyMs: 0.5,
          jitterMs: 1 + below(60),
        }
      : goodLink,
    handlers: {
      minMs: isReceiverSlow ? delayPerMemberMs / 2 : 1,
      jitterMs: areHandlersSlow ? delayPerMemberMs : Math.min(60, delayPerMemberMs / 10),
      failureRate: chance(0.3) ? 0.2 : 0,
    },
    eventEveryMs: [areEventsLarge ? 200 : 50, 200, 500, 1_000][below(4)] ?? 200,
    changeEveryMs: [800, 2_000, 6_000][below(3)] ?? 2_000,
    areTimesUnaligned: chance(0.5),
    keptTombstones: chance(0.7) ? 1 : 500,
    detailsLength: areEventsLarge ? 100_000 : 0,
    safetyMs: length === 'short' ? 6_000 + below(8_000) : 25_000 + below(40_000),
    faultEveryMs: length === 'short' ? 800 + below(2_500) : 1_500 + below(6_000),
  };
}

/** Adds clock skew: each clock runs slightly fast or slow, and is off by up to two seconds. */
export function drawSkew(random: Random): ClockSkew {
  return {
    rate: 1 + (randomFloat(random) - 0.5) / 1_000,
    wallOffsetMs: Math.round((randomFloat(random) - 0.5) * 4_000),
  };
}

/** The longest time that a member can be suspect in a cluster of this size (membership.md#the-life-of-a-failure). */
export function suspicionMaxMs(members: number): number {
  return members <= 3 ? 4_000 : 24_000;
}
