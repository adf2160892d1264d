/** The faults of a plain run, as data. `fault-injector.ts` plays them. */
import type { Dice } from './dice.ts';
import type { FaultKind } from './drawn-options.ts';
import type { ReceiverFault } from './sim-receiver.ts';

/** A `pause` is a freeze that the member's clocks don't show. With a `skip`, the member misses one write. */
export type PlannedKind = FaultKind | 'pause' | 'skip';

/** Members are named by their index. If the member is not running then, nothing happens. */
export type PlannedFault = { readonly member: number } & (
  | { readonly kind: keyof typeof lengthsMs; readonly ms: number }
  | { readonly kind: 'cut' | 'one-way-cut'; readonly ms: number; readonly others: readonly number[] }
  /** `member` adds `other` if that is outside its cluster, and removes it otherwise. */
  | { readonly kind: 'membership'; readonly other: number }
  | { readonly kind: 'skip' }
  | ({ readonly kind: 'receiver'; readonly ms: number; readonly isForAll: boolean } & Omit<ReceiverFault, 'member'>)
);

/** For the faults of clocks, this is the jump. */
const lengthsMs = {
  crash: [100, 15_000],
  stop: [100, 15_000],
  freeze: [600, 20_000],
  pause: [600, 20_000],
  stall: [20, 480],
  break: [1_000, 8_000],
  'hanging-rpc': [1_000, 15_000],
  'slow-disk': [1_000, 8_000],
  'clock-jump': [-20_000, 20_000],
  'clock-leap': [3_600_000, 3 * 3_600_000],
} as const;

export function drawFault(dice: Dice, kind: PlannedKind, memberCount: number): PlannedFault {
  const member = dice.between(0, memberCount - 1);
  switch (kind) {
    case 'cut':
    case 'one-way-cut': {
      const others = [...Array(memberCount).keys()].filter((other) => other !== member && dice.chance(0.6));
      return { kind, member, ms: dice.between(300, 20_000), others };
    }
    case 'membership':
      // The spare is the last one.
      return { kind, member, other: dice.chance(0.4) ? memberCount - 1 : dice.between(0, memberCount - 1) };
    case 'skip':
      return { kind, member };
    case 'receiver': {
      const mode = dice.pick(['down', 'status-503', 'status-429', 'status-403', 'hang'] as const);
      const [isForAll, handler] = [mode !== 'status-403' && dice.chance(0.5), dice.chance(0.3) ? 'stable-2/tcp' : null];
      return { kind, member, ms: dice.between(500, 15_000), mode, isForAll, handler };
    }
    default:
      return { kind, member, ms: dice.between(lengthsMs[kind][0], lengthsMs[kind][1]) };
  }
}
