/**
 * Determines what happened to each alert event, based on the members' observations and the inbox's deliveries. Callers
 * supply observations, deliveries and the current time, and fetch the changed records on demand. Records are computed
 * lazily, because each alert produces about ten observations.
 *
 * A delivery often arrives before the observations that explain it, so it is held back briefly.
 */
import type { StampedObservation } from '../../member/base/cores/observation.ts';
import { taskOfTopic } from '../../member/base/rules/script-topic.ts';
import { fateOf, holdOf } from '../contract/alert-account.ts';
import { latencyOf, publishedAt } from '../contract/alert-times.ts';
import type { AlertRecord, AlertStep, LevelName } from '../contract/state.ts';
import { isOldFailure, readDroppedNote, readPublishedNote, toldNote } from '../contract/step-notes.ts';
import { addStep, stepOf, type EventObservation } from './alert-steps.ts';
import { instantMs, instantNs } from './instant.ts';
import { LateNames } from './late-names.ts';
import { handlerResults, isRetried, type HandlerResult } from '../contract/handler-results.ts';

/** An alert that has arrived in the lab's inbox. */
export interface InboxDelivery {
  readonly topic: string;
  readonly event: string;
  readonly time: string;
  readonly level: LevelName;
  /** Member ID of the sender. Null if the sender is a different Kapacitor implementation. */
  readonly member: string | null;
  readonly at: number;
  readonly path: string;
}

export interface AlertLogOptions {
  /** Returns the display name for a member ID. */
  readonly nameOf: (memberId: string) => string;
  /** Whether members report observations at all. Other Kapacitor implementations do not. */
  readonly isObserved: () => boolean;
  /** Explains why an alert was delivered twice. Rule D25 lists the permitted causes. */
  readonly causeOf: (record: AlertRecord) => string | null;
  readonly delayPerMemberMs: () => number;
  /** Whether an owner says that it still holds events of this topic, for example behind a slow receiver. */
  readonly hasBacklog: (topic: string) => boolean;
  /** True for a remote cluster, whose observations may have gaps. Missing steps then prove nothing. */
  readonly isRemote?: boolean | undefined;
}

const heldMs = 500;
/**
 * Extra time before an event counts as lost, after the last owner should have handled it. Allows for scheduling delays
 * and the handler's run time.
 */
const lostMarginMs = 10_000;
const recordLimit = 1_000;

interface Entry {
  /** Modified in place. Callers get copies. */
  readonly record: AlertRecord;
  publishedAt: number | null;
  /** The exact event time. Unknown for a record from an earlier run, until a member mentions the event again. */
  timeNs: bigint | undefined;
  /**
   * True if a member has reported that the event needs no further action. There may be no `handled` step for such an
   * event, for example if it was handled before this lab was started.
   */
  isSettled: boolean;
  /** True if the event only updates the topic, such as the recovery of an alert that a silence held back. */
  isStateOnly?: boolean;
  /** When an owner was last known to hold the event. */
  heldAt?: number;
  /** False while only the inbox knows of the event. */
  isMentioned?: boolean;
  /** True if a remote cluster may have dealt with the event while we were not watching. It then doesn't count as waiting. */
  isUnseen?: boolean;
}

/** Only a member that holds an event makes these observations about it. */
const holdingKinds: ReadonlySet<EventObservation['kind']> = new Set([
  'publication-received',
  'owner-waiting',
  'owner-asking',
  'owner-took-over',
  'handler-attempt',
]);

/** The records of the latest alert events, each with its steps, its deliveries and its outcome. */
export class AlertLog {
  private readonly options: AlertLogOptions;
  private readonly names: LateNames;
  private readonly entries = new Map<string, Entry>();
  /**
   * An index of `entries` by event ID and time, because a delivery does not contain the event's deduplication key.
   * There may be hundreds of deliveries a second, too many to search all entries each time.
   */
  private readonly moments = new Map<string, readonly Entry[]>();
  private readonly touched = new Set<Entry>();
  private held: InboxDelivery[] = [];
  /**
   * The start of the current period in which all members are running and connected. Null while any member is down or
   * disconnected.
   */
  private wholeSince: number | null = null;
  /** Since when some member's observations have been arriving without a break. Null while none do. */
  private watchedSince: number | null = null;

  /** `earlierRecords` contains the records from earlier runs, newest first. */
  constructor(options: AlertLogOptions, earlierRecords: readonly AlertRecord[] = []) {
    this.options = options;
    this.names = new LateNames(options.nameOf);

    for (const record of earlierRecords.toReversed()) {
      const published = record.steps.find(({ did }) => did === 'published');
      const entry = { record: copyOf(record), publishedAt: published?.at ?? null, timeNs: undefined, isSettled: false };
      this.add(entry);
    }
  }

  /** Adds a member's observation to the record of its event. Those that are about no event are ignored. */
  observe(observation: StampedObservation): void {
    if (observation.kind === 'ok-waiting') return this.noteWaiting(observation.key, observation.holder);
    if (!isEventObservation(observation)) return;

    this.nameMembers();
    const known = this.entries.get(observation.key);
    const entry = known ?? this.addFirstMention(observation);
    const { record } = entry;
    if (this.options.isRemote === true) this.noteEvidence(entry, observation, known === undefined);
    entry.timeNs ??= instantNs(observation.eventTime);
    entry.isSettled ||= settles(observation);
    if ('isStateOnly' in observation) entry.isStateOnly = true;
    if ('isCleared' in observation) record.isCleared = true;

    // A silence that ends publishes the event that it held.
    if (holdOf(record) !== null) record.outcome = 'pending';
    if (observation.kind === 'published') {
      entry.publishedAt = Math.min(entry.publishedAt ?? Number.POSITIVE_INFINITY, observation.at);
      if (record.owners.length === 0) record.owners = observation.owners.map(this.names.nameOf);
    }

    if ('task' in observation && observation.task !== undefined) record.task = observation.task;
    if (observation.kind === 'inline-handled') record.inline = true;
    if (observation.kind === 'delivered-twice') record.cause = duplicateCauses[observation.cause];
    record.facts = factsOf(observation) ?? record.facts;

    const step = stepOf(observation, this.names.nameOf);
    if (step !== null) addStep(record.steps, step);
    if (step?.did === 'attempted') this.claimDelivery(entry, step.member);
    this.touched.add(entry);
  }

  /** The member has mentioned the event before, unless only a sample of the events is watched. */
  private noteWaiting(key: string, holder: string): void {
    const entry = this.entries.get(key);
    if (entry === undefined) return;

    entry.record.waitedFor = holder;
    this.touched.add(entry);
  }

  /** Call this whenever a member's stream of observations connects or ends. */
  noteStreams(now: number): void {
    if (this.options.isObserved()) {
      this.watchedSince ??= now;
      return;
    }

    this.watchedSince = null;
    if (this.options.isRemote !== true) return;

    for (const entry of this.entries.values()) {
      if (entry.record.outcome !== 'pending') continue;

      entry.isUnseen = true;
      this.touched.add(entry);
    }
  }

  /**
   * A new stream begins with the member's past, and a restarted member has none. So an old publication may be all that is
   * left of a delivered event. An owner that reports having held the event would also report how that ended.
   */
  private noteEvidence(entry: Entry, observation: EventObservation, isFirst: boolean): void {
    const isEvidence = holdingKinds.has(observation.kind) || this.isWatched(observation.at);
    if (isEvidence && entry.isUnseen === true && entry.record.outcome === 'unknown') entry.record.outcome = 'pending';

    if (isEvidence) entry.isUnseen = false;
    else if (isFirst) entry.isUnseen = true;
  }

  private isWatched(at: number): boolean {
    return at >= (this.watchedSince ?? 0);
  }

  /** Adds a delivery to the record of its event, or holds it back until a member has mentioned that event. */
  deliver(delivery: InboxDelivery): void {
    const isAttached = this.attach(delivery);
    if (isAttached) return;

    if (this.options.isObserved()) this.held.push(delivery);
    else this.recordUnexplained(delivery);
  }

  /**
   * Call this regularly. It creates a record for each delivery that matches no event reported by a member. It also
   * marks an event as lost if no owner has handled it in time. The limit is `delayPerMemberMs` for each owner, plus a
   * margin. The clock starts only once all members are running and connected (`isWhole`), because a member that was
   * down or disconnected may still deliver its stored events when it returns. It also stands still while the
   * event is being retried, or its topic has a backlog.
   */
  tick(now: number, isWhole: boolean): void {
    this.nameMembers();
    if (isWhole || this.options.isRemote === true) this.wholeSince ??= now;
    else this.wholeSince = null;

    this.attachHeld();
    const due = this.held.filter(({ at }) => now - at >= heldMs);
    this.held = this.held.filter(({ at }) => now - at < heldMs);
    for (const delivery of due) this.recordUnexplained(delivery);

    if (this.wholeSince !== null) this.markLost(now, this.wholeSince);
  }

  private markLost(now: number, wholeSince: number): void {
    for (const entry of this.entries.values()) {
      const { record } = entry;
      if (record.outcome !== 'pending') continue;

      const isStillHeld = this.options.hasBacklog(record.topic) || (isRetried(record) && record.isRemote !== true);
      if (isStillHeld) entry.heldAt = now;

      const beganAt = entry.publishedAt ?? record.steps[0]?.at ?? now;
      const waitedMs = now - Math.max(beganAt, wholeSince, entry.heldAt ?? 0);
      const limitMs = Math.max(1, record.owners.length) * this.options.delayPerMemberMs() + lostMarginMs;
      if (waitedMs < limitMs) continue;

      record.outcome = record.isRemote === true ? 'unknown' : 'lost';
      this.touched.add(entry);
    }
  }

  /**
   * The records that have changed since the last call. Alerts that were published after `publishedBy` and are still
   * pending are left for a later call.
   */
  changed(publishedBy = Infinity): AlertRecord[] {
    this.attachHeld();
    const due = [...this.touched].filter(
      (entry) => (entry.publishedAt ?? 0) <= publishedBy || outcomeOf(entry) !== 'pending',
    );
    for (const entry of due) this.touched.delete(entry);
    return due.map((entry) => this.finishRecord(entry));
  }

  private nameMembers(): void {
    const named = this.names.learned();
    if (named === null) return;
    for (const entry of this.entries.values()) {
      Object.assign(entry.record, named(entry.record));
      this.touched.add(entry);
    }
  }

  /** The observations of a busy or frozen member can come after its delivery got a record. They continue that record. */
  private addFirstMention(observation: EventObservation): Entry {
    const { key, topic, event, eventTime, level } = observation;
    const begun = this.entriesAt({ event, at: msOf(eventTime) }).find(({ record, timeNs, isMentioned }) => {
      const isSame = record.topic === topic && record.level === levelOf(level) && timeNs === instantNs(eventTime);
      return isSame && isMentioned === false;
    });
    if (begun === undefined) return this.create(key, observation, eventTime);

    begun.isMentioned = true;
    this.entries.set(key, begun);
    return begun;
  }

  private recordUnexplained(delivery: InboxDelivery): void {
    const key = `inbox ${delivery.topic} ${delivery.event} ${delivery.time} ${delivery.level}`;
    if (!this.entries.has(key)) {
      const entry = this.create(key, delivery, delivery.time);
      entry.isMentioned = false;
    }
    this.attach(delivery);
  }

  private create(key: string, event: { topic: string; event: string; level: string }, time: string): Entry {
    const record: AlertRecord = {
      key,
      topic: event.topic,
      event: event.event,
      level: levelOf(event.level),
      at: msOf(time),
      task: '',
      facts: null,
      inline: false,
      owners: [],
      deliveries: [],
      latencyMs: null,
      steps: [],
      outcome: 'pending',
      cause: null,
      ...(this.options.isRemote === true ? { isRemote: true } : {}),
    };

    const entry: Entry = { record, publishedAt: null, timeNs: instantNs(time), isSettled: false };
    this.add(entry);
    if (this.entries.size > recordLimit * 1.2) this.forgetOldest();
    return entry;
  }

  private add(entry: Entry): void {
    const moment = momentOf(entry.record);
    this.entries.set(entry.record.key, entry);
    this.moments.set(moment, [...(this.moments.get(moment) ?? []), entry]);
  }

  private entriesAt(moment: Pick<AlertRecord, 'event' | 'at'>): readonly Entry[] {
    return this.moments.get(momentOf(moment)) ?? [];
  }

  private forgetOldest(): void {
    for (const [key, entry] of this.entries) {
      if (this.entries.size <= recordLimit) return;
      const moment = momentOf(entry.record);
      const others = this.moments.get(moment)?.filter((other) => other !== entry) ?? [];
      this.entries.delete(key);
      if (others.length === 0) this.moments.delete(moment);
      else this.moments.set(moment, others);
    }
  }

  /**
   * Finds the event that a delivery belongs to. Topics are not compared for inline handlers, because the path they post
   * to does not contain the topic's name.
   */
  private entryFor(delivery: InboxDelivery): Entry | undefined {
    const timeNs = instantNs(delivery.time);
    const sender = delivery.member === null ? null : this.options.nameOf(delivery.member);
    const load = ({ deliveries }: AlertRecord): number =>
      deliveries.length + deliveries.filter(({ member }) => member === sender).length;

    let best: Entry | undefined;
    for (const entry of this.entriesAt({ event: delivery.event, at: msOf(delivery.time) })) {
      const { record } = entry;
      if (record.level !== delivery.level || entry.timeNs !== timeNs) continue;
      if (record.topic !== delivery.topic && !record.inline && taskOfTopic(record.topic) === undefined) continue;

      // Several events can have the same ID, level and time, for example if they come from different groups. A delivery
      // does not say which one it belongs to, so choose the event with the fewest deliveries, above all from this sender.
      if (best === undefined || load(record) < load(best.record)) best = entry;
    }

    return best;
  }

  /** Corrects a guess of `entryFor`, now that the member has said which event it sent. */
  private claimDelivery(entry: Entry, member: string): void {
    const isByMember = (item: { readonly member: string | null }): boolean => item.member === member;
    const { record } = entry;
    if (record.deliveries.some(isByMember)) return;

    for (const other of this.entriesAt(record)) {
      const { topic, level, deliveries, steps } = other.record;
      const index = deliveries.findIndex(isByMember);
      const isAlike = topic === record.topic && level === record.level && other.timeNs === entry.timeNs;
      const wasAttempted = steps.some((step) => step.did === 'attempted' && isByMember(step));
      if (!isAlike || index < 0 || wasAttempted) continue;

      record.deliveries.push(...deliveries.splice(index, 1));
      record.deliveries.sort((a, b) => a.at - b.at);
      other.record.outcome = 'pending';
      this.touched.add(other);
      return;
    }
  }

  /** Attaches a delivery to its event. Returns false if no member has reported the event yet. */
  private attach(delivery: InboxDelivery): boolean {
    const entry = this.entryFor(delivery);
    if (entry === undefined) return false;

    const member = delivery.member === null ? null : this.options.nameOf(delivery.member);
    entry.record.deliveries.push({ member, at: delivery.at, path: delivery.path });
    this.touched.add(entry);
    return true;
  }

  private attachHeld(): void {
    const stillHeld: InboxDelivery[] = [];
    for (const delivery of this.held) {
      const isAttached = this.attach(delivery);
      if (!isAttached) stillHeld.push(delivery);
    }
    this.held = stillHeld;
  }

  /** Whether an owner has dropped a recovery without knowing that another owner had sent the alert. */
  private wasNeeded({ topic, event, level, at, steps }: AlertRecord): boolean {
    const closed = steps.find(({ did }) => did === 'handled');

    let told: AlertRecord | undefined;
    for (const { record } of this.entries.values()) {
      const isSent = record.event === event && record.topic === topic && fateOf(record) === 'delivered';
      if (isSent && record.at >= (told?.at ?? 0)) told = record;
    }
    if (closed === undefined || told === undefined || told.at >= at || told.level === level) return false;

    // The owner may have known, and have restarted since.
    if (told.isRemote === true && !this.isWatched(publishedAt(told))) return false;

    // An owner that has only held the alert back does not know that another one has sent it.
    return !told.steps.some(
      (step) => step.member === closed.member && step.did !== 'inhibited' && step.at <= closed.at,
    );
  }

  private finishRecord(entry: Entry): AlertRecord {
    const { record } = entry;
    record.latencyMs = latencyOf(record);
    record.outcome = outcomeOf(entry);

    if (entry.isUnseen === true && record.outcome === 'pending') record.outcome = 'unknown';
    if (entry.isStateOnly === true && record.outcome === 'unchanged' && this.wasNeeded(record)) record.outcome = 'lost';
    if (record.outcome === 'duplicate') record.cause ??= this.options.causeOf(record);
    return copyOf(record);
  }
}

function msOf(time: string): number {
  return instantMs(time) ?? 0;
}

function momentOf({ event, at }: Pick<AlertRecord, 'event' | 'at'>): string {
  return `${at} ${event}`;
}

function copyOf(record: AlertRecord): AlertRecord {
  return { ...record, steps: [...record.steps], deliveries: [...record.deliveries] };
}

/**
 * Migrates a record from an earlier version's journal. Earlier versions did not store `owners` or `facts`, and did not
 * mark failed attempts. They also wrongly marked an event as lost if it had been handled before a restart.
 */
export function migrateAlertRecord(record: AlertRecord): AlertRecord {
  const steps = record.steps.map((step) => (isOldFailure(step) ? { ...step, did: 'failed' as const } : step));
  const published = steps.find(({ did }) => did === 'published');
  const stored: Partial<AlertRecord> = record;
  const owners = stored.owners ?? (published === undefined ? [] : readPublishedNote(published));
  const renewed = { ...record, facts: stored.facts ?? null, owners, steps, latencyMs: latencyOf({ ...record, steps }) };

  const isSettled = steps.some(({ did }) => did === 'told');
  const outcome = outcomeOf({ record: renewed, isSettled, isStateOnly: record.outcome === 'unchanged' });
  return { ...renewed, outcome };
}

function factsOf(observation: EventObservation): AlertRecord['facts'] {
  if (observation.kind !== 'published' && observation.kind !== 'handled') return null;
  const { name, duration, tags } = observation;
  return name === undefined || duration === undefined || tags === undefined ? null : { name, duration, tags };
}

function outcomeOf(entry: Pick<Entry, 'record' | 'isSettled' | 'isStateOnly'>): AlertRecord['outcome'] {
  const { record, isSettled, isStateOnly } = entry;
  if (holdOf(record) !== null) return 'unsent';
  if (record.inline) return 'inline';

  const results = handlerResults(record);
  const has = (state: HandlerResult['state']): boolean => results.some((result) => result.state === state);
  if (has('retrying')) return record.outcome === 'unknown' ? 'unknown' : 'pending';

  const isHandled = record.steps.some(({ did }) => did === 'handled');
  if (!isHandled && !isSettled && record.deliveries.length === 0) return record.outcome;

  const wasSent = record.deliveries.length > 0 || has('accepted');
  if (wasSent) {
    if (isDuplicate(record, results)) return 'duplicate';
    return has('given-up') && !hasAllArrived(record, results) ? 'partial' : 'once';
  }

  if (has('merged') && !has('given-up')) return 'unchanged';
  if (isHandled) {
    if (has('given-up')) return 'failed';
    if (isStateOnly === true) return 'unchanged';

    // Only a member that has raised the event says whether it was meant for the handlers at all.
    return record.isRemote === true && record.facts === null ? 'unknown' : 'unsent';
  }

  if (record.steps.some(broughtNothingNew)) return 'unchanged';
  return outcomeFromCompletion(record);
}

/** The outcome if only the completion was observed. Its owner may have got through where another one failed. */
function outcomeFromCompletion(record: AlertRecord): AlertRecord['outcome'] {
  const isCompleter = (member: string): boolean =>
    record.steps.some(({ did, note }) => did === 'told' && note === toldNote(member));
  const isGivenUp = record.steps.some(
    ({ did, member }) => did === 'gave-up' || (did === 'failed' && isCompleter(member)),
  );

  if (isGivenUp) return 'failed';
  return record.isRemote === true ? 'unknown' : 'once';
}

/**
 * Whether the inbox has a delivery from every handler. A request that timed out may have reached the inbox, although
 * its handler has given up later. A path stands for a handler.
 */
function hasAllArrived({ deliveries, steps }: AlertRecord, results: readonly HandlerResult[]): boolean {
  const sender = steps.find(({ did }) => did === 'handled')?.member;
  const paths = deliveries.filter(({ member }) => member === sender).map(({ path }) => path);
  return new Set(paths).size >= results.length;
}

/** Whether one handler's receiver got the event twice. Two owners that served different handlers made no duplicate. */
function isDuplicate({ deliveries, steps }: AlertRecord, results: readonly HandlerResult[]): boolean {
  if (results.some(({ acceptedBy }) => acceptedBy.length > 1)) return true;

  // A sender may have died before it reported its attempt, or a request that timed out may have arrived all the same.
  // Then only the inbox knows. A path stands for a handler, unless the sender has reported as many handlers.
  return deliveries.some(({ member, path, at }) => {
    const onPath = deliveries.filter((other) => other.path === path);
    const fromSender = onPath.filter((other) => other.member === member);
    const reported = results.filter(({ acceptedBy }) => member !== null && acceptedBy.includes(member)).length;

    const hasOtherSender = fromSender.length < onPath.length;
    if (reported === 0 && hasOtherSender) return true;
    if (fromSender.length <= Math.max(1, reported)) return false;

    // A topic's only owner asks nobody after a restart. Its first request then stays unreported.
    const firstAt = fromSender[0]?.at ?? 0;
    const isUnreported = reported === 0 && at - firstAt > heldMs;
    if (member === null || isUnreported) return true;

    return steps.some((step) => step.member === member && explainsRepeat(step, firstAt));
  });
}

/**
 * Whether a sender's step shows that its extra request was a repeat. It repeats one after a failure or a restart.
 * Once it has handled the event, no report of another handler is still to come.
 */
function explainsRepeat({ did, at }: AlertStep, firstDeliveryAt: number): boolean {
  if (did === 'failed') return true;
  return (did === 'asking' || did === 'handled') && at > firstDeliveryAt;
}

function broughtNothingNew(step: AlertStep): boolean {
  return step.did === 'dropped' && ['no-change', 'late'].includes(readDroppedNote(step).cause);
}

/**
 * Whether this observation shows that the event needs no further action: a member either learned that it was handled,
 * or dropped its copy. A copy dropped as `same-event` does not count, because that only means that a second member also
 * published the event.
 */
function settles(observation: EventObservation): boolean {
  return (
    observation.kind === 'completion-received' ||
    (observation.kind === 'duplicate-dropped' && observation.reason !== 'same-event')
  );
}

/** Whether an observation is about one alert event. */
export function isEventObservation(observation: StampedObservation): observation is EventObservation {
  return 'key' in observation && 'eventTime' in observation;
}

/** Parses a level as a member prints it. Unknown text counts as OK. */
export function levelOf(text: string): LevelName {
  return text === 'INFO' || text === 'WARNING' || text === 'CRITICAL' ? text : 'OK';
}

/** The text for each permitted cause of a duplicate delivery (rule D25). */
const duplicateCauses = {
  'first-owner': 'the first owner handled it as well',
  'delay-ran-out': 'the delay expired under load',
  'owner-failed': 'an owner crashed, froze or was cut off while it was handling the alert',
  'membership-change': 'the membership changed within one delay',
} as const;
