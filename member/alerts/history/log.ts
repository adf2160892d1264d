/**
 * Stores the notes of the history (rule D42). New notes form the *tail*, and go into small rows in the transaction of
 * the step that made them. When enough have come together they become one *block*, which is read only by a search.
 * Memory holds the tail, and a summary of each block. The oldest blocks are deleted when they expire or the log is
 * full.
 *
 * 128 notes make one block in the store. Memory holds only each block's times and a Bloom filter of its names, so a
 * search reads few blocks. For patterns, the store has a short list of each block's names. A search stops when its
 * client leaves. The oldest block goes when all its notes are 30 days old, or when the blocks take four fifths of
 * `history-size-mb`. The rest is left for the gaps in the store's file. A note keeps the first 1,000 characters of a
 * message or an error, and no fields. While the disk is full, 500 blocks wait in memory, and later ones are lost.
 */
import type { JsonValue, ReadRow, StoreRows } from '../../base/cores/store.ts';
import { utf8Length } from '../../base/bytes/utf8.ts';
import type { Outgoing } from '../step/outgoing.ts';
import { fromStoredBlock, toStoredBlock, type StoredBlock } from './block.ts';
import { areNotes, isBlockSummary } from './note-reader.ts';
import { isAboutSilence, mergeInto, type Note } from '../model/notes.ts';
import { stepsOf, type StoredSteps } from './steps.ts';
import { namesOf, termsOf, type BlockNames } from './terms.ts';

export const historyLastsMs = 30 * 86_400_000;

const blockNotes = 128;
/** The rest of the size is left for the summaries, and for the gaps that deleted blocks leave in the store's file. */
const shareOfBlocks = 0.8;

/** What memory keeps of a block. It is stored too. */
export type BlockSummary = {
  /** Names the block's rows. */
  readonly number: number;
  readonly oldestMs: number;
  readonly newestMs: number;
  /** What its rows take in the store. */
  readonly bytes: number;
  /** See `terms.ts`. */
  readonly terms: string;
  /** A silence has patterns instead of names, so every search reads its block. */
  readonly hasSilence: boolean;
  /** Set if the notes were copied from other members, and are older than the blocks before. */
  readonly isCopied?: true;
};

/** What a search reads. Its blocks are in the store once all earlier writes are. */
export interface LogSnapshot {
  readonly blocks: readonly BlockSummary[];
  readonly tail: readonly Note[];
}

const rowKey = (number: number): string => String(number).padStart(12, '0');

/** The store keeps a large row in whole pages. */
function storedBytes(row: JsonValue, pageBytes: number): number {
  const bytes = utf8Length(JSON.stringify(row));
  return bytes < pageBytes / 2 ? bytes : Math.ceil(bytes / pageBytes) * pageBytes;
}

export class HistoryLog {
  readonly #limitBytes: number;
  readonly #pageBytes: number;
  /** In the order in which they are deleted: the copied ones from the oldest, and then the others as they were written. */
  #blocks: BlockSummary[] = [];
  /** Always the sum of the blocks' `bytes`. */
  #bytes = 0;
  /** Higher than the number of any block so far. */
  #nextBlock = 0;
  /** The notes that are in no block yet, oldest first. */
  #tail: Note[] = [];
  /** How many rows the tail has in the store. They are numbered from 0. */
  #rowCount = 0;
  /** The notes of the tail from this position on have no row yet. */
  #savedCount = 0;

  constructor(sizeBytes: number, pageBytes: number) {
    this.#pageBytes = pageBytes;
    this.#limitBytes = shareOfBlocks * sizeBytes;
  }

  restore(summaries: StoreRows, tail: StoreRows): void {
    for (const [, row] of summaries) if (isBlockSummary(row)) this.#addBlock(row);

    for (const [key, row] of tail) {
      this.#rowCount = Math.max(this.#rowCount, Number(key) + 1);
      if (areNotes(row)) this.#tail.push(...row);
    }

    this.#savedCount = this.#tail.length;
  }

  /** The number of the block that the notes in the tail will go into. */
  get nextBlock(): number {
    return this.#nextBlock;
  }

  /** Once the log is full, its oldest blocks make room. It then has all notes only from this time on. Null before that. */
  get keptFromMs(): number | null {
    const [oldest] = this.#blocks;
    const largest = this.#blocks.reduce((most, { bytes }) => Math.max(most, bytes), 0);
    return oldest !== undefined && this.#bytes + 2 * largest > this.#limitBytes ? oldest.newestMs : null;
  }

  append(out: Outgoing, note: Note): void {
    this.#tail.push(note);
    if (this.#tail.length >= blockNotes) this.#seal(out);
  }

  /** Stores notes that are older than all copied so far. Returns false if there is no room for them. */
  addCopied(out: Outgoing, notes: readonly Note[]): boolean {
    const number = this.#nextBlock;
    this.#write(out, notes, true);
    return this.#blocks[0]?.number === number;
  }

  /** Call this at the end of each step. */
  save(out: Outgoing): void {
    if (this.#savedCount === this.#tail.length) return;
    out.write('history-tail', rowKey(this.#rowCount++), this.#tail.slice(this.#savedCount));
    this.#savedCount = this.#tail.length;
  }

  /** Deletes the blocks whose notes are all too old. */
  expire(out: Outgoing, isTooOld: (ms: number) => boolean): void {
    const [first] = this.#tail;
    if (first !== undefined && isTooOld(first.ms)) this.#seal(out);
    this.#trim(out, ({ newestMs }) => isTooOld(newestMs));
  }

  snapshot(): LogSnapshot {
    return { blocks: [...this.#blocks], tail: [...this.#tail] };
  }

  /** Turns the tail into a block. */
  #seal(out: Outgoing): void {
    const merged = new Map<string, Note>();
    for (const note of this.#tail) mergeInto(merged, note);
    for (let row = 0; row < this.#rowCount; row++) out.write('history-tail', rowKey(row), null);

    this.#tail = [];
    this.#rowCount = 0;
    this.#savedCount = 0;
    this.#write(out, [...merged.values()], false);
  }

  #write(out: Outgoing, notes: readonly Note[], isCopied: boolean): void {
    const block = toStoredBlock(notes);
    const names = namesOf(notes);
    const steps = stepsOf(notes);
    const times = notes.map(({ ms }) => ms);

    const summary: BlockSummary = {
      number: this.#nextBlock,
      oldestMs: Math.min(...times),
      newestMs: Math.max(...times),
      bytes: [block, names, steps].reduce((sum, row) => sum + storedBytes(row, this.#pageBytes), 0),
      terms: termsOf(notes),
      hasSilence: notes.some(isAboutSilence),
      ...(isCopied && { isCopied }),
    };

    out.write('history-blocks', rowKey(summary.number), block);
    out.write('history-names', rowKey(summary.number), names);
    out.write('history-steps', rowKey(summary.number), steps);
    out.write('history-summaries', rowKey(summary.number), summary);
    this.#addBlock(summary);
    this.#trim(out, () => false);
  }

  #addBlock(summary: BlockSummary): void {
    if (summary.isCopied === true) this.#blocks.unshift(summary);
    else this.#blocks.push(summary);
    this.#bytes += summary.bytes;
    this.#nextBlock = summary.number + 1;
  }

  /** Deletes the oldest blocks while the log is too large, or while they have expired. */
  #trim(out: Outgoing, isExpired: (block: BlockSummary) => boolean): void {
    for (let [oldest] = this.#blocks; oldest !== undefined; [oldest] = this.#blocks) {
      if (this.#bytes <= this.#limitBytes && !isExpired(oldest)) return;

      this.#blocks.shift();
      this.#bytes -= oldest.bytes;
      out.write('history-blocks', rowKey(oldest.number), null);
      out.write('history-names', rowKey(oldest.number), null);
      out.write('history-steps', rowKey(oldest.number), null);
      out.write('history-summaries', rowKey(oldest.number), null);
    }
  }
}

/** Empty if the block has been deleted since. Checking each note would take longer than the search itself. */
export function readBlock(readRow: ReadRow, { number }: BlockSummary): readonly Note[] {
  const row = readRow('history-blocks', rowKey(number));
  return row === undefined ? [] : fromStoredBlock(row as StoredBlock);
}

/** Undefined if the block has no such list, as after a full disk. A search must then read the block itself. */
export function readNames(readRow: ReadRow, { number }: BlockSummary): BlockNames | undefined {
  return readRow('history-names', rowKey(number)) as BlockNames | undefined;
}

/** A block of 0.3.0 has no stored steps, and neither may one that was written while the disk was full. */
export function readSteps(readRow: ReadRow, block: BlockSummary): StoredSteps {
  const row = readRow('history-steps', rowKey(block.number)) as StoredSteps | undefined;
  return row ?? stepsOf(readBlock(readRow, block));
}
