/**
 * Controls which point in time the app shows. The app starts in the live view. When the user picks a time, it loads the
 * lab's film and shows the state at that time until the user returns to the live view. A saved film
 * (`.kapfilm`) has no live view.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { startOf } from '../../../electron/contract/alert-times.ts';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import { filmMs } from '../../../electron/contract/film.ts';
import type { ObservationNotice } from '../../../electron/contract/notices.ts';
import type { AlertRecord } from '../../../electron/contract/state.ts';
import { version } from '../../../member/base/commands/version.ts';
import { Film } from './film.ts';
import { isNotable } from '../selectors/journal.ts';
import type { World } from '../world.ts';

/** The speed of a replay. 1 is real time. */
export type Speed = 16 | 4 | 1 | 0.1 | 0.01;

export interface Moment {
  /** The time being shown, in wall-clock milliseconds. Null in the live view. */
  readonly at: number | null;
  readonly isPlaying: boolean;
  readonly speed: Speed;
  /** Whether the film is still loading. Meanwhile, the UI shows the last known state. */
  readonly isReading: boolean;
}

export interface ReplayOptions {
  readonly bridge: Pick<LabBridge, 'subscribe'>;
  readonly live: StoreApi<World>;
  readonly now: () => number;
  /** Called with the lab's state at the selected time, or with null for the live view. */
  readonly onWorld: (world: World | null) => void;
  /** Called with the members' observations during playback. */
  readonly onNotices: (notices: readonly ObservationNotice[]) => void;
  /** A film loaded from a saved file, to show instead of a running lab. */
  readonly film?: Film;
}

const frameMs = 40;
/** The longest expected delay between an alert's last step and the host recording it in the journal. */
const recordedWithinMs = 5_000;

/** A moment needs this much film before it, for the rate of probes and the state of each link. */
const leadMs = 120_000;
const shortestReachMs = 30_000;

export class Replay {
  readonly moment: StoreApi<Moment> = createStore<Moment>(() => ({
    at: null,
    isPlaying: false,
    speed: 0.1,
    isReading: false,
  }));
  private readonly options: ReplayOptions;
  private read: Film | null;
  /** The time from which the lab was asked for its film. Null if it was asked for all of it. */
  private askedSince: number | null = null;
  private stopReading: (() => void) | null = null;
  private timer: ReturnType<typeof setInterval> | null = null;
  /** An action that the user requested while the film was still loading. */
  private waiting: (() => void) | null = null;
  private shown: { readonly past: World; readonly world: World } | null = null;

  constructor(options: ReplayOptions) {
    this.options = options;
    this.read = options.film ?? null;
    // In a lab, the user goes back to study a moment. A film is there to be watched.
    if (this.isFilm) this.setSpeed(1);
  }

  /** The loaded film. Null in the live view. */
  get film(): Film | null {
    return this.read;
  }

  get isPast(): boolean {
    return this.moment.getState().at !== null;
  }

  /**
   * Whether the film comes from a saved file (`.kapfilm`) rather than a running lab. If so, there is no live view to
   * return to.
   */
  get isFilm(): boolean {
    return this.options.film !== undefined;
  }

  /** The time range that can be shown. */
  range(): { readonly from: number; readonly to: number } {
    const { film, live, now } = this.options;
    if (film !== undefined) return { from: film.from ?? 0, to: film.to ?? 0 };
    const to = now();
    const knownSince = Math.min(to, live.getState().statusLog.since ?? to);
    const loadedSince = this.read?.from ?? knownSince;
    if (!this.hasUnreadPast()) return { from: loadedSince, to };

    return { from: Math.max(to - filmMs, Math.min(knownSince, loadedSince)), to };
  }

  goTo(at: number): void {
    // A remote cluster has no journal, and therefore no film to show.
    if ((this.options.live.getState().host?.connection ?? null) !== null) return;
    if (this.read === null || this.isUnread(at)) this.open(at);
    // While the film is loading, its time range is unknown, so `at` can't be clamped to it yet.
    this.moment.setState(({ isReading }) => ({ at: isReading ? at : this.recorded(at) }));
    this.show();
  }

  /** Jumps to the time when the alert reached its current outcome, such as delivery. */
  showAlert(alert: AlertRecord): void {
    const from = startOf(alert);
    this.pause();
    this.goTo(from);
    if (this.read === null) return;
    if (this.moment.getState().isReading) {
      this.waiting = () => this.showAlert(alert);
      return;
    }
    const end = Math.max(from, ...alert.steps.map(({ at }) => at), ...alert.deliveries.map(({ at }) => at));
    const isAsNow = (then: AlertRecord): boolean =>
      then.key === alert.key && then.outcome === alert.outcome && then.deliveries.length === alert.deliveries.length;
    const at = this.read.firstMoment(from, end + recordedWithinMs, ({ host }) => host?.alerts.some(isAsNow) ?? false);
    if (at !== null) this.goTo(at);
  }

  moveBy(ms: number): void {
    this.goTo((this.moment.getState().at ?? this.options.now()) + ms);
  }

  /** Returns to the live view. A saved film has no live view, so this jumps to its end instead. */
  leave(): void {
    this.pause();
    if (this.isFilm) return this.goTo(this.range().to);
    this.stopReading?.();
    this.stopReading = null;
    this.read = null;
    this.shown = null;
    this.moment.setState({ at: null, isReading: false });
    this.options.onWorld(null);
  }

  play(): void {
    const { at } = this.moment.getState();
    if (at === null || this.timer !== null) return;
    // If a saved film has been played to the end, playback restarts from the beginning.
    if (this.isFilm && at >= this.range().to) this.goTo(this.range().from);
    this.moment.setState({ isPlaying: true });
    let before = this.options.now();
    this.timer = setInterval(() => {
      const now = this.options.now();
      this.advance((now - before) * this.moment.getState().speed);
      before = now;
    }, frameMs);
  }

  pause(): void {
    if (this.timer !== null) clearInterval(this.timer);
    this.timer = null;
    this.moment.setState({ isPlaying: false });
  }

  setSpeed(speed: Speed): void {
    this.moment.setState({ speed });
  }

  /** Jumps to the previous or next observation by any member. Successful probes are skipped. */
  step(direction: 1 | -1): void {
    const { at, isReading } = this.moment.getState();
    const notices = this.read?.notices ?? [];
    this.pause();
    this.waiting = isReading ? () => this.step(direction) : null;
    if (at === null || isReading) return;
    const found =
      direction === 1
        ? notices.find((notice) => notice.at > at && isNotable(notice))
        : notices.findLast((notice) => notice.at < at && isNotable(notice));
    if (found === undefined) return;
    this.goTo(found.at);
    this.options.onNotices([found]);
  }

  close(): void {
    this.pause();
    this.stopReading?.();
  }

  /** Clamps a time to the range that the film covers. */
  private recorded(at: number): number {
    const { from, to } = this.range();
    return Math.min(to, Math.max(from, at));
  }

  private advance(ms: number): void {
    const { at } = this.moment.getState();
    const { to } = this.range();
    if (at === null || this.read === null || this.moment.getState().isReading) return;
    const next = Math.min(to, at + ms);
    const noticed = this.read.noticedBetween(at, next);
    this.goTo(next);
    if (noticed.length > 0) this.options.onNotices(noticed);
    if (next < to) return;
    if (this.isFilm) this.pause();
    else this.leave();
  }

  /** If the lab has recorded anything earlier, its film begins exactly at the time that was asked for. */
  private hasUnreadPast(): boolean {
    return this.askedSince !== null && this.read?.from === this.askedSince;
  }

  private isUnread(at: number): boolean {
    return this.hasUnreadPast() && at - leadMs < (this.askedSince ?? 0);
  }

  /** Reads more than twice as far back as `at`, so that going back step by step seldom has to read again. */
  private open(at: number): void {
    const { live, now } = this.options;
    const backMs = 2 * Math.max(shortestReachMs, now() - at) + leadMs;
    // The window can follow a lab that another release runs, and that may send only whole films.
    const canAskForPart = live.getState().host?.version === version.product;
    this.askedSince = canAskForPart && backMs < filmMs ? Math.floor(now() - backMs) : null;

    const film = new Film(() => live.getState().statusLog);
    this.stopReading?.();
    this.read = film;
    this.moment.setState({ isReading: true });
    this.stopReading = this.options.bridge.subscribe('film', this.askedSince, (text) => {
      film.append(text);
      if (!film.isWhole || !this.moment.getState().isReading) return;
      // If there is no journal, for example because the disk is full, there is no film to show.
      if (film.from === null) return this.leave();
      this.finishReading();
    });
  }

  private finishReading(): void {
    // The user may have gone further back meanwhile.
    const at = this.moment.getState().at ?? this.options.now();
    if (this.isUnread(at)) return this.open(at);

    this.moment.setState({ isReading: false, at: this.recorded(at) });
    this.show();

    const { waiting } = this;
    this.waiting = null;
    waiting?.();
  }

  private show(): void {
    const { at, isReading } = this.moment.getState();
    if (at === null || isReading || this.read === null) return;
    const past = this.read.worldAt(at);
    if (past.host === null) return;
    const isRecorded = this.read.isRecordedAt(at);
    if (this.shown?.past === past && isRecorded === (this.shown.world.host?.lab.status === 'running')) return;
    const { host } = past;
    // The journal doesn't record the command list, so take it from the live state. Clear the scenario and the stir, because
    // they can't be controlled while the user is viewing the past.
    const commands = this.options.live.getState().host?.commands.filter((command) => command.at <= at) ?? [];
    const status = isRecorded ? host.lab.status : 'stopped';
    const world = { ...past, host: { ...host, commands, scenario: null, stir: null, lab: { ...host.lab, status } } };
    this.shown = { past, world: { ...world, latest: world.host } };
    this.options.onWorld(this.shown.world);
  }
}
