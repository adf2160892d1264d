/**
 * The UI's copy of a lab's film. It parses the format defined in contract/film.ts and returns the lab's state (a
 * `World`) at a given time, so any screen that draws this state can also draw the past. The result must always equal the
 * live state that the UI had at that time.
 */
import { publishedAt } from '../../../electron/contract/alert-times.ts';
import { withDifference } from '../../../electron/contract/difference.ts';
import type { FilmEntry } from '../../../electron/contract/film.ts';
import type { LogLine, ObservationNotice } from '../../../electron/contract/notices.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { emptyStatusLog, statusLogUntil, type StatusLog } from '../status-log.ts';
import { emptyWorld, takeObservations, takeStateNotice, type World } from '../world.ts';

type Recorded = Extract<FilmEntry, { readonly kind: 'state' | 'change' | 'observation' }>;

/** A snapshot of the lab's state, and the number of entries applied to reach it. */
interface Kept {
  readonly count: number;
  readonly world: World;
}

const nothing: Kept = { count: 0, world: emptyWorld };
/**
 * The number of entries between state snapshots. Seeking is fast because it starts from the nearest earlier snapshot.
 */
const keepEvery = 400;
/**
 * A running lab records something every two seconds. If nothing was recorded for this long, the lab's state at that
 * time counts as unknown.
 */
const silenceMs = 10_000;
/** How much of the calm before the first fault a film shows. */
const leadMs = 2_000;

export class Film {
  /** All log lines, oldest first. */
  readonly lines: LogLine[] = [];
  /** All the members' observations, oldest first. */
  readonly notices: ObservationNotice[] = [];
  /** True once the full film has loaded. */
  isWhole = false;
  private readonly entries: Recorded[] = [];
  private readonly kept: Kept[] = [];
  private last: Kept = nothing;
  private readonly liveLog: () => StatusLog;

  /** A running lab's film may begin late. `liveLog` then tells what happened to its members before. */
  constructor(liveLog: () => StatusLog = () => emptyStatusLog) {
    this.liveLog = liveLog;
  }

  /** The earliest time that can be shown. Null while the film is empty. */
  get from(): number | null {
    return this.entries[0]?.at ?? null;
  }

  get to(): number | null {
    return this.entries.at(-1)?.at ?? null;
  }

  /**
   * Adds the journal lines in `text`, and returns how many could not be parsed. A line may be truncated if the host was
   * killed while writing the journal.
   */
  append(text: string): number {
    let unread = 0;
    for (const line of text.split('\n')) {
      if (line === '') continue;
      const entry = entryOf(line);
      if (entry === null) unread += 1;
      else this.take(entry);
    }
    return unread;
  }

  worldAt(at: number): World {
    const count = countUntil(this.entries, at);
    const near = this.kept[countUpTo(this.kept, count) - 1] ?? nothing;
    let { count: done, world } = this.last.count <= count && this.last.count >= near.count ? this.last : near;
    while (done < count) {
      const end = Math.min(count, (Math.floor(done / keepEvery) + 1) * keepEvery);
      world = played(world, this.entries.slice(done, end));
      done = end;
      if (done % keepEvery === 0 && done > (this.kept.at(-1)?.count ?? 0)) this.kept.push({ count: done, world });
    }
    this.last = { count, world };
    return world;
  }

  /** Where to begin watching: shortly before the first fault, or else the first alert, or else once the lab is running. */
  get opening(): number {
    const [from, to] = [this.from ?? 0, this.to ?? 0];
    const running = this.isRecordedAt(from)
      ? from
      : this.firstMoment(from, to, ({ host }) => host?.lab.status === 'running');
    if (running === null) return from;
    const { statusLog, host } = this.worldAt(to);
    const firstOf = (times: readonly number[]): number | undefined =>
      times.filter((at) => at >= running).toSorted((a, b) => a - b)[0];
    const first = firstOf(statusLog.faults.map((fault) => fault.from)) ?? firstOf(host?.alerts.map(publishedAt) ?? []);
    const early = (first ?? running) - leadMs;
    return this.isRecordedAt(early) ? Math.max(running, early) : (first ?? running);
  }

  /** False if the lab was not running at the given time, or if its host had been killed. */
  isRecordedAt(at: number): boolean {
    const last = this.entries[countUntil(this.entries, at) - 1];
    return last !== undefined && at - last.at < silenceMs && this.worldAt(at).host?.lab.status === 'running';
  }

  /** The first moment in the given period for which `isWanted` returns true. Null if there is none. */
  firstMoment(from: number, to: number, isWanted: (world: World) => boolean): number | null {
    for (const { at, kind } of this.entries.slice(countUntil(this.entries, from), countUntil(this.entries, to)))
      if (kind !== 'observation' && isWanted(this.worldAt(at))) return at;
    return null;
  }

  /** The members' observations in the time range between `from` (exclusive) and `to` (inclusive). */
  noticedBetween(from: number, to: number): readonly ObservationNotice[] {
    return this.notices.slice(countUntil(this.notices, from), countUntil(this.notices, to));
  }

  private clear(): void {
    for (const list of [this.lines, this.notices, this.entries, this.kept]) list.length = 0;
    this.last = nothing;
    this.isWhole = false;
  }

  private begin(at: number): void {
    const statusLog = statusLogUntil(this.liveLog(), at);
    this.last = { count: 0, world: { ...emptyWorld, statusLog } };
    this.kept.push(this.last);
  }

  private take(entry: FilmEntry): void {
    if (entry.kind === 'past') this.clear();
    else if (entry.kind === 'now') this.isWhole = true;
    else if (entry.kind === 'log') insert(this.lines, entry.line);
    else if (this.entries.length > 0 || entry.kind === 'state') {
      if (this.entries.length === 0) this.begin(entry.at);
      // The wall clock can jump backwards, so timestamps are clamped to keep entries in write order.
      this.entries.push({ ...entry, at: Math.max(entry.at, this.to ?? 0) });
      if (entry.kind === 'observation') insert(this.notices, noticeOf(entry));
    }
  }
}

/** Null if the line is incomplete, or is not an entry. */
function entryOf(line: string): FilmEntry | null {
  try {
    const entry = JSON.parse(line) as FilmEntry;
    return typeof entry.at === 'number' && typeof entry.kind === 'string' ? entry : null;
  } catch {
    return null;
  }
}

/**
 * Converts a journal entry to an `ObservationNotice`. It prefers the member's own timestamp to the journal's, because
 * observations reach the journal with a short delay and may be out of order.
 */
function noticeOf({ at, member, observation }: Extract<Recorded, { kind: 'observation' }>): ObservationNotice {
  const stated = observation['at'];
  return { member, at: typeof stated === 'number' ? stated : at, observation };
}

function insert<T extends { readonly at: number }>(list: T[], item: T): void {
  const last = list.at(-1);
  if (last === undefined || last.at <= item.at) list.push(item);
  else list.splice(countUntil(list, item.at), 0, item);
}

/** The number of items up to and including the given time. */
export function countUntil(sorted: readonly { readonly at: number }[], at: number): number {
  return search(sorted.length, (index) => (sorted[index]?.at ?? 0) <= at);
}

function countUpTo(kept: readonly Kept[], count: number): number {
  return search(kept.length, (index) => (kept[index]?.count ?? 0) <= count);
}

/**
 * Uses binary search to count the indices for which `isBefore` is true. Those indices must all come before the others.
 */
function search(length: number, isBefore: (index: number) => boolean): number {
  let [low, high] = [0, length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/**
 * Replays entries using the same rules as live notices. Consecutive observations are applied together, just as when
 * they arrive live.
 */
function played(before: World, entries: readonly Recorded[]): World {
  let world = before;
  let waiting: ObservationNotice[] = [];
  const observe = (at: number): void => {
    if (waiting.length > 0) world = takeObservations(world, waiting, at);
    waiting = [];
  };
  for (const entry of entries) {
    if (entry.kind === 'observation') waiting.push(noticeOf(entry));
    else {
      observe(entry.at);
      const state = stateAfter(world, entry);
      if (state !== null) world = takeStateNotice(world, { kind: 'snapshot', seq: 0, state }, entry.at).world;
    }
  }
  observe(entries.at(-1)?.at ?? 0);
  return world;
}

function stateAfter({ host }: World, entry: Extract<Recorded, { kind: 'state' | 'change' }>): HostState | null {
  if (entry.kind === 'state') return entry.state;
  // The cast is safe: the diff was computed between two states, so applying it yields a state.
  return host === null ? null : (withDifference(host, entry.change) as unknown as HostState);
}
