/** A wrong clock and missing data on one member, with the command line and the words for each. */
import { z } from 'zod';
import type { MemberFaults } from '../../member/api/member-faults.ts';
import { formatGoDuration, lengthText } from '../../member/base/time/duration.ts';
import type { ActiveFault } from './state.ts';

export const memberFaultKinds = ['clock', 'no-data'] as const;

export const mostClockErrorMs = 86_400_000;

/** Sets one of a member's faults, or ends it with 0 or false. */
export const memberChange = z.union([
  z.strictObject({ clockAheadMs: z.number().int().min(-mostClockErrorMs).max(mostClockErrorMs) }),
  z.strictObject({ isDataCut: z.boolean() }),
]);
export type MemberChange = z.infer<typeof memberChange>;

export function isMemberFault(kind: string): kind is (typeof memberFaultKinds)[number] {
  return kind === 'clock' || kind === 'no-data';
}

export function memberFaultsOf(faults: readonly ActiveFault[], name: string): MemberFaults {
  const own = faults.filter(({ members }) => members[0] === name);
  return {
    clockAheadMs: own.find(({ kind }) => kind === 'clock')?.aheadMs ?? 0,
    isDataCut: own.some(({ kind }) => kind === 'no-data'),
  };
}

/** The changes that end these faults. */
export function healingOf({ clockAheadMs, isDataCut }: MemberFaults): readonly MemberChange[] {
  return [...(clockAheadMs === 0 ? [] : [{ clockAheadMs: 0 }]), ...(isDataCut ? [{ isDataCut: false }] : [])];
}

export function memberCommand(name: string, change: MemberChange): string {
  if ('isDataCut' in change) return `kapacitor-lab fault data ${name} ${change.isDataCut ? 'none' : 'ok'}`;
  const ms = change.clockAheadMs;
  const error = formatGoDuration(BigInt(Math.abs(ms)) * 1_000_000n)
    .replace(/(?<=[mh])0s$/, '')
    .replace(/h0m$/, 'h');
  return `kapacitor-lab fault clock ${name} ${ms === 0 ? 'ok' : `${directionOf(ms)} ${error}`}`;
}

const directionOf = (aheadMs: number): string => (aheadMs > 0 ? 'ahead' : 'behind');

/** For example, `5 min ahead`. */
export function clockError(aheadMs: number): string {
  return `${lengthText(Math.abs(aheadMs))} ${directionOf(aheadMs)}`;
}

/** Such as `+5 min` for a clock that is ahead. */
export function signedClockError(aheadMs: number): string {
  return `${aheadMs > 0 ? '+' : '−'}${lengthText(Math.abs(aheadMs))}`;
}

export function memberSentence(name: string, change: MemberChange): string {
  if ('isDataCut' in change) return `${name} gets ${change.isDataCut ? 'no data' : 'data again'}.`;
  return `The clock of ${name} is ${change.clockAheadMs === 0 ? 'right again' : clockError(change.clockAheadMs)}.`;
}
