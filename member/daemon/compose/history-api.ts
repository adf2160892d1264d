/** Searches the history of the whole cluster (rule D42). */
import { historyPageSize } from '../../base/history-words.ts';
import type { MemberId } from '../../base/ids.ts';
import type { Result } from '../../base/result.ts';
import { historyLastsMs } from '../../alerts/history/log.ts';
import { mergeInto, type Note, type Person } from '../../alerts/history/notes.ts';
import { comparePositions, newestFirst, positionText, type Position } from '../../alerts/history/position.ts';
import { hasOutcome, historySnapshot, searchHistory, type Found, type Search } from '../../alerts/history/search.ts';
import type { HistoryPage } from '../../api/history.ts';
import type { OperationError } from '../../api/operation-error.ts';
import type { AlertsLink } from './alerts-link.ts';
import { wallTime } from './firing.ts';
import { entryOf } from './history-view.ts';
import type { ClockPort } from './ports.ts';
import { sendAgain, type Resend } from './send-again.ts';
import type { StoreLink } from './store-link.ts';

export interface HistoryPeers {
  /** All members, this one included. `problem` says why one can't be asked. */
  list(): readonly { readonly id: MemberId; readonly api: string; readonly problem: string | null }[];
  /** `done` gets null if the call has failed or timed out. */
  call(to: MemberId, search: Search, done: (found: Found | null) => void): void;
}

export class HistoryApi {
  readonly #alerts: AlertsLink;
  readonly #store: StoreLink;
  readonly #clock: ClockPort;
  readonly #peers: HistoryPeers;

  constructor(alerts: AlertsLink, store: StoreLink, clock: ClockPort, peers: HistoryPeers) {
    this.#alerts = alerts;
    this.#store = store;
    this.#clock = clock;
    this.#peers = peers;
  }

  wallMs(): number {
    return Math.floor(this.#clock.wallMs());
  }

  /** One page. Members search a stretch at a time, so a rare answer may take several rounds. Null if the client has left. */
  async page(given: Search, hasLeft: () => boolean): Promise<HistoryPage | null> {
    const fromMs = Math.max(given.fromMs, this.wallMs() - historyLastsMs);
    const members = this.#peers.list();
    const problems = new Map(members.flatMap(({ id, problem }) => (problem === null ? [] : [[id, problem] as const])));
    const merged = new Map<string, Note>();
    let oldestMs = Infinity;
    let reached: Position | null = given.before;
    let found: ReturnType<typeof newestFirst> = [];
    while (reached !== null && found.length <= historyPageSize) {
      if (hasLeft()) return null;
      const search: Search = { ...given, fromMs, before: reached };
      const asked = members.filter(({ id }) => !problems.has(id));
      const answers = await Promise.all(asked.map(({ id }) => this.#ask(id, search)));
      reached = null;
      for (const [index, { id }] of asked.entries()) {
        const answer = answers[index] ?? null;
        if (answer === null) problems.set(id, 'it did not answer');
        for (const note of answer?.notes ?? []) mergeInto(merged, note);
        oldestMs = Math.min(oldestMs, answer?.oldestMs ?? Infinity);
        reached = newerOf(reached, answer?.reached ?? null);
      }
      const end = reached;
      found = newestFirst(merged.values()).filter(
        ({ note, position }) =>
          (end === null || comparePositions(position, end) >= 0) && hasOutcome(note, given.outcome),
      );
    }
    const last = found.length > historyPageSize ? found[historyPageSize - 1] : undefined;
    return {
      entries: found.slice(0, historyPageSize).map(({ note }) => entryOf(note)),
      next: last === undefined ? null : positionText(last.position),
      oldest: oldestMs === Infinity ? null : wallTime(Math.max(oldestMs, this.wallMs() - historyLastsMs)),
      members: Object.fromEntries(members.map(({ id, api }) => [id, api])),
      'not-asked': Array.from(problems, ([member, reason]) => ({ member, reason })),
    };
  }

  sendAgain(resend: Resend, person: Person): Result<void, OperationError> {
    return sendAgain(this.#alerts, resend, person);
  }

  /** Searches this member's own store. */
  answer(search: Search, done: (found: Found) => void): void {
    const snapshot = historySnapshot(this.#alerts.state, search);
    // The newest blocks may still be on their way to the disk.
    this.#store.commit({ durability: 'sync', writes: [] }, () =>
      this.#clock.afterPendingIo(() =>
        done(searchHistory(this.#alerts.state, snapshot, search, (table, key) => this.#store.row(table, key))),
      ),
    );
  }

  #ask(id: MemberId, search: Search): Promise<Found | null> {
    return new Promise((resolve) => {
      if (id === this.#alerts.state.options.self) this.answer(search, resolve);
      else this.#peers.call(id, search, resolve);
    });
  }
}

function newerOf(a: Position | null, b: Position | null): Position | null {
  return a === null || (b !== null && comparePositions(b, a) > 0) ? b : a;
}
