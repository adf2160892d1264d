/** What a copy that follows production asks of the program that reads InfluxDB, and what that reports (rollout.md). */
import { z } from 'zod';
import { backtestJob, type ScriptVersion } from './backtest.ts';
import type { MeasurementName, TimedLines } from '../../../member/api/lab-store.ts';

/** Added to each point's time. Otherwise a point would be too old for a short query when the lab gets it. */
export const followDelayMs = 120_000;

export const followLimits = {
  measurements: 50,
  pointsPerMinute: 60_000,
  bytesPerMinute: 16_000_000,
  historyPoints: 300_000,
};

/** Of a measurement that has one of the `tags`, only the series with that value are read. */
export const followSource = backtestJob
  .pick({ influx: true, skipVerify: true })
  .extend({ tags: z.record(z.string(), z.string()) });

export const unfedTask = z.object({ task: z.string(), reason: z.string() });

export const followCost = z.object({
  measurements: z.number(),
  pointsPerMinute: z.number(),
  bytesPerMinute: z.number(),
  historyPoints: z.number(),
  unfed: z.array(unfedTask),
});

export type FollowSource = z.infer<typeof followSource>;
export type FollowCost = z.infer<typeof followCost>;
export type UnfedTask = z.infer<typeof unfedTask>;

export interface FollowJob extends FollowSource {
  /** `estimate` only counts. `first` counts, and reads the history too. */
  readonly step: 'estimate' | 'first' | 'next';
  readonly tasks: readonly ScriptVersion[];
  readonly fromMs: number;
  readonly toMs: number;
  /** What has exceeded the limits in an earlier round. It is not read again. */
  readonly leftOut: readonly MeasurementName[];
}

/** The lines of one measurement in one second. */
export interface FollowedSecond extends MeasurementName {
  readonly second: number;
  readonly lines: readonly string[];
}

/** Its times include the delay. */
export interface FollowedRound {
  readonly cost: FollowCost;
  /** The measurements that were read, and from which time. */
  readonly read: readonly (MeasurementName & { readonly fromMs: number })[];
  readonly leftOut: readonly MeasurementName[];
  readonly history: readonly TimedLines[];
  readonly seconds: readonly FollowedSecond[];
}

export const measurementKey = ({ db, rp, name }: MeasurementName): string => JSON.stringify([db, rp, name]);
