/** The system's clocks, in the units that the member's cores use. */
import type { Millis } from '../../base/deadline.ts';
import { localZone, type TimeZone } from '../../base/time-zone.ts';
import { zoneNames } from './zone-names.ts';

export interface SystemClock {
  /** Monotonic milliseconds. This clock keeps advancing while the process is frozen. */
  readonly nowMs: () => Millis;
  /** Milliseconds since 1970. May jump. */
  readonly wallMs: () => number;
  /** Nanoseconds since 1970, but with only millisecond precision. */
  readonly wallNs: () => bigint;
  /** The machine's time zone, or the one set in the TZ variable. */
  readonly zone: TimeZone;
}

export const systemClock: SystemClock = {
  nowMs: () => performance.now(),
  wallMs: () => Date.now(),
  wallNs: () => BigInt(Date.now()) * 1_000_000n,
  zone: localZone(zoneNames),
};
