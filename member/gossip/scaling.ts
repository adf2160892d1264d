/** Formulas that scale with the cluster size. `records` is the number of known member records, including our own. */

/**
 * How many times a broadcast is sent before it is dropped. This is enough to reach all members with high probability.
 */
export function transmitLimit(retransmitMult: number, records: number): number {
  return retransmitMult * Math.ceil(Math.log10(records + 1));
}

/**
 * Scales the full sync interval, because full syncs cost more in a large cluster. The interval is doubled above 32
 * members, tripled above 64, quadrupled above 128, and so on.
 */
export function fullSyncIntervalMs(intervalMs: number, records: number): number {
  return records <= 32 ? intervalMs : intervalMs * (Math.ceil(Math.log2(records) - 5) + 1);
}
