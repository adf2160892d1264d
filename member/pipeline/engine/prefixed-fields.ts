import type { Cell, ValueType } from '../../tick/lambda/column.ts';
import type { KeptPoint } from './kept-points.ts';
import type { FieldSource } from './row-output.ts';
import { isPresent } from './rows.ts';
import type { RowsBuilder } from './rows-builder.ts';

/** The fill value used for every field of a missing point. */
export interface Filler {
  readonly type: ValueType;
  readonly value: Cell;
}

/** Caches prefixed names, so that each is created only once. */
export class PrefixedNames {
  private readonly prefix: string;
  private readonly known = new Map<string, string>();
  /**
   * A cache of the field name last seen at each index. Consecutive points usually have the same fields in the same
   * order.
   */
  private readonly last: string[] = [];
  private readonly lastFull: string[] = [];

  constructor(prefix: string) {
    this.prefix = prefix;
  }

  at(place: number, name: string): string {
    const full = this.last[place] === name ? this.lastFull[place] : undefined;
    if (full !== undefined) return full;
    const found = this.of(name);
    // `place` (the field's index) can skip values if a point lacks some fields. Fill the skipped indexes, so that the
    // arrays have no holes.
    for (let i = this.last.length; i < place; i++) {
      this.last.push(name);
      this.lastFull.push(found);
    }
    this.last[place] = name;
    this.lastFull[place] = found;
    return found;
  }

  private of(name: string): string {
    let full = this.known.get(name);
    if (full === undefined) {
      full = this.prefix + name;
      this.known.set(name, full);
    }
    return full;
  }
}

/**
 * Combines the fields of several input points, each with its own prefix. The same object is reused for every output
 * point.
 */
export class PrefixedFields implements FieldSource {
  /** One point per prefix, or undefined where the point is missing. */
  readonly points: (KeptPoint | undefined)[];
  /** The point that serves as a model for missing points: they get the same field names as this one. */
  like: KeptPoint | undefined;
  private readonly names: readonly PrefixedNames[];
  private readonly filler: Filler | undefined;

  /** If `filler` is omitted, a missing point contributes no fields. */
  constructor(prefixes: readonly string[], filler?: Filler) {
    this.names = prefixes.map((prefix) => new PrefixedNames(prefix));
    this.points = prefixes.map(() => undefined);
    this.filler = filler;
  }

  writeTo(block: RowsBuilder): boolean {
    for (let part = 0; part < this.names.length; part++) {
      const names = this.names[part];
      if (names !== undefined && !this.writePart(block, names, this.points[part])) return false;
    }
    return true;
  }

  release(): void {
    this.points.fill(undefined);
    this.like = undefined;
  }

  private writePart(block: RowsBuilder, names: PrefixedNames, point: KeptPoint | undefined): boolean {
    const { filler } = this;
    const shown = point ?? (filler === undefined ? undefined : this.like);
    if (shown === undefined) return true;
    const { rows, row } = shown;
    const { fields } = rows;
    for (let place = 0; place < fields.length; place++) {
      const field = fields[place];
      if (field === undefined || !isPresent(field.column, row)) continue;
      const name = names.at(place, field.name);
      const { column } = field;
      const fits =
        point === undefined && filler !== undefined
          ? block.setField(name, filler.type, filler.value)
          : block.setField(name, column.type, column.values[row] ?? 0);
      if (!fits) return false;
    }
    return true;
  }
}
