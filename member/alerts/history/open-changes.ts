/**
 * The last change of each open alert, with all that is known about it. Its repeats are counted here, and *Firing* reads
 * its results. The rows are written once a minute; after a crash, the notes since then are read again.
 */
import type { StoreRows } from '../../base/store.ts';
import { alertKey, joinKey } from '../model/event-key.ts';
import { identityOf, lastResults, mergeChanges, type Change, type HandlerResult } from '../model/notes.ts';
import type { Publication } from '../model/publication.ts';
import type { Outgoing } from '../step/outgoing.ts';
import { isStoredOpen } from './note-reader.ts';

export interface Open {
  change: Change;
  /** If the change is a group's update: the level before the group's present one, and what became of the events since. */
  earlier?: Pick<Change, 'previous' | 'results'> | undefined;
  /** This member's own counts of repeats. */
  passed: number;
  held: number;
  /** The place of the last event that was counted. Each handler reports the same repeat. */
  countedNs: bigint;
  isSaved: boolean;
  hasRow: boolean;
}

export type StoredOpen = Pick<Open, 'change' | 'passed' | 'held'> & {
  readonly countedNs: string;
  readonly earlier?: Pick<Change, 'previous' | 'results'>;
};

type Alert = Pick<Publication, 'topic' | 'event'>;

/** A round that saves the changes looks at this many in one step. */
const roundSlice = 2_000;
const markKey = 'next-block';

export class OpenChanges {
  readonly #open = new Map<string, Open>();
  readonly #limit: number;
  #round: { readonly rest: Iterator<Open, undefined>; readonly nextBlock: number } | null = null;
  #savedBlock = 0;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** Returns the first block whose notes the rows may lack. */
  restore(rows: StoreRows): number {
    for (const [key, row] of rows) {
      if (key === markKey && typeof row === 'number') this.#savedBlock = row;
      if (!isStoredOpen(row)) continue;
      this.#open.set(alertKey(row.change), { ...row, countedNs: BigInt(row.countedNs), isSaved: true, hasRow: true });
    }
    return this.#savedBlock;
  }

  get(alert: Alert): Open | undefined {
    return this.#open.get(alertKey(alert));
  }

  changes(): readonly Change[] {
    return Array.from(this.#open.values(), ({ change }) => change);
  }

  /** Takes in a note. Returns the changes that are no longer open because of it. */
  take(out: Outgoing | null, change: Change): readonly Open[] {
    const known = this.get(change);
    if (known !== undefined && identityOf(known.change) === identityOf(change)) {
      known.change = mergeChanges(known.change, change);
      known.isSaved = false;
      return [];
    }
    if (known !== undefined && !isNewer(change, known.change)) return [];
    const ended = known === undefined ? [] : [this.#remove(out, known)];
    // Most changes are such recoveries, and nothing more happens to them.
    if (change.level === 'OK' && change.previous !== 'OK' && change.results[0]?.outcome === 'accepted') return ended;
    const countedNs = BigInt(change.placeNs);
    const isUpdate = known?.change.level === change.level && change.previous === change.level;
    const earlier = isUpdate
      ? { previous: (known.earlier ?? known.change).previous, results: standingResults(known) }
      : undefined;
    this.#open.set(alertKey(change), { change, earlier, passed: 0, held: 0, countedNs, isSaved: false, hasRow: false });
    if (this.#open.size <= this.#limit) return ended;
    for (const oldest of this.#open.values())
      if (this.#open.size > 0.9 * this.#limit) ended.push(this.#remove(out, oldest));
    return ended;
  }

  /**
   * Goes on with saving. A change that has stood still for a round, and whose alert is over, is removed and returned.
   * `nextBlock` is the block that the newest notes will go into.
   */
  saveSome(out: Outgoing, nextBlock: number, isOver: (change: Change) => boolean): readonly Open[] {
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
      else if (isOver(open.change)) ended.push(this.#remove(out, open));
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

  #remove(out: Outgoing | null, open: Open): Open {
    this.#open.delete(alertKey(open.change));
    if (open.hasRow) out?.write('history-open', rowKey(open.change), null);
    return open;
  }
}

/** One result for each handler. If its `match` has left out a group's update, its result for the level still stands. */
export function standingResults({ change, earlier }: Pick<Open, 'change' | 'earlier'>): readonly HandlerResult[] {
  return lastResults(change).map((result) =>
    result.outcome === 'not-matched'
      ? (earlier?.results.find(({ handler }) => handler === result.handler) ?? result)
      : result,
  );
}

/** Places order the changes of one task, even if the members' clocks differ. */
function isNewer(a: Change, b: Change): boolean {
  const isPlaced = a.member === '' && a.task === b.task && a.placeNs !== b.placeNs;
  return isPlaced ? BigInt(a.placeNs) > BigInt(b.placeNs) : a.ms >= b.ms;
}

function rowKey({ topic, event }: Alert): string {
  return joinKey([topic, event]);
}

function save(out: Outgoing, open: Open): void {
  const { change, earlier, passed, held, countedNs } = open;
  const row: StoredOpen = { change, passed, held, countedNs: countedNs.toString(), ...(earlier && { earlier }) };
  out.write('history-open', rowKey(change), row);
  open.isSaved = open.hasRow = true;
}

export function withCounts({ change, passed, held }: Open, member: string): Change {
  return passed + held === 0 ? change : mergeChanges(change, { ...change, counts: [{ member, passed, held }] });
}
