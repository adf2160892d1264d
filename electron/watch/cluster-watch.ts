/**
 * Watches a cluster through its members' HTTP API. It streams their observations, and reads their member lists after
 * each change and every two seconds. It also tracks topic owners and the outcome of each alert. This works for both
 * local and remote members.
 */
import type { ApiResult } from '../../member/api/client.ts';
import type { ClusterView } from '../../member/api/cluster-routes.ts';
import { getClusterTopics, getClusterView } from '../../member/api/routes/cluster.ts';
import { listTasks } from '../../member/api/routes/tasks.ts';
import type { AlertRecord } from '../contract/state.ts';
import { AlertLog, type InboxDelivery } from './alert-log.ts';
import { nextOneIn } from './event-sampling.ts';
import type { Access } from './http-call.ts';
import { MemberEndpoint } from './member-endpoint.ts';
import { memberState, nameOf, updateMember } from './member-state.ts';
import {
  asksForTopics,
  asksForView,
  mergeTaskLists,
  mergeTopicLists,
  withClusterView,
  withObservation,
  type TaskStates,
} from './member-views.ts';
import { ObservationStream, type ReadObservation } from './observation-stream.ts';
import type { StateStore } from './state-store.ts';
import { publishedAt } from '../contract/alert-times.ts';

const listOwners = getClusterTopics(['topics']);
const listTaskStates = listTasks({ fields: ['status', 'executing', 'error'] });

/** The options of a read that is repeated soon anyway, and so need not wait long. */
export const quickRead = { timeoutMs: 2_000 };

const refreshMs = 2_000;
const soonMs = 50;
const topicsEveryMs = 1_000;
/**
 * How long alert changes are batched before they are shown. Most alerts are published, handled and delivered within
 * this interval, so each is shown once instead of after every step.
 */
const alertsEveryMs = 200;
/** How long the observations of a remote cluster are measured before the share of followed events is adjusted. */
const sampleMs = 5_000;
/** A member whose requests have failed for this long no longer counts as answering. */
const silentMs = 6_000;
const overdueMs = 3_000;
/**
 * Throttles updates during a flood of alerts. Once an update contains at least `flood.alerts` alerts, the next one is
 * delayed by `everyMs` and leaves out pending alerts newer than `youngMs`. Otherwise the cluster map would show those
 * alerts as waiting until the following update, long after they were delivered.
 */
const flood = { alerts: 30, everyMs: 500, youngMs: 400 };
/**
 * How often `onAlerts` is called during a flood of alerts. Most alerts drop off the end of the state's alert list
 * between two calls, so they are never passed to `onAlerts`.
 */
const floodedTellMs = 30_000;

/** An observation, with the name of the member that has made it. */
export interface Noticed extends ReadObservation {
  readonly member: string;
}

export interface MemberAddress {
  /** The name that identifies the member in the state store. */
  readonly name: string;
  /** Base URL of the member's HTTP API, with credentials if required: `http://user:password@10.0.0.7:9092`. */
  readonly url: string;
  readonly access?: Access;
}

export interface ClusterWatchOptions {
  /** The state store, which must already list the members. The watcher adds the data that they report. */
  readonly store: StateStore;
  readonly delayPerMemberMs: () => number;
  /**
   * Returns false if the member is known to be unresponsive, for example because it is frozen. No requests are sent to
   * such members.
   */
  readonly canAnswer: (name: string) => boolean;
  /**
   * Explains why an alert was delivered twice (rule D25). It covers causes that the members can't know about, such as a
   * fault that the lab injected.
   */
  readonly causeOf: (record: AlertRecord) => string | null;
  /** Corrects a time that this member has reported, if its clock is known to be wrong. */
  readonly trueTime?: (name: string, at: number) => number;
  /** Called with each batch of observations. */
  readonly onObservations: (observations: readonly Noticed[]) => void;
  /** Called with the alerts in the state that have changed, oldest first, at most every two seconds. */
  readonly onAlerts: (alerts: readonly AlertRecord[]) => void;
  /** Resolves with false if this answer may be another member's. It is then dropped. */
  readonly isAnswerOf?: (name: string, view: ClusterView) => Promise<boolean>;
  /** Called with the member list that a member returned, or with the reason the request failed. */
  readonly onView?: (name: string, view: ApiResult<ClusterView>) => void;
  /** Set for a remote cluster, which is asked less often. Called when only one in this many events is followed. */
  readonly onSampling?: (oneIn: number) => void;
}

interface WatchedMember {
  readonly name: string;
  readonly endpoint: MemberEndpoint;
  readonly stream: ObservationStream;
  isConnected: boolean;
  /** The size of the observations since `sampledAt`. */
  sentBytes: number;
  answeredAt: number;
  readTimer: NodeJS.Timeout | null;
  reading: Promise<void> | null;
}

/** Keeps the state store up to date with what the opened members report. */
export class ClusterWatch {
  private readonly options: ClusterWatchOptions;
  private readonly watched = new Map<string, WatchedMember>();
  private readonly alerts: AlertLog;
  /** The keys of the alerts that have changed since the last call to `onAlerts`. */
  private readonly untold = new Set<string>();
  private readonly timer: NodeJS.Timeout;
  private alertsTimer: NodeJS.Timeout | null = null;
  private topicsTimer: NodeJS.Timeout | null = null;
  private topicsAt = 0;
  /** Readings are numbered, so that a slow one can't bring back earlier owners. */
  private readonly topicsReadings = { begun: 0, shown: 0 };
  private isReadingTasks = false;
  private toldAt = 0;
  private isFlooded = false;
  private oneIn = 1;
  private refreshedAt = Date.now();
  private sampledAt = Date.now();

  constructor(options: ClusterWatchOptions) {
    this.options = options;

    const { store, causeOf, delayPerMemberMs } = options;
    const isObserved = (): boolean => [...this.watched.values()].some(({ isConnected }) => isConnected);
    const hasBacklog = (name: string): boolean =>
      store.state.topics.some(({ topic, pending }) => topic === name && pending > 0);
    this.alerts = new AlertLog(
      { nameOf: nameOf(options), isObserved, causeOf, delayPerMemberMs, hasBacklog, isRemote: this.isRemote },
      store.state.alerts,
    );

    this.timer = setInterval(() => this.refresh(), refreshMs);
  }

  /** Starts watching this member. Call this again after the member has restarted. */
  open({ name, url, access }: MemberAddress): void {
    this.close(name);
    this.dropReport(name);

    const endpoint = new MemberEndpoint(url, access);
    const stream = new ObservationStream({
      ask: (after, answer) => endpoint.openObservations(after, this.oneIn, answer),
      onObservations: (batch) => {
        const corrected = batch.map((read) => this.inTrueTime(name, read));
        this.applyObservations(name, corrected);
      },
      onConnected: (isConnected) => {
        watched.isConnected = isConnected;
        this.alerts.noteStreams(Date.now());
        if (isConnected) this.readSoon(watched);
      },
    });

    const watched: WatchedMember = {
      name,
      endpoint,
      stream,
      isConnected: false,
      sentBytes: 0,
      answeredAt: 0,
      readTimer: null,
      reading: null,
    };
    this.watched.set(name, watched);

    void this.read(watched);
    this.readTopicsSoon();
  }

  close(name: string): void {
    const watched = this.watched.get(name);
    if (watched === undefined) return;

    this.watched.delete(name);
    watched.stream.close();
    if (watched.readTimer !== null) clearTimeout(watched.readTimer);
  }

  /**
   * Records that an alert reached its recipient. The watcher can't see deliveries itself, so the program that receives
   * the cluster's alerts must call this.
   */
  delivered(delivery: InboxDelivery): void {
    this.alerts.deliver(delivery);
    this.showAlertsSoon();
  }

  dispose(): void {
    clearInterval(this.timer);
    if (this.topicsTimer !== null) clearTimeout(this.topicsTimer);
    for (const name of this.watched.keys()) this.close(name);

    this.isFlooded = false;
    this.showAlerts();
    this.tellAlerts();
  }

  /** Reads member lists and topic owners now, even if they were read a moment ago. */
  async readNow(): Promise<void> {
    await Promise.all(Array.from(this.watched.values(), (watched) => this.read(watched)));
    await this.readTopics();
  }

  private inTrueTime(name: string, read: ReadObservation): ReadObservation {
    const at = this.options.trueTime?.(name, read.observation.at) ?? read.observation.at;
    if (at === read.observation.at) return read;

    const observation = { ...read.observation, at };
    return { observation, text: JSON.stringify(observation) };
  }

  private applyObservations(name: string, read: readonly ReadObservation[]): void {
    this.options.onObservations(read.map(({ observation, text }) => ({ member: name, observation, text })));
    const watched = this.watched.get(name);

    for (const { observation, text } of read) {
      if (watched !== undefined) watched.sentBytes += text.length;
      updateMember(this.options, name, (shown) => withObservation(shown, observation, nameOf(this.options)));
      this.alerts.observe(observation);

      if (watched !== undefined && asksForView(observation)) this.readSoon(watched);
      if (asksForTopics(observation)) this.readTopicsSoon();
    }
    this.showAlertsSoon();
  }

  private get isRemote(): boolean {
    return this.options.onSampling !== undefined;
  }

  /** Follows fewer or more of a remote cluster's events, to keep its busiest stream within the budget. */
  private adjustSampling(): void {
    const seconds = (Date.now() - this.sampledAt) / 1_000;
    if (!this.isRemote || seconds < sampleMs / 1_000) return;

    const members = [...this.watched.values()];
    const mostBytes = Math.max(0, ...members.map(({ sentBytes }) => sentBytes));
    const oneIn = nextOneIn(this.oneIn, mostBytes / seconds);
    this.sampledAt = Date.now();
    for (const watched of members) watched.sentBytes = 0;
    if (oneIn === this.oneIn) return;

    this.oneIn = oneIn;
    for (const { stream } of members) stream.reconnect();
    this.options.onSampling?.(oneIn);
  }

  private refresh(): void {
    this.adjustSampling();
    for (const watched of this.watched.values()) void this.read(watched);
    this.readTopicsSoon();
    void this.readTasks();

    const isWhole = this.options.store.state.members.every(
      ({ name }) => this.options.canAnswer(name) && this.watched.get(name)?.isConnected === true,
    );
    // While this computer slept, the members did nothing either, so that time must not make an alert count as lost.
    const hasSlept = Date.now() - this.refreshedAt > 4 * refreshMs;
    this.refreshedAt = Date.now();
    this.alerts.tick(Date.now(), isWhole && !hasSlept);
    this.showAlerts();
    if (!this.isFlooded || Date.now() - this.toldAt >= floodedTellMs) this.tellAlerts();
  }

  private readSoon(watched: WatchedMember): void {
    watched.readTimer ??= setTimeout(() => {
      watched.readTimer = null;
      void this.read(watched);
    }, soonMs);
  }

  /**
   * Reads a member's view of the cluster, with at most one request in flight. If the member is frozen, its last known
   * view is kept and shown with its age.
   */
  private read(watched: WatchedMember): Promise<void> {
    if (!this.options.canAnswer(watched.name)) return Promise.resolve();

    // If a request is already in progress, return its promise, so that the caller still waits for the member's
    // response.
    watched.reading ??= this.fetchView(watched).finally(() => {
      watched.reading = null;
    });
    return watched.reading;
  }

  private async fetchView(watched: WatchedMember): Promise<void> {
    const { name } = watched;
    const view = await watched.endpoint.api.send(getClusterView, quickRead);
    const isInDoubt = view.ok && (await this.options.isAnswerOf?.(name, view.value)) === false;

    const isClosed = this.watched.get(name) !== watched;
    if (isClosed || isInDoubt) return;

    const shown = memberState(this.options, name);
    if (view.ok && shown !== undefined) {
      watched.answeredAt = Date.now();
      const trueTime = (at: number): number => this.options.trueTime?.(name, at) ?? at;
      const value = withClusterView(shown, view.value, nameOf(this.options), Date.now(), trueTime);
      this.options.store.changeRoutinely({ part: 'member', value });
    } else if (Date.now() - watched.answeredAt > silentMs) {
      this.dropReport(name);
    }

    this.options.onView?.(name, view);
    if (view.ok && !this.isRemote) await this.noteCandidates(name, view.value);
  }

  /**
   * Reads the owners again if the members that may own topics have changed. A newcomer owns topics only some time
   * after it is listed as alive, and no observation marks that moment.
   */
  private async noteCandidates(name: string, { members }: ClusterView): Promise<void> {
    const candidates = members.filter((member) => member['may-own'] !== false).map(({ id }) => id);
    if (candidates.join() === memberState(this.options, name)?.candidates?.join()) return;

    const hasReadOwners = await this.readTopics();
    if (hasReadOwners) updateMember(this.options, name, (shown) => ({ ...shown, candidates }));
  }

  private dropReport(name: string): void {
    updateMember(this.options, name, (shown) => (shown.report ? { ...shown, report: null } : shown));
  }

  /** Schedules a refresh of the topics. Throttled to once a second, regardless of the number of alerts. */
  private readTopicsSoon(): void {
    if (this.topicsTimer !== null) return;

    const everyMs = this.isRemote ? refreshMs : topicsEveryMs;
    const waitMs = Math.max(soonMs, this.topicsAt + everyMs - Date.now());
    this.topicsTimer = setTimeout(() => {
      this.topicsTimer = null;
      void this.readTopics();
    }, waitMs);
  }

  /** Reads the topics and their owners. Returns false if the member has not answered. */
  private async readTopics(): Promise<boolean> {
    const reading = ++this.topicsReadings.begun;
    this.topicsAt = Date.now();
    const { store, canAnswer } = this.options;

    // Always query the first responsive member. If members took turns, the topic list would flip back and forth
    // whenever the two sides of a split disagree about the owners.
    const first = store.state.members.find(({ name }) => this.watched.has(name) && canAnswer(name));
    const answer = await this.watched.get(first?.name ?? '')?.endpoint.api.send(listOwners, quickRead);
    if (answer?.ok !== true) return false;

    // Only its owners know whether they still hold an event that is overdue.
    const overdue = Date.now() - overdueMs;
    const isOverdue = store.state.alerts.some((alert) => alert.outcome === 'pending' && publishedAt(alert) < overdue);
    const others = [...this.watched].filter(([name]) => isOverdue && name !== first?.name && canAnswer(name));
    const answers = await Promise.all(others.map(([, { endpoint }]) => endpoint.api.send(listOwners, quickRead)));
    if (reading < this.topicsReadings.shown) return true;

    this.topicsReadings.shown = reading;
    const otherLists = answers.filter((other) => other.ok).map((other) => other.value);
    const value = mergeTopicLists(answer.value, otherLists);
    if (JSON.stringify(value) !== JSON.stringify(store.state.topics)) store.changeRoutinely({ part: 'topics', value });
    return true;
  }

  /**
   * Reads which tasks run, but only in a lab that has started. A remote cluster may have thousands of tasks, and it is
   * asked as little as possible.
   */
  private async readTasks(): Promise<void> {
    const { store, canAnswer } = this.options;
    if (this.isRemote || this.isReadingTasks || store.state.lab.status !== 'running') return;

    this.isReadingTasks = true;
    const asked = [...this.watched.values()].filter(({ name }) => canAnswer(name));
    const answers = await Promise.all(
      asked.map(async ({ name, endpoint }) => ({ name, answer: await endpoint.api.send(listTaskStates, quickRead) })),
    );
    this.isReadingTasks = false;
    if (store.state.lab.status !== 'running') return;

    const lists = new Map<string, TaskStates>();
    for (const { name, answer } of answers) {
      // A member that has not answered may be the one that runs a task.
      if (!answer.ok) return;
      lists.set(name, answer.value.tasks);
    }

    const value = asked.length === 0 ? null : mergeTaskLists(lists);
    if (JSON.stringify(value) !== JSON.stringify(store.state.tasks)) store.changeRoutinely({ part: 'tasks', value });
  }

  private showAlertsSoon(): void {
    this.alertsTimer ??= setTimeout(() => this.showAlerts(), this.isFlooded ? flood.everyMs : alertsEveryMs);
  }

  private showAlerts(): void {
    if (this.alertsTimer !== null) clearTimeout(this.alertsTimer);
    this.alertsTimer = null;

    const wasFlooded = this.isFlooded;
    const changed = this.alerts.changed(wasFlooded ? Date.now() - flood.youngMs : Infinity);
    this.isFlooded = changed.length >= flood.alerts;

    // During a flood, the newest alerts are held back. Schedule another update, so that they appear even if nothing
    // else happens.
    if (wasFlooded) this.showAlertsSoon();
    if (changed.length === 0) return;

    for (const { key } of changed) this.untold.add(key);
    this.options.store.changeRoutinely(...changed.map((value) => ({ part: 'alert' as const, value })));
  }

  /** Each alert changes several times in quick succession, so listeners are notified at most every two seconds. */
  private tellAlerts(): void {
    const changed = this.options.store.state.alerts.filter(({ key }) => this.untold.has(key));
    if (changed.length > 0) this.options.onAlerts(changed.toReversed());

    this.untold.clear();
    this.toldAt = Date.now();
  }
}
