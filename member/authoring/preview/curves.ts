/** Records the values that each alert node checks, so that a chart can show them. */
import type { Batch } from '../../pipeline/engine/batch.ts';
import type { MachineContext } from '../../pipeline/engine/machine.ts';
import { valueAt } from '../../pipeline/engine/result-rows.ts';
import type { Rows } from '../../pipeline/engine/rows.ts';
import type { WatchedField } from '../../pipeline/nodes/alert/watched-field.ts';
import type { PreviewCurve } from './outcome.ts';

/** Maximum total number of points across all curves. Each point takes 16 bytes. */
const keptPoints = 100_000;

interface Line {
  readonly tags: Readonly<Record<string, string>>;
  readonly timesMs: number[];
  readonly values: number[];
}

interface Curve {
  readonly of: WatchedField;
  /** Keyed by the string form of the tags. */
  readonly lines: Map<string, Line>;
}

export class Curves {
  private readonly curves: readonly Curve[];
  private readonly byNode = new Map<string, Curve[]>();
  private left = keptPoints;

  constructor(watched: readonly WatchedField[]) {
    this.curves = watched.map((of) => ({ of, lines: new Map() }));
    for (const curve of this.curves) this.byNode.set(curve.of.from, [...(this.byNode.get(curve.of.from) ?? []), curve]);
  }

  rows(of: MachineContext, rows: Rows, selected: Int32Array, count: number): void {
    if (of.isStopped) return;
    for (const curve of this.byNode.get(of.name) ?? [])
      for (let i = 0; i < count; i++) this.add(curve, of, rows, selected[i] ?? 0);
  }

  batch(of: MachineContext, batch: Batch): void {
    if (!this.byNode.has(of.name)) return;
    for (const { rows, selected, count } of batch.parts()) this.rows(of, rows, selected, count);
  }

  shown(): readonly PreviewCurve[] {
    return this.curves.map(({ of: { alert, field, limits }, lines }) => ({
      alert,
      field,
      limits,
      lines: [...lines.values()],
    }));
  }

  private add({ of, lines }: Curve, { groups }: MachineContext, rows: Rows, row: number): void {
    const value = valueAt(rows, row, of.field);
    if ((typeof value !== 'number' && typeof value !== 'bigint') || this.left <= 0) return;
    const tags = of.isPicked ? groups.at(rows.groups[row] ?? 0).tags : rows.tagTable.at(rows.tagIds[row] ?? 0);
    const key = `${tags.keys.join('\n')}\n\n${tags.values.join('\n')}`;
    let line = lines.get(key);
    if (line === undefined) {
      line = { tags: tags.toRecord(), timesMs: [], values: [] };
      lines.set(key, line);
    }
    const timeMs = (rows.seconds[row] ?? 0) * 1_000 + (rows.nanos[row] ?? 0) / 1e6;
    // Skip points that have already been recorded. Overlapping batches from a `window` node contain the same points.
    if (timeMs <= (line.timesMs.at(-1) ?? -Infinity)) return;
    this.left--;
    line.timesMs.push(timeMs);
    line.values.push(Number(value));
  }
}
