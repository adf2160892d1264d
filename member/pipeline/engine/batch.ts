import type { TagSet } from '../../influx/tag-table.ts';
import type { FieldValues } from './field-values.ts';
import type { Group } from './groups.ts';
import { fieldOf, isPresent } from './rows.ts';
import type { Rows, RowSelection } from './rows.ts';

/** The properties of a batch as a whole. */
export interface BatchHeader {
  readonly name: string;
  readonly group: Group;
  /** Tags shared by the whole batch. Individual points may have additional ones. */
  readonly tags: TagSet;
  /** The batch's timestamp: the end of the window, or the timestamp of its newest point. */
  readonly seconds: number;
  readonly nanos: number;
}

/**
 * An immutable, ordered collection of related points. A batch can consist of several blocks of rows (`parts`), because
 * a field's type may change within a batch but not within a block. A batch from a `window` node collects its points
 * only when they are read.
 */
export abstract class Batch {
  readonly header: BatchHeader;
  /** Number of points. */
  readonly count: number;

  constructor(header: BatchHeader, count: number) {
    this.header = header;
    this.count = count;
  }

  /** No point has more fields than this. */
  abstract get width(): number;

  abstract parts(): readonly RowSelection[];

  /** Appends each point's value for the named field to `into`, in order. */
  abstract readField(name: string, into: FieldValues): void;
}

export class PartBatch extends Batch {
  readonly #parts: readonly RowSelection[];

  /** Empty parts are dropped. The selections are not copied, so the caller must not modify them afterwards. */
  constructor(header: BatchHeader, parts: readonly RowSelection[]) {
    const filled = parts.filter(({ count }) => count > 0);
    super(
      header,
      filled.reduce((sum, part) => sum + part.count, 0),
    );
    this.#parts = filled;
  }

  override get width(): number {
    return this.#parts.reduce((most, { rows }) => Math.max(most, rows.fields.length), 0);
  }

  override parts(): readonly RowSelection[] {
    return this.#parts;
  }

  override readField(name: string, into: FieldValues): void {
    for (const { rows, selected, count } of this.#parts) {
      const column = fieldOf(rows, name);
      for (let i = 0; i < count; i++) {
        const row = selected[i] ?? 0;
        if (column === undefined || !isPresent(column, row)) into.addMissing();
        else into.add(column, rows, row);
      }
    }
  }
}

/** Calls `visit` for each point, in order. */
export function forEachPoint(batch: Batch, visit: (rows: Rows, row: number, index: number) => void): void {
  let index = 0;
  for (const { rows, selected, count } of batch.parts()) {
    for (let i = 0; i < count; i++) visit(rows, selected[i] ?? 0, index++);
  }
}
