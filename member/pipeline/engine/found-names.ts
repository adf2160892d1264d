/**
 * Tells a misspelt name from one that only some points lack. Counters of errors can't: after `AND`, both fail on a part
 * of the points.
 */
import type { Batch } from './batch.ts';
import { isPresent, type RowField, type Rows } from './rows.ts';

/** A writer may send the line with a field before the line that lacks it, so the first blocks' fields are all noted. */
const notedBlocks = 64;
/** A node with wide points must not grow by much. */
const mostNoted = 100;

/** The fields and tags that one node's lambdas have missed, and whether any of its points has had them. */
export class FoundNames {
  /** Undefined until a lambda has missed a name. */
  #missed: Map<string, 'found' | 'never'> | undefined;
  #neverFoundCount = 0;
  #firstFields: string[] = [];
  #blocksLeft = notedBlocks;

  /** Undefined if no lambda has missed a name. */
  get neverFound(): readonly string[] | undefined {
    return this.#missed && [...this.#missed].flatMap(([name, state]) => (state === 'never' ? name : []));
  }

  noteMissing(name: string): void {
    this.#missed ??= new Map();
    if (this.#missed.has(name)) return;

    const isFound = this.#firstFields.includes(name);
    this.#missed.set(name, isFound ? 'found' : 'never');
    if (!isFound) this.#neverFoundCount++;
  }

  /** Some point that the node was not given has had this name. */
  noteFound(name: string): void {
    this.#firstFields.push(name);
    if (this.#missed?.get(name) !== 'never') return;

    this.#missed.set(name, 'found');
    this.#neverFoundCount--;
  }

  /** Call it after the node has had these rows. */
  seeRows(rows: Rows, selected: Int32Array, count: number): void {
    if (this.#blocksLeft > 0) this.#noteFields(rows, selected, count);
    if (this.#neverFoundCount > 0) this.#lookForMissed(rows, selected, count);
  }

  seeBatch(batch: Batch): void {
    if (this.#blocksLeft === 0 && this.#neverFoundCount === 0) return;
    for (const { rows, selected, count } of batch.parts()) this.seeRows(rows, selected, count);
  }

  #noteFields(rows: Rows, selected: Int32Array, count: number): void {
    this.#blocksLeft--;

    for (const field of rows.fields) {
      if (this.#firstFields.length >= mostNoted) return;
      if (!this.#firstFields.includes(field.name) && hasValue(field, selected, count))
        this.#firstFields.push(field.name);
    }
  }

  #lookForMissed(rows: Rows, selected: Int32Array, count: number): void {
    for (const name of this.neverFound ?? []) {
      const isField = rows.fields.some((field) => field.name === name && hasValue(field, selected, count));
      if (!isField && !rows.tagTable.mayHave(name)) continue;

      this.#missed?.set(name, 'found');
      this.#neverFoundCount--;
    }
  }
}

function hasValue({ column }: RowField, selected: Int32Array, count: number): boolean {
  for (let i = 0; i < count; i++) if (isPresent(column, selected[i] ?? 0)) return true;
  return false;
}
