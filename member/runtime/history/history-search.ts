/**
 * Merges the members' answers to a search of the history into pages (rule D42). `HistoryApi` and `HistoryCopier` call
 * it. Each member may have another part of the same change, such as the result of another handler.
 *
 * Members may also date a change differently. It stands at the latest of its dates, because a search goes back in time
 * and meets that one first. So it is on exactly one page.
 */
import { identityOf, mergeInto, type Change, type Note, type Position } from '../../alerts/model/notes.ts';
import { comparePositions, isEndOfPage, positionOf, startOf } from '../../alerts/history/position.ts';
import { hasOutcome, type Found, type Search } from '../../alerts/history/search.ts';
import { historyPageSize } from '../../base/alerts/history-words.ts';

/** Asks all members that can be asked, and returns the answers that it gets. */
export type AskAll = (search: Search) => Promise<readonly Found[]>;

/** One page of the merged history. */
export interface Stretch {
  /** Newest first. */
  readonly notes: readonly Note[];
  /** Where the next page begins. Null if nothing older is left. */
  readonly next: Position | null;
}

/** Where a note stands in the history. `identity` is the same for all members' parts of one note. */
interface Positioned {
  readonly identity: string;
  readonly position: Position;
}

/** Members whose clocks differ by more than this are warned of (rule D24). */
export const mostApartMs = 600_000;

/**
 * The page before `given.before`. Members search a stretch at a time, so a rare answer may take several rounds. Null if
 * the client has left.
 */
export async function searchPage(given: Search, askAll: AskAll, hasLeft: () => boolean): Promise<Stretch | null> {
  // These three are by the note's identity.
  const merged = new Map<string, Note>();
  const positions = new Map<string, Position>();
  const isOnEarlierPage = new Map<string, boolean>();
  let reached: Position | null = given.before;
  let found: readonly Positioned[] = [];

  while (reached !== null && found.length <= historyPageSize) {
    if (hasLeft()) return null;

    const answers: readonly Found[] = await askAll({ ...given, before: reached });
    const end = endOf(answers);
    reached = end;

    for (const note of answers.flatMap(({ notes }) => notes)) {
      const identity = identityOf(note);
      const position = positionOf(note);
      positions.set(identity, newerOf(positions.get(identity) ?? null, position) ?? position);
      mergeInto(merged, note);
    }

    // A change that some member has dated later has been on an earlier page.
    const unchecked = [...merged].filter(([identity]) => !isOnEarlierPage.has(identity));
    const later = await withLaterDate(given, new Map(unchecked), askAll);
    for (const [identity] of unchecked) isOnEarlierPage.set(identity, later.has(identity));

    // Only the stretch that all members have searched is complete.
    found = Array.from(positions, ([identity, position]) => ({ identity, position }))
      .filter(({ identity, position }) => {
        const note = merged.get(identity);
        const isReached = end === null || comparePositions(position, end) >= 0;
        return isReached && isOnEarlierPage.get(identity) === false && note && hasOutcome(note, given.outcome);
      })
      .sort((a, b) => comparePositions(b.position, a.position));
  }

  const page = (): Note[] => found.slice(0, historyPageSize).flatMap(({ identity }) => merged.get(identity) ?? []);
  // The rest of a change may be dated before the end of this page.
  if (reached !== null) {
    const fromMs = Math.max(given.fromMs, reached.ms - mostApartMs);
    for (const part of await partsOf(page(), { ...given, fromMs, before: reached }, askAll)) mergeInto(merged, part);
  }

  const notes = page().filter((note) => hasOutcome(note, given.outcome));
  return {
    notes: notes.sort((a, b) => comparePositions(positionOf(b), positionOf(a))),
    next: found.length > historyPageSize ? (found[historyPageSize - 1]?.position ?? null) : null,
  };
}

/** When `searchChanges` stops early. */
interface SearchLimits {
  readonly mostPages?: number;
  readonly hasLeft?: () => boolean;
  readonly isEnough?: (changes: readonly Change[]) => boolean;
}

/** The changes on this many pages, newest first. `isWhole` is false if there are more, or if the client has left. */
export async function searchChanges(
  given: Search,
  askAll: AskAll,
  { mostPages = Infinity, hasLeft = () => false, isEnough = () => false }: SearchLimits = {},
): Promise<{ readonly changes: readonly Change[]; readonly isWhole: boolean }> {
  const changes: Change[] = [];
  let before: Position | null = given.before;
  for (let pages = 0; before !== null && pages < mostPages && !isEnough(changes); pages++) {
    const found: Stretch | null = await searchPage({ ...given, before }, askAll, hasLeft);
    if (found === null) break;
    changes.push(...found.notes.filter((note) => note.kind === 'change'));
    before = found.next;
  }

  return { changes, isWhole: before === null };
}

/** The identities of those changes that some member has dated after the start of this page. */
async function withLaterDate(
  given: Search,
  notes: ReadonlyMap<string, Note>,
  askAll: AskAll,
): Promise<ReadonlySet<string>> {
  const start = given.before;
  if (!isEndOfPage(start)) return new Set();

  const near = [...notes.values()].filter(({ ms }) => ms > start.ms - mostApartMs);
  const parts = await partsOf(near, { ...given, fromMs: start.ms, before: startOf(start.ms + mostApartMs) }, askAll);
  return new Set(parts.filter((note) => comparePositions(positionOf(note), start) >= 0).map(identityOf));
}

/** What the members have of these shared changes, in the time of the search. */
async function partsOf(notes: readonly Note[], search: Search, askAll: AskAll): Promise<readonly Note[]> {
  const among = notes.flatMap((note) =>
    note.kind === 'change' && note.member === '' ? [{ event: note.event, hash: positionOf(note).hash }] : [],
  );
  const parts: Note[] = [];
  let before = among.length > 0 ? search.before : null;

  while (before !== null) {
    const answers: readonly Found[] = await askAll({ ...search, before, among });
    parts.push(...answers.flatMap((answer) => answer.notes));
    before = endOf(answers);
  }

  return parts;
}

/** How far back all members have searched. Null if all have reached the end. */
export function endOf(answers: readonly Found[]): Position | null {
  return answers.reduce<Position | null>((end, { reached }) => newerOf(end, reached), null);
}

function newerOf(a: Position | null, b: Position | null): Position | null {
  return a === null || (b !== null && comparePositions(b, a) > 0) ? b : a;
}

/** From when the best of these members has all notes. It is -Infinity if one lacks none, and Infinity without answers. */
export function completeFrom(answers: Iterable<Found>): number {
  return Math.min(...Array.from(answers, ({ completeFromMs }) => completeFromMs ?? -Infinity));
}
