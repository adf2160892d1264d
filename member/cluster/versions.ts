import { err, ok, type Result } from '../base/result.ts';

/** The range of protocol versions that a member supports, from `min` to `max` inclusive. */
export interface VersionRange {
  readonly min: number;
  readonly max: number;
}

/** The protocol versions that a member announces (rule D7). */
export interface VersionRanges {
  readonly rpc: VersionRange;
  readonly metadata: VersionRange;
  readonly store: VersionRange;
}

export type VersionedService = keyof VersionRanges;

export const ownVersionRanges: VersionRanges = {
  // Version 1 of the RPC protocol is not supported, because it did not use TLS.
  rpc: { min: 2, max: 2 },
  metadata: { min: 1, max: 1 },
  store: { min: 1, max: 1 },
};

export interface VersionMismatch {
  readonly service: VersionedService;
  readonly ours: VersionRange;
  readonly theirs: VersionRange;
}

/** Returns an error for the first service where the two members have no version in common. */
export function findVersionMismatch(ours: VersionRanges, theirs: VersionRanges): Result<void, VersionMismatch> {
  for (const service of ['rpc', 'metadata', 'store'] as const) {
    const ranges = { ours: ours[service], theirs: theirs[service] };
    if (ranges.ours.max < ranges.theirs.min || ranges.theirs.max < ranges.ours.min) return err({ service, ...ranges });
  }
  return ok(undefined);
}

export function describeVersionMismatch({ service, ours, theirs }: VersionMismatch): string {
  return `no common ${service} version: this member speaks ${rangeText(ours)}, the other one ${rangeText(theirs)}`;
}

export function rangeText({ min, max }: VersionRange): string {
  return min === max ? `${min}` : `${min} to ${max}`;
}
