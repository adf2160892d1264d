/**
 * Keeps the last change of each open alert in memory, with all that is known about it (rule D42). Its repeats are
 * counted here, and the list of firing alerts reads its results. The rows are written once a minute. After a crash, the
 * notes since then are read again.
 *
 * The member that handles a repeat counts it. A count is also saved at a stop, and passed on when the level changes. A
 * crash can lose a minute of it, and a lost disk all of it.
 */
import { shownTopic } from '../../base/rules/script-topic.ts';
import type { StoreRows } from '../../base/cores/store.ts';
import { alertKey, joinKey } from '../model/event-key.ts';
import { identityOf, lastResults, mergeChanges, type Change, type HandlerResult } from '../model/notes.ts';
import type { Publication } from '../model/publication.ts';
import type { Outgoing } from '../step/outgoing.ts';
import { hasFailed, oldestFirst, standingResults, withStandingAttempts } from './handler-standing.ts';
import { isStoredOpen } from './note-reader.ts';

/** One alert's last change. */
export interface Open {
  /** All notes about it, merged. */
  change: Change;
  /** The earlier changes that have attempts which still stand, with only those. Oldest first, and usually empty. */
  before: readonly Change[];
  /**
   * If the change is a group's update: the level before the group's present one. Only rows of 0.4.0, which lack
   * `before`, have results here.
   */
  earlier?: Pick<Change, 'previous' | 'results'> | undefined;
  /** How many repeats this member has passed to the handlers. */
  passed: number;
  /** How many it has held back. */
  held: number;
  /** The place of the last event that was counted. Each handler reports the same repeat. */
  countedNs: bigint;
  /** False if it has changed since its row was written. */
  isSaved: boolean;
  /** False until it is first saved. */
  hasRow: boolean;
  /** True if it has results that were inherited in an edit. They must not reach the history as these handlers' own. */
  isAdopted?: boolean;
}

export type StoredOpen = Pick<Open, 'change' | 'passed' | 'held' | 'isAdopted'> & {
  readonly countedNs: string;
  readonly before?: readonly Change[];
  readonly earlier?: Pick<Change, 'previous' | 'results'>;
};

type Alert = Pick<Publication, 'topic' | 'event'>;

/** A round that saves the changes looks at this many in one step. */
const roundSlice = 2_000;
/** The key of the row that holds `#savedBlock`. */
const markKey = 'next-block';
const none: readonly Change[] = [];

export class OpenChanges {
  /** By `alertKey`, oldest first. */
  readonly #open = new Map<string, Open>();
  /** By `topic/handler`, with the topic as people see it. It outlasts the change, whose alert may recover a moment later. */
  readonly #resentMs = new Map<string, number>();
  /** The entries in which a handler is behind after a refusal with an obstacle. Usually empty. */
  readonly #obstructed = new Set<Open>();
  #obstructedRevision = 0;
  /** With more entries, the oldest tenth is dropped. */
  readonly #limit: number;
  /** The walk through the entries that is saving them. Null between two walks. */
  #round: { readonly rest: Iterator<Open, undefined>; readonly nextBlock: number } | null = null;
  /** The rows cover all notes in the blocks before this one. */
  #savedBlock = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Returns the first block whose notes the rows may lack. */
  restore(rows: StoreRows): number {
    for (const [key, row] of rows) {
      if (key === markKey && typeof row === 'number') this.#savedBlock = row;
      if (!isStoredOpen(row)) continue;

      const before = row.before ?? none;
      const countedNs = BigInt(row.countedNs);
      this.#add({ ...row, before, countedNs, isSaved: true, hasRow: true });
    }
    return this.#savedBlock;
  }

  get(alert: Alert): Open | undefined {
    return this.#open.get(alertKey(alert));
  }

  all(): Iterable<Open> {
    return this.#open.values();
  }

  /** The entries whose level may have to be sent again (rule D18). */
  obstructed(): Iterable<Open> {
    return this.#obstructed;
  }

  /** Grows whenever `obstructed` or one of its entries changes. It stays 0 as long as nothing is refused. */
  get obstructedRevision(): number {
    return this.#obstructedRevision;
  }

  /** When the handler, given as `topic/handler`, has last accepted a change that it had failed with. Otherwise 0. */
  resentMs(handler: string): number {
    return this.#resentMs.get(handler) ?? 0;
  }

  /** Each alert's are in their order. */
  changes(): readonly Change[] {
    return [...this.#open.values()].flatMap(changesOf);
  }

  /**
   * Takes in a note. `isOutdated` says that the alert has left its level since. Returns the changes that are no longer
   * open because of it.
   */
  take(out: Outgoing | null, change: Change, isOutdated = false): readonly Open[] {
    const known = this.get(change);
    if (known !== undefined && hasFailure(known)) this.#noteResent(known, change);

    if (known !== undefined && identityOf(known.change) === identityOf(change)) {
      known.change = mergeChanges(known.change, change);
      known.before = stillStanding(known.before, known.change);
      known.isSaved = false;
      this.#review(known);
      return [];
    }

    if (isOutdated || (known !== undefined && oldestFirst(change, known.change) < 0)) {
      if (known === undefined) return [];
      takeLate(known, change);
      this.#review(known);
      return [];
    }

    const ended = known === undefined ? [] : [this.#remove(out, known)];
    // Most changes are such recoveries, and nothing more happens to them.
    if (isAcceptedOk(change) && (known === undefined || !hasFailure(known))) return ended;

    const before = known === undefined ? none : stillStanding(changesOf(known), change);
    const isUpdate = known?.change.level === change.level && change.previous === change.level;
    const earlier = isUpdate ? (known.earlier ?? { previous: known.change.previous, results: [] }) : undefined;
    const counts = { passed: 0, held: 0, countedNs: BigInt(change.placeNs) };

    this.#add({ change, before, earlier, ...counts, isSaved: false, hasRow: false });
    if (this.#open.size <= this.#limit) return ended;

    for (const oldest of this.#open.values())
      if (this.#open.size > 0.9 * this.#limit) ended.push(this.#remove(out, oldest));
    return ended;
  }

  /** Takes in changes of one alert that are in no note, so that only its row keeps them through a crash. */
  adopt(out: Outgoing, changes: readonly Change[]): void {
    for (const change of changes) this.take(out, change);
    const open = changes[0] && this.get(changes[0]);
    if (open === undefined) return;

    open.isAdopted = true;
    save(out, open);
  }

  /** Replaces the results of an alert's changes. An entry that loses them all is removed. */
  rewrite(out: Outgoing, alert: Alert, rewritten: (change: Change) => Change): void {
    const open = this.get(alert);
    if (open === undefined) return;

    const resultsText = (): string => JSON.stringify(changesOf(open).map(({ results }) => results));
    const former = resultsText();
    open.change = rewritten(open.change);
    open.before = stillStanding(open.before.map(rewritten), open.change);
    if (resultsText() === former) return;

    open.isAdopted = true;
    this.#review(open);
    if (changesOf(open).some(({ results }) => results.length > 0)) save(out, open);
    else this.#remove(out, open);
  }

  /**
   * Goes on with saving. A change that has stood still for a round, and whose alert is over, is removed and returned.
   * `nextBlock` is the block that the newest notes will go into.
   */
  saveSome(out: Outgoing, nextBlock: number, isOver: (open: Open) => boolean): readonly Open[] {
    const round = (this.#round ??= { rest: this.#open.values(), nextBlock });
    const ended: Open[] = [];
    for (let count = 0; count < roundSlice; count++) {
      const open = round.rest.next().value;
      if (open === undefined) {
        if (round.nextBlock !== this.#savedBlock) out.write('history-open', markKey, round.nextBlock);
        this.#savedBlock = round.nextBlock;
        this.#round = null;
        break;
      }

      if (!open.isSaved) save(out, open);
      else if (isOver(open)) ended.push(this.#remove(out, open));
    }

    return ended;
  }

  get isSaving(): boolean {
    return this.#round !== null;
  }

  removeAll(out: Outgoing, isChosen: (change: Change) => boolean): void {
    for (const open of this.#open.values()) if (isChosen(open.change)) this.#remove(out, open);
  }

  /** For a member that stops. The counts are in no note yet. */
  saveCounts(out: Outgoing): void {
    for (const open of this.#open.values()) if (!open.isSaved && open.passed + open.held > 0) save(out, open);
  }

  #noteResent(known: Open, note: Change): void {
    const { results = [] } = changesOf(known).find((one) => identityOf(one) === identityOf(note)) ?? {};
    for (const { handler, outcome, ms } of note.results) {
      if (outcome !== 'accepted' || !results.some((one) => one.handler === handler && hasFailed(one))) continue;
      const key = `${shownTopic(note.topic)}/${handler}`;
      this.#resentMs.set(key, Math.max(ms, this.resentMs(key)));
    }
  }

  #add(open: Open): void {
    this.#open.set(alertKey(open.change), open);
    this.#review(open);
  }

  /** Call this when an entry's results have changed. */
  #review(open: Open): void {
    if ((hasObstacle(open.change) || open.before.some(hasObstacle)) && hasFailure(open)) {
      this.#obstructed.add(open);
      this.#obstructedRevision++;
    } else if (this.#obstructed.delete(open)) this.#obstructedRevision++;
  }

  #remove(out: Outgoing | null, open: Open): Open {
    if (this.#obstructed.delete(open)) this.#obstructedRevision++;
    this.#open.delete(alertKey(open.change));
    if (open.hasRow) out?.write('history-open', rowKey(open.change), null);
    return open;
  }
}

export function changesOf({ before, change }: Open): readonly Change[] {
  return [...before, change];
}

/** See `standingResults`. */
export function resultsOf(open: Open): readonly HandlerResult[] {
  const { level } = open.change;
  return standingResults([{ level, results: open.earlier?.results ?? [] }, ...changesOf(open)]);
}

/** Whether a handler is behind, or would be if the alert returned to an earlier level. */
export function hasFailure({ before, change }: Open): boolean {
  const isFailed = (one: Change): boolean => one.results.some(hasFailed) && lastResults(one).some(hasFailed);
  return isFailed(change) || before.some(isFailed);
}

function isAcceptedOk({ level, previous, results }: Change): boolean {
  return level === 'OK' && previous !== 'OK' && results[0]?.outcome === 'accepted' && !results.some(hasFailed);
}

function hasObstacle({ results }: Change): boolean {
  return results.some(({ obstacle }) => Boolean(obstacle));
}

function stillStanding(before: readonly Change[], last: Change): readonly Change[] {
  if (before.length === 0) return before;
  const kept = withStandingAttempts([...before, last]).slice(0, -1);
  return kept.some(({ results }) => results.length > 0) ? kept.filter(({ results }) => results.length > 0) : none;
}

/** The changes since then are no longer known, so a late acceptance only ends an earlier failure. */
function takeLate(open: Open, late: Change): void {
  if (open.before.length === 0 && !late.results.some(hasFailed)) return;

  const identity = identityOf(late);
  const same = open.before.find((one) => identityOf(one) === identity);
  const all = [...open.before.filter((one) => one !== same), same ? mergeChanges(same, late) : late];
  const isKept = (result: HandlerResult): boolean => hasFailed(result) || same?.results.includes(result) === true;

  open.before = stillStanding(all.sort(oldestFirst), open.change)
    .map((one) => (identityOf(one) === identity ? { ...one, results: one.results.filter(isKept) } : one))
    .filter(({ results }) => results.length > 0);
  open.isSaved = false;
}

function rowKey({ topic, event }: Alert): string {
  return joinKey([topic, event]);
}

function save(out: Outgoing, open: Open): void {
  const { change, before, earlier, passed, held, countedNs, isAdopted } = open;
  const earlierParts = { ...(before.length > 0 && { before }), ...(earlier && { earlier }) };
  const row: StoredOpen = {
    change,
    passed,
    held,
    countedNs: countedNs.toString(),
    ...earlierParts,
    ...(isAdopted && { isAdopted }),
  };

  out.write('history-open', rowKey(change), row);
  open.isSaved = open.hasRow = true;
}

export function withCounts({ change: whole, passed, held, isAdopted }: Open, member: string): Change {
  const change = isAdopted === true ? { ...whole, results: [] } : whole;
  return passed + held === 0 ? change : mergeChanges(change, { ...change, counts: [{ member, passed, held }] });
}
