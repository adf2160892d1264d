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

export const ownVersionRanges: VersionRanges = {
  // RPC 2 is that of release 0.1.0, 3 of 0.2.0, 4 of 0.3.0 and 5 of 0.4.0. RPC 1 did not use TLS, so it is not supported.
  rpc: { min: 2, max: 5 },
  metadata: { min: 1, max: 1 },
  store: { min: 1, max: 5 },
};

/** The RPC version from which members give second opinions and know state-only events. */
export const opinionsVersion = 3;

/** The RPC version from which members order events by their place, and let recovered alerts expire. */
export const placesVersion = 4;

/** The RPC version from which members report their setup. */
export const setupsVersion = 4;
/** The RPC version from which a setup names the tasks that have handlers in their scripts. */
export const inlineTasksVersion = 5;
/** The RPC version from which members share the events that they hold back. */
export const heldVersion = 5;
/** The RPC version from which members know the handlers' options in `handlers/newer-options.ts`. */
export const newerOptionsVersion = 5;

export interface VersionMismatch {
  readonly service: keyof VersionRanges;
  readonly ours: VersionRange;
  readonly theirs: VersionRange;
}

/** Describes the first service for which the two members have no version in common. Null if there is none. */
export function findVersionMismatch(ours: VersionRanges, theirs: VersionRanges): string | null {
  for (const service of ['rpc', 'metadata', 'store'] as const) {
    if (ours[service].max < theirs[service].min || theirs[service].max < ours[service].min)
      return describeVersionMismatch({ service, ours: ours[service], theirs: theirs[service] });
  }
  return null;
}

export function describeVersionMismatch({ service, ours, theirs }: VersionMismatch): string {
  return `no common ${service} version: this member speaks ${rangeText(ours)}, the other one ${rangeText(theirs)}`;
}

function rangeText({ min, max }: VersionRange): string {
  return min === max ? `${min}` : `${min} to ${max}`;
}
