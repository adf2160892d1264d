/**
 * Judges a run where the person on call would: at the receiver (invariant 8 in resources/docs/internals/cluster.md). Every change
 * of level must have been accepted, in order, and the last one must be the true level.
 */
import type { StampedObservation } from '../cores/observation.ts';
import { parseRfc3339 } from '../time/rfc3339.ts';
import {
  isDowntime,
  type Changes,
  type ChangingAlert,
  type Delivery,
  type Episode,
  type RunFacts,
  type StoredEvent,
} from './judged-run.ts';

/** A member that crashes this soon after a request may not have stored that it made the request. */
export const unsavedMs = 500;

/** The errors after which each owner tries once (rule D18). */
const refusals = /^status 403$|is not set up$/;

export class ReceiverJudge {
  readonly #ledger: RunFacts;
  readonly #changes: Changes;
  readonly #handlersOf: (topic: string) => readonly string[];
  /** The accepted requests, by handler and alert ID. */
  readonly #accepted = new Map<string, Delivery[]>();
  /** The episodes that each member holds or has seen completed. */
  readonly #known = new Map<string, Set<Episode>>();
  readonly #durable = new Map<string, Set<Episode>>();
  /** Episodes that could no longer be sent in order, because an owner that could not get them went on to a later one. */
  readonly #overtaken = new Set<Episode>();
  /** The episodes that a handler has given up on with good reason, as `handler ID number`. */
  readonly #givenUp = new Set<string>();
  /** Episodes that were out of an owner's reach until they arrived there. */
  readonly #delayed = new Set<Episode>();
  /** Episodes that an owner has dropped, because it had just dealt with the same level. */
  readonly #unchanged = new Set<Episode>();
  /** The members that were refused, by handler and event key, and the number of each event's owners. */
  readonly #refused = new Map<string, Set<string>>();
  readonly #ownerCounts = new Map<string, number>();
  /** The alerts with a request that has timed out, as `handler ID`. */
  readonly #timedOut = new Set<string>();

  constructor(ledger: RunFacts, changes: Changes, handlersOf: (topic: string) => readonly string[]) {
    this.#handlersOf = handlersOf;
    this.#ledger = ledger;
    this.#changes = changes;
  }

  onDelivery(delivery: Delivery): void {
    const key = `${delivery.handler} ${delivery.event.id}`;
    this.#accepted.set(key, [...(this.#accepted.get(key) ?? []), delivery]);
  }

  onAttempt({ member, event, atMs }: Delivery): void {
    this.#goesOn(member, event.topic, event.id, this.#changes.episodeOf(event.topic, event.id, event.timeNs), atMs);
  }

  onStored(member: string, { topic, event, timeNs }: StoredEvent): void {
    const episode = this.#changes.episodeOf(topic, event, timeNs);
    if (episode === undefined) return;
    episode.durableAt.add(member);
    setOf(this.#durable, member).add(episode);
  }

  onObservation({ name }: { readonly name: string }, observation: StampedObservation, atMs: number): void {
    if (observation.kind === 'cluster-state') this.#known.set(name, new Set(this.#durable.get(name)));
    if (!('eventTime' in observation)) return;
    const { topic, event } = observation;
    const episode = this.#changes.episodeOf(topic, event, parseRfc3339(observation.eventTime) ?? 0n);
    if (episode === undefined) return;
    if (observation.kind === 'publication-received') {
      if (!setOf(this.#known, name).has(episode) && this.#isOutOfReach(episode, atMs)) this.#delayed.add(episode);
      setOf(this.#known, name).add(episode);
    } else if (observation.kind === 'change-missed') {
      // An owner may have gone on for one handler without a request, because that handler had the later level already.
      if (this.#delayed.has(episode)) this.#overtaken.add(episode);
    } else if (observation.kind === 'duplicate-dropped' && observation.reason === 'no-change') {
      this.#unchanged.add(episode);
      this.#goesOn(name, topic, event, episode, atMs);
    } else if (observation.kind === 'delivery-dropped' && this.#mayGiveUp(observation, episode))
      this.#givenUp.add(`${topic}/${observation.handler} ${event} ${episode.number}`);
    else if (observation.kind === 'published') this.#ownerCounts.set(observation.key, observation.owners.length);
    else if (observation.kind === 'handler-attempt' && refusals.test(observation.error ?? ''))
      setOf(this.#refused, `${observation.handler} ${observation.key}`).add(name);
    else if (observation.kind === 'handler-attempt' && observation.error === 'timeout')
      this.#timedOut.add(`${topic}/${observation.handler} ${event}`);
  }

  /** Whether the rules allow what a handler has done. If not, the event counts as lost. */
  #mayGiveUp(
    { reason, handler, key }: Extract<StampedObservation, { kind: 'delivery-dropped' }>,
    { fromMs }: Episode,
  ): boolean {
    const count = setOf(this.#refused, `${handler} ${key}`).size;
    if (reason === 'refused')
      return count >= (this.#ledger.wasDisturbed(fromMs) ? 1 : (this.#ownerCounts.get(key) ?? 1));
    // A member that restarts after its clock has leapt finds that its events are hours old.
    if (reason === 'superseded') return this.#ledger.faults.some(({ kind }) => kind === 'clock-leap');
    return reason === 'handler-deleted';
  }

  #goesOn(member: string, topic: string, id: string, episode: Episode | undefined, atMs: number): void {
    const alert = this.#changes.alerts.find((one) => one.topic === topic && one.id === id);
    for (const earlier of alert?.episodes.slice(0, episode?.number ?? 0) ?? [])
      if (!setOf(this.#known, member).has(earlier) && this.#isOutOfReach(earlier, atMs)) this.#overtaken.add(earlier);
  }

  /** An owner's own downtime is no excuse, as long as a member that has the episode could be asked (rule D38). */
  #isOutOfReach({ durableAt, fromMs }: Episode, atMs: number): boolean {
    const isAway = (holder: string): boolean =>
      this.#ledger.wasDisturbed(fromMs, atMs, (fault) => isDowntime(fault) && fault.member !== holder);
    return this.#ledger.wasDisturbed(fromMs) && [...durableAt].every(isAway);
  }

  /** Call this when all faults have ended and the members have sent what they had. */
  check(): void {
    for (const alert of this.#changes.alerts)
      for (const handler of this.#handlersOf(alert.topic)) {
        const accepted = this.#accepted.get(`${handler} ${alert.id}`) ?? [];
        const problem =
          this.#missing(alert, handler, accepted) ??
          this.#disorder(alert, handler, accepted) ??
          this.#wrongEnd(alert, handler, accepted);
        if (problem !== null)
          this.#ledger.violate(8, `${handler} ${alert.id}: ${problem}; it got ${storyOf(accepted)}`);
      }
  }

  #missing(alert: ChangingAlert, handler: string, accepted: readonly Delivery[]): string | null {
    const { id, episodes } = alert;
    let told: string | null = 'OK';
    for (const episode of episodes) {
      const { number, level } = episode;
      if (accepted.some((delivery) => numberOf(delivery) === number)) told = level;
      else if (this.#givenUp.has(`${handler} ${id} ${number}`)) told = level;
      else if (this.#isSaidByOlder(alert, episode, accepted)) told = level;
      else if (level !== told && this.#isOwed(episode) && !this.#overtaken.has(episode))
        return `change ${number} to ${level} at ${Math.round(episode.fromMs)} was never accepted`;
    }
    return null;
  }

  /**
   * An owner that could not get the changes in between may send an older change to the same level after
   * this one has happened. This one then has nothing to add.
   */
  #isSaidByOlder(alert: ChangingAlert, episode: Episode, accepted: readonly Delivery[]): boolean {
    const { number, level, fromMs } = episode;
    if (!this.#unchanged.has(episode) || !this.#ledger.wasDisturbed(fromMs)) return false;
    const isLate = (atMs: number | undefined): boolean => atMs !== undefined && atMs >= fromMs;
    return alert.episodes
      .filter((older) => older.number < number && older.level === level)
      .some((older) => isLate(accepted.findLast((delivery) => numberOf(delivery) === older.number)?.atMs));
  }

  /** An event is owed once it is on a disk, unless a member has been removed with its data since. */
  #isOwed({ durableAt, fromMs }: Episode): boolean {
    return durableAt.size > 0 && !this.#ledger.departures.some(({ atMs }) => atMs >= fromMs);
  }

  /** While the members and their links work, nothing is repeated or out of order, whatever the receiver does. */
  #disorder({ id, episodes }: ChangingAlert, handler: string, accepted: readonly Delivery[]): string | null {
    let newest = -1;
    for (const delivery of accepted) {
      const number = numberOf(delivery);
      const isExcused =
        this.#ledger.wasDisturbed(episodes[number]?.fromMs ?? 0, delivery.atMs) ||
        (number === newest && this.#timedOut.has(`${handler} ${id}`));
      if (number <= newest && !isExcused) return `change ${number} was accepted after change ${newest}`;
      newest = Math.max(newest, number);
    }
    return null;
  }

  #wrongEnd({ id, episodes }: ChangingAlert, handler: string, accepted: readonly Delivery[]): string | null {
    const owed = episodes.findLast(({ durableAt }) => durableAt.size > 0);
    if (owed === undefined || !this.#isOwed(owed)) return null;
    const possible = episodes.slice(owed.number);
    const last = accepted.at(-1);
    const isRight = possible.some(({ level }) => level === (last?.event.level ?? 'OK'));
    const wasGivenUp = episodes.some(
      ({ number }) =>
        number > (last === undefined ? -1 : numberOf(last)) && this.#givenUp.has(`${handler} ${id} ${number}`),
    );
    if (isRight || wasGivenUp || (last !== undefined && this.#wasForgotten(last))) return null;
    return `the true level is ${owed.level} (change ${owed.number})`;
  }

  #wasForgotten({ member, atMs }: Delivery): boolean {
    return this.#ledger.faults.some(
      (fault) =>
        fault.kind === 'crash' && fault.member === member && fault.fromMs >= atMs && fault.fromMs < atMs + unsavedMs,
    );
  }
}

function setOf<Item>(sets: Map<string, Set<Item>>, key: string): Set<Item> {
  const set = sets.get(key) ?? new Set();
  sets.set(key, set);
  return set;
}

function numberOf({ event }: Delivery): number {
  return Number(event.message);
}

function storyOf(accepted: readonly Delivery[]): string {
  const told = accepted.map(
    ({ event, member, atMs }) => `${event.message} ${event.level} (${member}, ${Math.round(atMs)})`,
  );
  return told.length === 0 ? 'nothing' : told.slice(-12).join(', ');
}
