/**
 * Declares the fields of a history search and its answer, as they travel between members, with their field numbers. It
 * also checks the history's rows when they are read from the store. `wire/note-fields.ts` has the fields of the notes
 * themselves.
 */
import { added, flag, list, message, nullable, shape, text } from '../../base/values/shape.ts';
import type { Change, Note, Position } from '../model/notes.ts';
import { int64, level, match, number } from '../wire/field-checks.ts';
import { change, count, note, outcome, result } from '../wire/note-fields.ts';
import type { BlockSummary } from './log.ts';
import type { Copy } from './newcomer-copy.ts';
import type { StoredOpen } from './open-changes.ts';
import type { Found, Search } from './search.ts';

const position = message<Position>({ ms: [1, number], placeNs: [2, int64], hash: [3, count] });

export const searchRequest = message<Omit<Search, 'kind'>>({
  match: [1, match],
  outcome: [2, nullable(outcome)],
  fromMs: [3, number],
  before: [4, position],
  among: [5, added(list(message<{ event: string; hash: number }>({ event: [1, text], hash: [2, count] })))],
});
export const searchAnswer = message<Omit<Found, 'kind'>>({
  notes: [1, list(note)],
  reached: [2, nullable(position)],
  oldestMs: [3, nullable(number)],
  completeFromMs: [4, added(nullable(number))],
});

const summary = shape({
  number: count,
  oldestMs: number,
  newestMs: number,
  bytes: number,
  terms: text,
  hasSilence: flag,
});
const open = shape({
  change,
  passed: count,
  held: count,
  countedNs: int64,
  before: added(list(change)),
  earlier: added(message<Pick<Change, 'previous' | 'results'>>({ previous: [1, level], results: [2, list(result)] })),
});

export const areNotes = (value: unknown): value is readonly Note[] => list(note)(value, 'row') === null;
export const isBlockSummary = (value: unknown): value is BlockSummary => summary(value, 'row') === null;
export const isStoredOpen = (value: unknown): value is StoredOpen => open(value, 'row') === null;

export const isCopy = (value: unknown): value is Copy =>
  shape({ joinedMs: number, reached: nullable(position) })(value, 'row') === null;
