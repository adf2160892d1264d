import { TagTable } from '../tag-table.ts';
import { viewOf } from './same-bytes.ts';

/** The name of a field in a measurement. It is also stored as bytes, so the parser can compare it quickly. */
export interface KnownField {
  readonly name: string;
  /** The name's bytes as they appear in a line. Undefined if the name needs escaping. */
  readonly bytes: DataView | undefined;
}

/** What the parser caches about a measurement between request bodies. */
export class Measurement {
  readonly name: string;
  readonly tagTable = new TagTable();
  /**
   * The fields, in order of first appearance. Lines usually repeat this order, so the next field can be predicted
   * instead of looked up.
   */
  readonly fields: KnownField[] = [];
  private readonly indexes = new Map<string, number>();

  constructor(name: string) {
    this.name = name;
  }

  /** Returns a field's index, or undefined if the name has not been seen before. */
  knownIndex(name: string): number | undefined {
    return this.indexes.get(name);
  }

  addField(name: string): number {
    const index = this.fields.length;
    this.fields.push({ name, bytes: plainName.test(name) ? viewOf(new TextEncoder().encode(name)) : undefined });
    this.indexes.set(name, index);
    return index;
  }
}

/** Matches a name with no control character, space, comma, equals sign, quote or backslash. */
const plainName = /^[!#-+\--<>-[\]-~\u0080-\uffff]+$/;
