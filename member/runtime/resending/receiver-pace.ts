/**
 * Decides how many refused levels one receiver gets again, and which (rule D18). While it refuses, it gets one *probe*
 * at a time, however many handlers send to it. Each event that it accepts releases two more levels. `Resender` keeps one
 * for each receiver, and calls it once a second. Times are of the monotonic clock, unless their name says otherwise.
 *
 * One probe for each receiver. Handlers with the same destination, recipients, headers and body share it. Probes are a
 * third of the newest refused change's age apart, from 10 s to 5 min. The level with the fewest attempts goes first,
 * and then the highest.
 *
 * Each acceptance releases two more levels, up to 250 a second. Why: new alerts must not wait behind old ones. A new
 * refusal of an address or a login speaks for the levels that were refused before it.
 */
import type { Delivery, HandlerQueue } from '../../alerts/delivery/delivery.ts';
import type { AlertsState } from '../../alerts/state.ts';
import { ageMs } from '../../alerts/step/age.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { HandlerWatch } from './handler-watch.ts';
import { inTurn, type RefusedLevel } from './refused-levels.ts';

/** A running handler that is behind. */
export interface Sender {
  readonly queue: HandlerQueue;
  readonly watch: HandlerWatch;
}

export interface Candidate extends Sender {
  readonly level: RefusedLevel;
}

/** Whether a level may be sent now. With `asking`, that will be known in a moment. */
export type Verdict = 'send' | 'hold' | 'asking';

/** How many levels may be sent now, and which. */
interface Allowance {
  readonly count: number;
  readonly senders: readonly Sender[];
  readonly isDue: (level: RefusedLevel) => boolean;
}

const shortestWaitMs = 10_000;
const longestWaitMs = 300_000;
const mostAtOnce = 250;
/** Finding that levels are held back takes time, so each of them delays the next search by a millisecond, up to this. */
const longestRestMs = 10_000;

export class ReceiverPace {
  /** Nothing is sent before this time. */
  #fromMs: Millis = Number.NEGATIVE_INFINITY;
  /** The acceptances that have not released a level yet. */
  #acceptedCount = 0;
  /** The time of the newest refusal that concerns all alerts. Null before the first look. */
  #closedWallMs: number | null = null;
  /** When this member has heard of that refusal, or has sent a level since. */
  #triedMs: Millis = 0;

  waitUntil(ms: Millis): void {
    this.#fromMs = Math.max(this.#fromMs, ms);
  }

  noteAccepted(count: number): void {
    this.#acceptedCount += count;
  }

  /** One refused address or login speaks for all levels that were refused before it. */
  noteRefusals(state: AlertsState, senders: readonly Sender[]): void {
    let newestWallMs = 0;
    for (const { watch } of senders)
      for (const level of watch.levels)
        if (concernsAll(level) && watch.isLatestAttempt(level)) newestWallMs = Math.max(newestWallMs, level.result.ms);

    const knownWallMs = this.#closedWallMs;
    this.#closedWallMs = newestWallMs;
    if (knownWallMs !== null && newestWallMs <= knownWallMs) return;

    this.#triedMs = state.nowMs;
    if (knownWallMs === null) return;

    for (const { watch } of senders)
      for (const level of watch.levels)
        if (concernsAll(level) && level.result.ms <= newestWallMs) watch.markTried(level);
  }

  /** The levels to send now. The caller must send them. */
  choose(state: AlertsState, senders: readonly Sender[], judge: (candidate: Candidate) => Verdict): Candidate[] {
    if (state.nowMs < this.#fromMs) return [];

    const allowance = this.#acceptedCount > 0 ? this.#release(state, senders) : this.#probe(state, senders);
    const chosen: Candidate[] = [];
    let heldCount = 0;
    let isAsking = false;

    for (const candidate of allowance.count > 0 ? candidatesOf(allowance) : []) {
      const verdict = judge(candidate);
      if (verdict === 'hold') heldCount++;
      else if (verdict === 'asking') isAsking = true;
      else if (chosen.push(candidate) >= allowance.count) break;
    }
    if (chosen.length === 0 && isAsking) return [];

    this.#acceptedCount = 0;
    if (chosen.length === 0) this.waitUntil(state.nowMs + Math.min(heldCount, longestRestMs));
    if (chosen.some(({ level }) => concernsAll(level))) this.#triedMs = state.nowMs;
    return chosen;
  }

  /** Each acceptance lets two more levels follow, so new alerts never wait behind many old ones. */
  #release(state: AlertsState, senders: readonly Sender[]): Allowance {
    const waitingCount = senders.reduce((sum, { queue }) => sum + queue.fresh.size, 0);
    const count = Math.min(2 * this.#acceptedCount, mostAtOnce) - waitingCount;

    // A web firewall may refuse one alert with 403, and accept all others.
    const isRested = ({ change, result, tries }: RefusedLevel): boolean =>
      tries <= 1 || ageMs(state, result.ms) >= waitMs(state, change.ms);
    return { count, senders, isDue: (level) => concernsAll(level) && isRested(level) };
  }

  #probe(state: AlertsState, senders: readonly Sender[]): Allowance {
    let newestWallMs = 0;
    for (const { watch } of senders)
      for (const { obstacle, change } of watch.levels)
        if (obstacle === 'address') newestWallMs = Math.max(newestWallMs, change.ms);
    const isProbeDue = state.nowMs - this.#triedMs >= waitMs(state, newestWallMs);

    // An event that is being retried may fail for its own reasons, so it holds up only its own handler.
    const isAnswerAwaited = senders.some(({ queue }) => hasResent(queue, (delivery) => !isRetried(delivery)));
    return {
      count: isAnswerAwaited ? 0 : 1,
      senders: senders.filter(({ queue }) => !hasResent(queue, isRetried)),
      isDue: ({ obstacle }) => obstacle === 'address' && isProbeDue,
    };
  }
}

/** A level that has not been tried with its handler's present settings is always due. */
function candidatesOf({ senders, isDue }: Allowance): readonly Candidate[] {
  const candidates = senders.flatMap(({ queue, watch }) =>
    watch.levels.filter((level) => isDue(level) || watch.isUntried(level)).map((level) => ({ queue, watch, level })),
  );
  return candidates.sort((a, b) => inTurn(a.level, b.level));
}

function concernsAll({ obstacle }: RefusedLevel): boolean {
  return obstacle !== 'request';
}

function hasResent({ alertQueues }: HandlerQueue, counts: (delivery: Delivery) => boolean): boolean {
  for (const { deliveries } of alertQueues.values())
    if (deliveries.some((delivery) => delivery.isResent && counts(delivery))) return true;
  return false;
}

function isRetried({ lastError, obstacle }: Delivery): boolean {
  return lastError !== null && obstacle === null;
}

/** A level is late by at most half the time for which it was refused. */
function waitMs(state: AlertsState, sinceWallMs: number): Millis {
  return Math.min(Math.max(ageMs(state, sinceWallMs) / 3, shortestWaitMs), longestWaitMs);
}
