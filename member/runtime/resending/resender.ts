/**
 * Sends again the levels that a receiver has refused, without anybody's help (rule D18). While a handler is behind, it
 * looks once a second, and uses *Send again*. Every member does so, and the owners send only one of their twins. While
 * nothing is refused, it has no timer and knows no handler.
 *
 * It stores nothing. Its times are of the monotonic clock, unless their name says otherwise.
 *
 * Every member publishes the level, as with *Send again*. They name the same refusal, so their events are twins. An
 * owner drops it if the handler has got the level meanwhile.
 */
import type { HandlerQueue } from '../../alerts/delivery/delivery.ts';
import type { HandlerSpec } from '../../alerts/model/event.ts';
import { feedOf } from '../../alerts/model/script-topic.ts';
import { receiverKey } from '../../alerts/model/receiver-key.ts';
import { canAnswer } from '../../alerts/peers/reachability.ts';
import { eventState } from '../../alerts/queries.ts';
import type { AlertsState } from '../../alerts/state.ts';
import type { Millis } from '../../base/time/deadline.ts';
import { remembered } from '../../base/values/remembered.ts';
import type { AlertsLink } from '../links/alerts-link.ts';
import type { ClockPort, Timer } from '../ports.ts';
import type { OpinionPeers } from '../peer-questions/opinion-peers.ts';
import { HandlerWatch } from './handler-watch.ts';
import { maySend, type Rules } from './may-send.ts';
import { NewerLevels } from './newer-levels.ts';
import { ReceiverPace, type Candidate, type Sender, type Verdict } from './receiver-pace.ts';
import { handlerKey, refusedLevels, type RefusedLevel } from './refused-levels.ts';

export interface ResenderOptions {
  readonly alerts: AlertsLink;
  readonly rules: Rules;
  readonly clock: ClockPort;
  readonly peers: OpinionPeers;
  /** Whether this member may still lack the others' events. */
  readonly isBehind: () => boolean;
}

/** The same for handlers with the same destination and settings. It changes with their service's configuration. */
export type SettingsOf = (spec: HandlerSpec) => string;

interface Watched {
  readonly topic: string;
  readonly handler: string;
  readonly watch: HandlerWatch;
}

const lookMs = 1_000;
/** The history is read again after this time even if it hasn't changed, because its levels get too old. */
const readAgainMs = 60_000;
/** After a start, new data may end an alert first. */
const afterStartMs = 15_000;
/** After a change, the members must learn whether their settings differ (rule D41). */
const afterChangeMs = 3_000;

export class Resender {
  readonly #options: ResenderOptions;
  readonly #newerLevels: NewerLevels;
  /** Null before the start, and after the stop. */
  #settingsOf: SettingsOf | null = null;
  #started = { ms: 0, wallMs: 0 };
  /** The handlers that are behind, by `handlerKey`. */
  readonly #watched = new Map<string, Watched>();
  /** The paces of their receivers. The keys may hold secrets. */
  readonly #paces = new Map<string, ReceiverPace>();
  /** Which revision of the history's refusals it has read last, and when. */
  #read: { readonly revision: number; readonly atMs: Millis } = { revision: 0, atMs: 0 };
  /** Undefined while no look is planned. */
  #timer: Timer | undefined;

  constructor(options: ResenderOptions) {
    this.#options = options;
    this.#newerLevels = new NewerLevels(options.peers, options.clock, (question) => options.rules.opinionOf(question));
  }

  /** Call this once the tasks have started. */
  start(settingsOf: SettingsOf): void {
    const { clock } = this.#options;
    this.#settingsOf = settingsOf;
    this.#started = { ms: clock.nowMs(), wallMs: clock.wallMs() };
    if (this.#hasNews()) this.#look(settingsOf);
  }

  stop(): void {
    this.#settingsOf = null;
    this.#timer?.cancel();
  }

  /** Call this when the alerts core's state may have changed. */
  noteActivity(): void {
    if (this.#hasNews()) this.#planLook();
  }

  /** Call this with the definition that an attempt was refused with. The next look may find a corrected one. */
  noteRefusal(spec: HandlerSpec): void {
    if (this.#settingsOf === null) return;

    const topic = feedOf(spec);
    const key = handlerKey(topic, spec.id);
    if (!this.#watched.has(key))
      this.#watched.set(key, { topic, handler: spec.id, watch: new HandlerWatch(describe(spec, this.#settingsOf)) });
    this.#planLook();
  }

  #hasNews(): boolean {
    return this.#options.alerts.state.history.open.obstructedRevision !== this.#read.revision;
  }

  #planLook(): void {
    const settingsOf = this.#settingsOf;
    if (settingsOf === null || this.#timer !== undefined) return;

    this.#timer = this.#options.clock.startTimer(lookMs, () => {
      this.#timer = undefined;
      this.#look(settingsOf);
    });
  }

  #look(settingsOf: SettingsOf): void {
    const { alerts, isBehind } = this.#options;
    const { state } = alerts;
    // The core's clocks stand still between its steps.
    alerts.step({ kind: 'wake' });
    if (this.#hasNews() || state.nowMs - this.#read.atMs >= readAgainMs) this.#readHistory(settingsOf);

    const receivers = this.#reviewHandlers(settingsOf);
    for (const [pace, senders] of receivers) pace.noteRefusals(state, senders);
    if (this.#watched.size > 0) this.#planLook();

    const isSettled = state.nowMs >= Math.max(this.#started.ms + afterStartMs, state.doubtUntilMs);
    if (!isSettled || isBehind() || !reachesHalf(state)) return;

    for (const [pace, senders] of receivers)
      for (const candidate of pace.choose(state, senders, (one) => this.#judge(one))) this.#send(candidate);
  }

  #judge({ queue, level }: Candidate): Verdict {
    const { alerts, rules } = this.#options;
    const { state } = alerts;
    const { topic, event } = level.change;
    if (!maySend(state, rules, queue, level)) return 'hold';

    const seen = eventState(state, topic, event);
    if (seen === undefined || state.topics.get(topic)?.isInline !== true) return 'send';

    const isOvertaken = this.#newerLevels.exist(topic, event, seen);
    if (isOvertaken === null) return 'asking';
    return isOvertaken ? 'hold' : 'send';
  }

  #readHistory(settingsOf: SettingsOf): void {
    const { state } = this.#options.alerts;
    const byHandler = refusedLevels(state);
    this.#read = { revision: state.history.open.obstructedRevision, atMs: state.nowMs };

    for (const [key, watched] of this.#watched) {
      watched.watch.levels = byHandler.get(key) ?? [];
      watched.watch.prune(queueOf(state, watched));
    }

    for (const [key, levels] of byHandler) if (!this.#watched.has(key)) this.#beginWatching(key, levels, settingsOf);
  }

  /** For refusals that another member has met, or this one before its start. */
  #beginWatching(key: string, levels: readonly RefusedLevel[], settingsOf: SettingsOf): void {
    const [first] = levels;
    if (first === undefined) return;

    const name = { topic: first.change.topic, handler: first.result.handler };
    const { state } = this.#options.alerts;
    const queue = queueOf(state, name);
    const watch = new HandlerWatch(queue === undefined ? null : describe(queue.spec, settingsOf));
    watch.levels = levels;

    // A start counts as a change, because keys are corrected in the configuration file too.
    watch.forgetTries(levels.filter(({ result }) => result.ms <= this.#started.wallMs));
    this.#watched.set(key, { ...name, watch });
  }

  /** Notes the handlers' edits and acceptances, forgets those that have caught up, and sorts the others by receiver. */
  #reviewHandlers(settingsOf: SettingsOf): ReadonlyMap<ReceiverPace, readonly Sender[]> {
    const { state } = this.#options.alerts;
    const receivers = new Map<ReceiverPace, Sender[]>();

    for (const [key, watched] of this.#watched) {
      const { watch } = watched;
      const queue = queueOf(state, watched);
      if (watch.levels.length === 0 && !awaitsOtherOwners(queue)) this.#watched.delete(key);
      if (queue === undefined) continue;

      const pace = remembered(this.#paces, addressOf(queue) + settingsOf(queue.spec), () => new ReceiverPace());
      pace.noteAccepted(watch.takeAcceptances(state, queue));
      const isEdited = watch.takeSettings(describe(queue.spec, settingsOf), queue);
      if (watch.takeInherited(queue) || isEdited) pace.waitUntil(state.nowMs + afterChangeMs);
      if (watch.levels.length > 0) remembered(receivers, pace, () => []).push({ queue, watch });
    }

    for (const [key, pace] of this.#paces) if (!receivers.has(pace)) this.#paces.delete(key);
    return receivers;
  }

  #send({ watch, level }: Candidate): void {
    const { alerts } = this.#options;
    const { topic, event } = level.change;
    const after = watch.markSent(level, alerts.state.nowMs);
    alerts.step({ kind: 'send-again', topic, event, handler: level.result.handler, after });
  }
}

function queueOf(state: AlertsState, { topic, handler }: Omit<Watched, 'watch'>): HandlerQueue | undefined {
  return state.handlers.get(topic)?.find(({ spec }) => spec.id === handler);
}

/** The history notes such a refusal only once all owners have tried, and the settings may be corrected before that. */
function awaitsOtherOwners(queue: HandlerQueue | undefined): boolean {
  for (const { deliveries } of queue?.alertQueues.values() ?? []) if (deliveries[0]?.obstacle) return true;
  return false;
}

function describe(spec: HandlerSpec, settingsOf: SettingsOf): string {
  return receiverKey(spec) + settingsOf(spec);
}

/** Handlers that only word their messages differently share a receiver. Programs and files have no destination. */
function addressOf({ spec, prepared: { effect } }: HandlerQueue): string {
  if (effect.kind !== 'send' || effect.destination === undefined) return receiverKey(spec);
  return effect.destination + (effect.recipients ?? '');
}

/** A member that is cut off may not have heard that an alert is over. */
function reachesHalf(state: AlertsState): boolean {
  const peers = [...state.peers.keys()];
  return 2 * (1 + peers.filter((id) => canAnswer(state, id)).length) >= 1 + peers.length;
}
