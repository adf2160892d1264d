/** Watches what the nodes pass on: the groups of all, the latest points of one, and every value of a few. */
import { valueAt } from '../../../member/pipeline/engine/result-rows.ts';
import type { ViewPoint } from '../../../member/base/rules/rule-view.ts';
import type { Batch } from '../../../member/pipeline/engine/batch.ts';
import type { MachineContext } from '../../../member/pipeline/engine/machine.ts';
import { isPresent, type Rows } from '../../../member/pipeline/engine/rows.ts';
import type { Tags } from '../alert-drill/real-series.ts';
import type { Observer } from '../preview/world.ts';
import { timeOf } from './readings.ts';

/** All values of one field or tag. */
export interface SeenValues {
  lowest: number;
  highest: number;
  readonly texts: Set<string>;
}

export interface NodeTraffic {
  /** By their IDs. */
  readonly groups: Map<string, Tags>;
  /** These are kept only for the nodes that are examined. */
  readonly values: Map<string, SeenValues>;
  readonly timesMs: Set<number>;
}

const mostPoints = 100;
const mostTexts = 1_000;

export class Traffic implements Observer {
  /** Oldest first. */
  readonly points: ViewPoint[] = [];
  readonly #nodes = new Map<string, NodeTraffic>();
  readonly #opened: string | undefined;
  readonly #examined: readonly string[];

  constructor(opened: string | undefined, examined: readonly string[] = []) {
    this.#opened = opened;
    this.#examined = examined;
  }

  of(node: string): NodeTraffic {
    const traffic = this.#nodes.get(node) ?? { groups: new Map(), values: new Map(), timesMs: new Set() };
    this.#nodes.set(node, traffic);
    return traffic;
  }

  rows(of: MachineContext, rows: Rows, selected: Int32Array, count: number): void {
    if (of.isStopped) return;

    const { groups } = this.of(of.name);
    for (const row of selected.subarray(0, count)) {
      const group = of.groups.at(rows.groups[row] ?? 0);
      if (!groups.has(group.id)) groups.set(group.id, group.tags.toRecord());
    }
    this.#keep(of.name, rows, selected.subarray(0, count));
  }

  batch(of: MachineContext, batch: Batch): void {
    if (of.isStopped) return;

    const { group } = batch.header;
    const { groups } = this.of(of.name);
    if (!groups.has(group.id)) groups.set(group.id, group.tags.toRecord());
    for (const { rows, selected, count } of batch.parts()) this.#keep(of.name, rows, selected.subarray(0, count));
  }

  #keep(node: string, rows: Rows, selected: Int32Array): void {
    if (this.#examined.includes(node)) for (const row of selected) examine(this.of(node), rows, row);
    if (node !== this.#opened) return;

    for (const row of selected.subarray(-mostPoints)) {
      const values = valuesOf(rows, row).map(([name, value]) => [name, shownValue(value)]);
      this.points.push({ atMs: timeOf(rows, row), values: Object.fromEntries(values) });
    }
    this.points.splice(0, this.points.length - mostPoints);
  }
}

export function shownValue(value: unknown): string {
  return typeof value === 'number' ? String(Number(value.toPrecision(12))) : String(value).slice(0, 1_000);
}

function valuesOf(rows: Rows, row: number): readonly (readonly [string, unknown])[] {
  const tags = Object.entries(rows.tagTable.at(rows.tagIds[row] ?? 0).toRecord());
  const present = rows.fields.filter(({ column }) => isPresent(column, row));
  return [...tags, ...present.map(({ name }) => [name, valueAt(rows, row, name)] as const)];
}

function examine({ values, timesMs }: NodeTraffic, rows: Rows, row: number): void {
  timesMs.add(timeOf(rows, row));

  for (const [name, value] of valuesOf(rows, row)) {
    const seen = values.get(name) ?? { lowest: Infinity, highest: -Infinity, texts: new Set() };
    values.set(name, seen);

    if (typeof value === 'number' || typeof value === 'bigint') {
      seen.lowest = Math.min(seen.lowest, Number(value));
      seen.highest = Math.max(seen.highest, Number(value));
    } else if (seen.texts.size < mostTexts) seen.texts.add(shownValue(value));
  }
}
