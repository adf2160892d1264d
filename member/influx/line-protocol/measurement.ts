import { utf8Length } from '../../base/bytes/utf8.ts';
import { grown } from '../../base/values/grown.ts';
import { areSame, hashOf, viewOf } from './same-bytes.ts';
import type { SeriesTable } from './series-table.ts';
import { escaped } from './write.ts';

/** The name of a field in a measurement. It is also stored as bytes, so the parser can compare it quickly. */
export interface KnownField {
  readonly name: string;
  /** Where the name's bytes are in the measurement's `names`. The length is 0 if only the slow path can read it. */
  readonly start: number;
  readonly length: number;
}

const noNames = new Uint8Array(0);
const encoder = new TextEncoder();

/** What the parser caches about a measurement between request bodies. */
export class Measurement {
  readonly name: string;
  /** Undefined until its points are read. */
  series: SeriesTable | undefined;
  /** How many rows it had for each byte of the last body that named it. The next block is sized by that. */
  rowsPerByte = 0;
  /**
   * The fields, in order of first appearance. Lines usually repeat this order, so the next field can be predicted
   * instead of looked up.
   */
  readonly fields: KnownField[] = [];
  /** The bytes of all names, as they appear in a line. */
  names = viewOf(noNames);
  private nameBytes = noNames;
  private usedBytes = 0;
  private readonly indexes = new Map<string, number>();
  /** An open-addressing hash table of the indexes of the fields whose bytes are kept. -1 marks a free slot. */
  private slots = [-1];

  constructor(name: string) {
    this.name = name;
  }

  /** Returns a field's index, or undefined if the name has not been seen before. */
  knownIndex(name: string): number | undefined {
    return this.indexes.get(name);
  }

  /** The index of the field whose name has these bytes, or -1. */
  findField(view: DataView, start: number, end: number): number {
    const { slots, fields } = this;
    const mask = slots.length - 1;
    for (let slot = hashOf(view, start, end) & mask; ; slot = (slot + 1) & mask) {
      const index = slots[slot] ?? -1;
      if (index < 0) return -1;
      const field = fields[index];
      if (field?.length === end - start && areSame(this.names, field.start, view, start, field.length)) return index;
    }
  }

  addField(name: string): number {
    const index = this.fields.length;
    const start = this.usedBytes;
    if (plainName.test(name)) this.keepBytes(escaped(name, /[ ,=]/g));
    this.fields.push({ name, start, length: this.usedBytes - start });
    this.indexes.set(name, index);
    if (4 * this.fields.length > this.slots.length) {
      this.slots = new Array<number>(4 * this.slots.length).fill(-1);
      for (let other = 0; other < index; other++) this.place(other);
    }
    this.place(index);
    return index;
  }

  private keepBytes(name: string): void {
    const needed = this.usedBytes + utf8Length(name);
    if (needed > this.nameBytes.length) {
      this.nameBytes = grown(this.nameBytes, 2 * needed);
      this.names = viewOf(this.nameBytes);
    }
    encoder.encodeInto(name, this.nameBytes.subarray(this.usedBytes));
    this.usedBytes = needed;
  }

  private place(index: number): void {
    const field = this.fields[index];
    if (field === undefined || field.length === 0) return;
    const mask = this.slots.length - 1;
    let slot = hashOf(this.names, field.start, field.start + field.length) & mask;
    while (this.slots[slot] !== -1) slot = (slot + 1) & mask;
    this.slots[slot] = index;
  }
}

/** Matches a name with no control character, quote or backslash. */
const plainName = /^[ !#-[\]-~\u0080-\uffff]+$/;
