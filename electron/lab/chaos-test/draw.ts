/**
 * Draws the random faults and alerts of a stir, which users know as a chaos test. The same seed and members always
 * give the same result.
 */
import { healthyLink, type LinkSettings } from '../../../member/api/link-settings.ts';
import { present } from '../../../member/base/errors/assert.ts';
import { randomBelow, seededRandom, shuffle, type Random } from '../../../member/base/cores/random.ts';
import { inboxFaultOf, inboxModes } from '../../contract/inbox-faults.ts';
import type { FaultChange } from '../../contract/fault-changes.ts';
import { stirMs } from '../../contract/stir.ts';

export interface StirStep {
  readonly afterMs: number;
  readonly change: FaultChange;
}

/** The level of one host's data changes at each of these times. It begins at `OK`. */
export interface HostLevels {
  readonly host: string;
  readonly changes: readonly { readonly afterMs: number; readonly level: (typeof levels)[number] }[];
}

export const levels = ['OK', 'WARNING', 'CRITICAL'] as const;

const kinds = ['crash', 'freeze', 'stop', 'isolate', 'mute', 'cut', 'delay', 'loss', 'inbox'] as const;
type Kind = (typeof kinds)[number];

/**
 * Only the inbox fails until then. Once members or links have faults, duplicates and a wrong order are allowed, so the
 * verdict could not tell whether retries keep the order.
 */
const inboxOnlyMs = 14_000;

/** No fault begins this close to the end. */
const lastStretchMs = 4_000;

interface ScheduledKind {
  readonly kind: Kind;
  readonly fromMs: number;
  readonly lengthMs: number;
}

/** Begins with a fault of the inbox. The time after it is divided into equal slots, and one fault begins in each. */
function drawSchedule(random: Random): readonly ScheduledKind[] {
  const deck: Kind[] = [...kinds, pick(random, kinds), pick(random, kinds)];
  shuffle(random, deck);
  const slotMs = (stirMs - inboxOnlyMs - lastStretchMs) / deck.length;

  return [
    { kind: 'inbox', fromMs: between(random, 1_000, 3_000), lengthMs: between(random, 5_000, 8_000) },
    ...deck.map((kind, slot) => ({
      kind,
      fromMs: Math.round(inboxOnlyMs + slot * slotMs) + between(random, 0, slotMs),
      lengthMs: between(random, 3_000, 18_000),
    })),
  ];
}

/** Each kind of fault occurs at least once. Faults overlap, but never on the same process, link or inbox. */
export function drawFaults(seed: number, members: readonly string[]): readonly StirStep[] {
  const random = seededRandom(seed);
  const faults = drawSchedule(random).map((scheduled) => ({
    ...scheduled,
    ...drawFault(scheduled.kind, random, members),
  }));

  const steps = faults.flatMap(({ fromMs, lengthMs, begin, end, targets }, index): StirStep[] => {
    const nextOnTarget = faults
      .slice(index + 1)
      .find((later) => later.targets.some((target) => targets.includes(target)));
    const toMs = Math.min(fromMs + lengthMs, nextOnTarget?.fromMs ?? stirMs, stirMs);

    return [
      { afterMs: fromMs, change: begin },
      { afterMs: toMs, change: end },
    ];
  });
  return steps.toSorted((a, b) => a.afterMs - b.afterMs);
}

const slowInboxMs = 3_000;

interface DrawnFault {
  readonly begin: FaultChange;
  readonly end: FaultChange;
  /** What the fault occupies: a process, directions of links, or the inbox. */
  readonly targets: readonly string[];
}

function drawFault(kind: Kind, random: Random, members: readonly string[]): DrawnFault {
  const name = pick(random, members);
  const others = members.filter((member) => member !== name);
  const onePeer = [pick(random, others)];

  const link = (peers: readonly string[], ways: 'one way' | 'both ways', part: Partial<LinkSettings>): DrawnFault => {
    const links = peers.flatMap((to) => [{ from: name, to }, ...(ways === 'one way' ? [] : [{ from: to, to: name }])]);
    return {
      begin: { name: 'link.fault', input: { links, fault: { ...healthyLink, ...part } } },
      end: { name: 'link.fault', input: { links, fault: null } },
      targets: links.map(({ from, to }) => `${from} ${to}`),
    };
  };

  switch (kind) {
    case 'crash':
    case 'freeze':
    case 'stop':
      return {
        begin: { name: `member.${kind}`, input: { name } },
        end: { name: kind === 'freeze' ? 'member.thaw' : 'member.start', input: { name } },
        targets: [name],
      };
    case 'isolate':
      return link(others, 'both ways', { cut: true });
    case 'mute':
      return link(others, 'one way', { cut: true });
    case 'cut':
      return link(onePeer, pick(random, ['both ways', 'one way'] as const), { cut: true });
    case 'delay':
      return link(onePeer, 'both ways', { delayMs: pick(random, [100, 300, 800]) });
    case 'loss':
      return link(onePeer, 'both ways', { loss: pick(random, [0.1, 0.3, 0.6]) });
    case 'inbox': {
      // Two times out of three, the inbox fails for all members, which null stands for.
      const member = pick(random, [null, null, name]);
      return {
        begin: { name: 'faults.inbox', input: { member, fault: inboxFaultOf(pick(random, inboxModes), slowInboxMs) } },
        end: { name: 'faults.inbox', input: { member, fault: null } },
        targets: ['inbox'],
      };
    }
  }
}

export function drawLevels(seed: number): readonly HostLevels[] {
  // The seed is inverted, so that the levels don't get the same random numbers as the faults.
  const random = seededRandom(~seed);
  return ['db', 'web', 'mail'].map((host) => ({ host, changes: drawLevelChanges(random) }));
}

function drawLevelChanges(random: Random): HostLevels['changes'] {
  const changes: HostLevels['changes'][number][] = [];

  for (let afterMs = between(random, 500, 4_000); afterMs < stirMs; afterMs += between(random, 2_000, 8_000)) {
    const before = changes.at(-1)?.level ?? 'OK';
    const otherLevels = levels.filter((level) => level !== before);
    changes.push({ afterMs, level: pick(random, otherLevels) });
  }
  return changes;
}

function pick<Item>(random: Random, items: readonly Item[]): Item {
  // An item may be null, so each is wrapped.
  const wrapped = items.map((item) => ({ item }));
  return present(wrapped[randomBelow(random, items.length)], 'something to draw').item;
}

/** A time in steps of 100 ms. */
function between(random: Random, fromMs: number, toMs: number): number {
  return fromMs + 100 * randomBelow(random, Math.floor((toMs - fromMs) / 100));
}
