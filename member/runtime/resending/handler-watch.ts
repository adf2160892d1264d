/**
 * What `Resender` remembers of one handler that is behind (rule D18): which of its refused levels it has not tried with
 * its present settings, and what its receiver has accepted. It is kept in memory only while the handler is behind.
 */
import type { HandlerQueue } from '../../alerts/delivery/delivery.ts';
import { isOfOtherReceiver } from '../../alerts/history/receiver-results.ts';
import type { HandlerResult } from '../../alerts/model/notes.ts';
import { feedOf } from '../../alerts/model/script-topic.ts';
import type { AlertsState } from '../../alerts/state.ts';
import type { Millis } from '../../base/time/deadline.ts';
import { shownTopic } from '../../base/rules/script-topic.ts';
import type { RefusedLevel } from './refused-levels.ts';

/** An event that ends without a result, such as one that an owner has dropped, gets a successor after this time. */
const roundMs = 60_000;

export class HandlerWatch {
  /** Its refused levels, as of the last look. */
  levels: readonly RefusedLevel[] = [];
  /** The handler's options and its service's. Null until this member has seen the handler. */
  #settings: string | null;
  /**
   * The alerts that have not been tried with these settings, each with the time of its refusal. Null if its attempt was
   * still under way.
   */
  readonly #untried = new Map<string, number | null>();
  /** For each alert that this member has sent again: after which refusal, and when it first did. */
  readonly #sent = new Map<string, { readonly refusal: string; readonly sinceMs: Millis }>();
  /** The refusals of other receivers that `takeInherited` has seen. */
  readonly #inherited = new WeakSet<HandlerResult>();
  /** The acceptances at the last look. Null before the first. */
  #accepted: { readonly count: number; readonly resentMs: number } | null = null;

  constructor(settings: string | null) {
    this.#settings = settings;
  }

  /** Returns true if the settings have changed. All levels then count as untried. */
  takeSettings(settings: string, queue: HandlerQueue): boolean {
    if (settings === this.#settings) return false;

    this.#settings = settings;
    for (const event of queue.alertQueues.keys()) this.#untried.set(event, null);
    this.forgetTries(this.levels);
    return true;
  }

  /** Returns true if there are new levels that another receiver has refused before an edit. They count as untried. */
  takeInherited({ spec }: HandlerQueue): boolean {
    const added = this.levels.filter(({ result }) => isOfOtherReceiver(result, spec) && !this.#inherited.has(result));
    for (const { result } of added) this.#inherited.add(result);
    this.forgetTries(added);
    return added.length > 0;
  }

  forgetTries(levels: readonly RefusedLevel[]): void {
    for (const { change, result } of levels) this.#untried.set(change.event, result.ms);
  }

  isUntried({ change, result }: RefusedLevel): boolean {
    const refusedMs = this.#untried.get(change.event);
    return refusedMs === null || refusedMs === result.ms;
  }

  /** Whether the level was refused with these settings, and has not been sent since. */
  isLatestAttempt(level: RefusedLevel): boolean {
    return !this.isUntried(level) && this.#sent.get(level.change.event)?.refusal !== refusalName(level);
  }

  markTried({ change }: RefusedLevel): void {
    this.#untried.delete(change.event);
  }

  /** Call this when the level is sent again. Returns the event's name, which is the same on all members at first. */
  markSent(level: RefusedLevel, nowMs: Millis): string {
    const { event } = level.change;
    const refusal = refusalName(level);
    const known = this.#sent.get(event);
    const sinceMs = known?.refusal === refusal ? known.sinceMs : nowMs;

    this.markTried(level);
    this.#sent.set(event, { refusal, sinceMs });
    return `${refusal} ${Math.floor((nowMs - sinceMs) / roundMs)}`;
  }

  /** Frees what it remembers of the alerts that are no longer refused. */
  prune(queue: HandlerQueue | undefined): void {
    if (this.#untried.size + this.#sent.size === 0) return;

    const refused = new Set(this.levels.map(({ change }) => change.event));
    for (const events of [this.#untried, this.#sent])
      for (const event of events.keys())
        if (!refused.has(event) && queue?.alertQueues.has(event) !== true) events.delete(event);
  }

  /**
   * How many events the receiver has accepted since the last call. Of another member's acceptances, this one hears only
   * those that end a refusal.
   */
  takeAcceptances({ history }: AlertsState, { spec, acceptedCount }: HandlerQueue): number {
    const resentMs = history.open.resentMs(`${shownTopic(feedOf(spec))}/${spec.id}`);
    const before = this.#accepted;
    this.#accepted = { count: acceptedCount, resentMs };

    return before === null ? 0 : Math.max(acceptedCount - before.count, Number(resentMs !== before.resentMs));
  }
}

function refusalName({ result }: RefusedLevel): string {
  return `${result.member} ${result.ms}`;
}
