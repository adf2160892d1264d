/** The system's clocks, in the units that the member's cores use. */
import type { Millis } from '../../base/time/deadline.ts';
import { localZone } from '../../base/time/time-zone.ts';
import { systemZone } from './system-zone.ts';

let aheadMs = 0;

/** Makes the wall clock wrong, as a lab's fault. The monotonic clock stays right, as it does when a machine's time is set. */
export function setClockAhead(ms: number): void {
  aheadMs = ms;
}

export const systemClock = {
  /** Monotonic milliseconds. This clock keeps advancing while the process is frozen. */
  nowMs: (): Millis => performance.now(),
  /** Milliseconds since 1970. May jump. */
  wallMs: (): number => Date.now() + aheadMs,
  /** Nanoseconds since 1970, but with only millisecond precision. */
  wallNs: (): bigint => BigInt(Date.now() + aheadMs) * 1_000_000n,
  /** The machine's time zone, or the one set in the TZ variable. */
  zone: localZone(() => systemZone(process.env['TZ'], Date.now())?.names ?? new Map()),
} as const;
