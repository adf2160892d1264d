/** Describes recent points as series that can go on as they are. */
import { grouped } from '../../../member/base/values/grouped.ts';
import { hasValue, type Block, type FieldType, type FieldValue } from '../../../member/influx/block.ts';
import type { TableName } from '../influxql-select/table.ts';

export type Tags = Readonly<Record<string, string>>;

export interface RealField {
  readonly name: string;
  readonly type: FieldType;
  /** Its latest value. */
  readonly value: FieldValue;
  /** 0 unless it is a counter. */
  readonly perSecond: number;
}

export interface RealSeries extends TableName {
  readonly tags: Tags;
  readonly everySeconds: number;
  /** True if all its points are in the same second. */
  readonly isIntervalGuessed?: boolean;
  readonly fields: readonly RealField[];
  /** Set if no point has all the fields. Each part has those that come together, with their own timing. */
  readonly parts?: readonly RealSeries[] | undefined;
  /** The time of its latest point. */
  readonly last: { readonly seconds: number; readonly nanos: number };
}

interface Point {
  readonly block: Block;
  readonly row: number;
  readonly seconds: number;
}

/** A value that has risen so often, and never fallen, is taken for a counter. */
const counterRises = 5;
/** Only this many of a series' latest points are read. */
const mostPoints = 60;

export const isPercentage = (field: string): boolean => /^usage_|percent|pct/i.test(field);

/** As in `cpu=cpu0,host=a`. */
export function seriesText(tags: Tags): string {
  return Object.entries(tags)
    .map((pair) => pair.join('='))
    .sort()
    .join();
}

/** Finds each series' latest values, its interval, and the slope of its counters. The oldest block comes first. */
export function describeSeries(blocks: readonly Block[]): readonly RealSeries[] {
  const pointsByKey = new Map<string, Point[]>();

  for (const block of blocks.toReversed()) {
    const pointsById = new Map<number, Point[]>();

    for (let row = block.length - 1; row >= 0; row--) {
      const id = block.tagIds[row] ?? 0;
      let points = pointsById.get(id);
      if (points === undefined) {
        const { database, retentionPolicy, name, tagTable } = block;
        const key = JSON.stringify([database, retentionPolicy, name, tagTable.keysOf(id), tagTable.valuesOf(id)]);
        points = pointsByKey.get(key) ?? [];
        pointsByKey.set(key, points);
        pointsById.set(id, points);
      }

      if (points.length < mostPoints) points.push({ block, row, seconds: block.seconds[row] ?? 0 });
    }
  }

  const sorted = [...pointsByKey].sort(([a], [b]) => (a < b ? -1 : 1));
  return sorted.flatMap(
    ([, points]) => describeWithParts(points.reverse().sort((a, b) => a.seconds - b.seconds)) ?? [],
  );
}

function describeWithParts(points: readonly Point[]): RealSeries | undefined {
  const whole = describePoints(points, 1);
  if (whole === undefined) return undefined;
  if (points.some((point) => fieldNames(point).length === whole.fields.length)) return whole;

  // A point that only lacks some fields of another belongs to that one's part.
  const largestFirst = points.map(fieldNames).sort((a, b) => b.length - a.length);
  const byPart = grouped(points, (point) => {
    const own = fieldNames(point);
    return largestFirst.findIndex((names) => own.every((name) => names.includes(name)));
  });

  const parts = [...byPart.values()].flatMap((own) => describePoints(own, whole.everySeconds) ?? []);
  return { ...whole, parts };
}

function fieldNames({ block, row }: Point): readonly string[] {
  return block.fields.filter(({ column }) => hasValue(column, row)).map(({ name }) => name);
}

function describePoints(points: readonly Point[], guessedSeconds: number): RealSeries | undefined {
  const latest = points.at(-1);
  if (latest === undefined) return undefined;

  // A sample has holes, which the median ignores.
  const gaps = differences(points.map(({ seconds }) => seconds)).filter((gap) => gap > 0);
  gaps.sort((a, b) => a - b);

  const { block, row, seconds } = latest;
  return {
    db: block.database,
    rp: block.retentionPolicy,
    name: block.name,
    tags: block.tagTable.at(block.tagIds[row] ?? 0).toRecord(),
    everySeconds: gaps[(gaps.length - 1) >> 1] ?? guessedSeconds,
    isIntervalGuessed: gaps.length === 0,
    fields: describeFields(points),
    last: { seconds, nanos: block.nanos[row] ?? 0 },
  };
}

function describeFields(points: readonly Point[]): readonly RealField[] {
  const histories = new Map<string, { type: FieldType; values: FieldValue[]; from: number; to: number }>();
  for (const { block, row, seconds } of points) {
    for (const { name, column } of block.fields) {
      if (!hasValue(column, row)) continue;

      const history = histories.get(name) ?? { type: column.type, values: [], from: seconds, to: seconds };
      history.values.push(column.values[row] ?? 0);
      history.to = seconds;
      histories.set(name, history);
    }
  }

  return Array.from(histories, ([name, { type, values, from, to }]) => {
    const steps = type === 'string' ? [] : differences(values.map(Number));
    const onlyRises = steps.every((step) => step >= 0) && steps.filter((step) => step > 0).length >= counterRises;
    const isCounter = onlyRises && !(isPercentage(name) && Number(values.at(-1)) <= 100);

    const value = values.at(-1) ?? 0;
    const perSecond = isCounter ? (Number(value) - Number(values[0])) / Math.max(1, to - from) : 0;
    return { name, type, value, perSecond };
  });
}

function differences(numbers: readonly number[]): number[] {
  return numbers.slice(1).map((number, index) => number - (numbers[index] ?? 0));
}
