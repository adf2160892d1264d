/**
 * How long a suspect has to refute the suspicion. The timeout starts out long, because a single accuser may be wrong,
 * and shrinks as more members confirm the suspicion.
 */
import type { Millis } from '../base/time/deadline.ts';
import type { GossipSettings } from './settings.ts';

export interface Suspicion {
  readonly startedMs: Millis;
  /** The number of confirmations needed to reduce the timeout to its minimum. */
  readonly wanted: number;
  readonly minMs: number;
  readonly maxMs: number;
  /** The first accuser and the members that have since confirmed the suspicion. */
  readonly accusers: ReadonlySet<string>;
  readonly deadlineMs: Millis;
}

/**
 * Starts a suspicion. `records` is the number of known members, including this one and any that are dead or have left.
 */
export function startSuspicion(settings: GossipSettings, records: number, accuser: string, nowMs: Millis): Suspicion {
  const peers = settings.suspicionMult - 2;
  const wanted = records - 2 < peers ? 0 : peers;
  const minMs = suspicionTimeoutMs(settings.suspicionMult, records, settings.probeIntervalMs);
  const maxMs = settings.suspicionMaxTimeoutMult * minMs;
  const timeoutMs = wanted < 1 ? minMs : maxMs;
  return { startedMs: nowMs, wanted, minMs, maxMs, accusers: new Set([accuser]), deadlineMs: nowMs + timeoutMs };
}

export function confirmationsOf(suspicion: Suspicion): number {
  return suspicion.accusers.size - 1;
}

/**
 * Adds an accuser to the suspicion. Returns null if the accuser was already counted or there are already enough
 * confirmations.
 */
export function confirmSuspicion(suspicion: Suspicion, accuser: string): Suspicion | null {
  if (confirmationsOf(suspicion) >= suspicion.wanted || suspicion.accusers.has(accuser)) return null;
  const accusers = new Set([...suspicion.accusers, accuser]);
  const timeoutMs = confirmedTimeoutMs(accusers.size - 1, suspicion.wanted, suspicion.minMs, suspicion.maxMs);
  return { ...suspicion, accusers, deadlineMs: suspicion.startedMs + timeoutMs };
}

/**
 * The timeout is `mult * intervalMs * log10(records)`, where `records` is the cluster's size. The logarithm counts as
 * at least 1 and, as in memberlist, is truncated to three decimal places.
 */
export function suspicionTimeoutMs(mult: number, records: number, intervalMs: number): number {
  const scale = Math.max(1, Math.log10(Math.max(1, records)));
  return (mult * Math.trunc(scale * 1000) * intervalMs) / 1000;
}

/**
 * A suspicion's timeout, measured from its start. It falls from `maxMs` to `minMs` as `confirmations` approaches
 * `wanted`.
 */
export function confirmedTimeoutMs(confirmations: number, wanted: number, minMs: number, maxMs: number): number {
  const fraction = Math.log(confirmations + 1) / Math.log(wanted + 1);
  const timeoutMs = Math.floor(maxMs - fraction * (maxMs - minMs));
  return Math.max(timeoutMs, minMs);
}
