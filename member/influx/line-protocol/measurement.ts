import { areSame, hashOf, viewOf } from './same-bytes.ts';
import type { SeriesTable } from './series-table.ts';

/** The name of a field in a measurement. It is also stored as bytes, so the parser can compare it quickly. */
export interface KnownField {
  readonly name: string;
  /** The name's bytes as they appear in a line. Undefined if the name needs escaping. */
  readonly bytes: DataView | undefined;
  /** The number of those bytes. Reading `byteLength` is much slower. */
  readonly length: number;
}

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
  private readonly indexes = new Map<string, number>();
  /** An open-addressing hash table of the indexes of the fields that have `bytes`. -1 marks a free slot. */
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
      if (
        field?.bytes !== undefined &&
        field.length === end - start &&
        areSame(field.bytes, 0, view, start, field.length)
      )
        return index;
    }
  }

  addField(name: string): number {
    const index = this.fields.length;
    const bytes = plainName.test(name) ? viewOf(new TextEncoder().encode(name)) : undefined;
    this.fields.push({ name, bytes, length: bytes?.byteLength ?? 0 });
    this.indexes.set(name, index);
    if (4 * this.fields.length > this.slots.length) {
      this.slots = Array.from({ length: 4 * this.slots.length }, () => -1);
      for (let other = 0; other < index; other++) this.place(other);
    }
    this.place(index);
    return index;
  }

  private place(index: number): void {
    const bytes = this.fields[index]?.bytes;
    if (bytes === undefined) return;
    const mask = this.slots.length - 1;
    let slot = hashOf(bytes, 0, bytes.byteLength) & mask;
    while (this.slots[slot] !== -1) slot = (slot + 1) & mask;
    this.slots[slot] = index;
  }
}

/** Matches a name with no control character, space, comma, equals sign, quote or backslash. */
const plainName = /^[!#-+\--<>-[\]-~\u0080-\uffff]+$/;
