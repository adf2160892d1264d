/**
 * Orders the notes of the history: by time, then by the event's place, then by a hash. Every member sorts alike, so a
 * `Position` can mark the end of a page. Clients get it as text, and send it back for the next page.
 */
import { identityOf, type Note, type Position } from '../model/notes.ts';
import { isInt64 } from '../wire/events.ts';
import { quickHash } from './terms.ts';

export function positionOf(note: Note): Position {
  return { ms: note.ms, placeNs: note.kind === 'change' ? note.placeNs : '0', hash: quickHash(identityOf(note)) };
}

/** Positive if `a` is newer. */
export function comparePositions(a: Position, b: Position): number {
  return a.ms - b.ms || (a.placeNs === b.placeNs ? a.hash - b.hash : Number(BigInt(a.placeNs) - BigInt(b.placeNs)));
}

export function newestFirst(notes: Iterable<Note>): readonly { readonly note: Note; readonly position: Position }[] {
  return Array.from(notes, (note) => ({ note, position: positionOf(note) })).sort((a, b) =>
    comparePositions(b.position, a.position),
  );
}

/** The position before all notes of this millisecond. */
export function startOf(ms: number): Position {
  return { ms, placeNs: (-(2n ** 63n)).toString(), hash: 0 };
}

/** False for a position that only stands for a time. */
export function isEndOfPage(position: Position): boolean {
  return comparePositions(position, startOf(position.ms)) !== 0;
}

export function positionText({ ms, placeNs, hash }: Position): string {
  return `${ms}_${placeNs}_${hash}`;
}

/** The reverse of `positionText`. Undefined if the text is no position. */
export function readPosition(text: string): Position | undefined {
  const [, ms, placeNs, hash] = /^(\d{1,15})_(-?\d+)_(\d{1,10})$/.exec(text) ?? [];
  return isInt64(placeNs) && Number(hash) < 2 ** 32 ? { ms: Number(ms), placeNs, hash: Number(hash) } : undefined;
}
