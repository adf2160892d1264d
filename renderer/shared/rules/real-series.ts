/** Describes a lab's recent points as series (test-files.md) that go on as they are. This module has no side effects. */
import type { RecentWrite } from '../../../electron/contract/requests.ts';
import { formatFloatPlain } from '../../../member/base/plain-float.ts';
import { seriesField, seriesKey } from '../../../member/base/series/read-series.ts';
import type { FieldType, FieldValue } from '../../../member/influx/block.ts';
import { LineProtocolParser } from '../../../member/influx/line-protocol/parse.ts';
import { PointStore } from '../../../member/authoring/select/point-store.ts';
import type { Series, Table, TableName } from '../../../member/authoring/select/table.ts';

export interface RealField {
  readonly name: string;
  readonly type: FieldType;
  /** Its latest value. */
  readonly value: FieldValue;
  /** 0 unless it is a counter. */
  readonly perSecond: number;
}

export interface RealSeries extends TableName {
  readonly tags: Readonly<Record<string, string>>;
  readonly everySeconds: number;
  readonly fields: readonly RealField[];
}

/** A value that has risen so often, and never fallen, is taken for a counter. */
const counterRises = 5;

export function realSeries(writes: readonly RecentWrite[]): readonly RealSeries[] {
  const [store, parser] = [new PointStore(), new LineProtocolParser()];
  for (const { db, rp, lines } of writes) {
    const body = parser.parse(new TextEncoder().encode(lines), {
      database: db,
      retentionPolicy: rp,
      precision: 'n',
      nowNs: 0n,
    });
    if (!body.ok) throw new Error(body.error);
    store.add(body.value, 0n);
  }
  return store.tables.flatMap((table) => Array.from(table.series.values(), (series) => described(table, series)));
}

function described({ db, rp, name, fields: types }: Table, { tags, times, columns }: Series): RealSeries {
  const seconds = Number((times.at(-1) ?? 0n) - (times[0] ?? 0n)) / 1e9;
  const fields = Array.from(columns, ([field, column]): RealField => {
    const values = column.filter((one) => !Number.isNaN(one));
    const steps = values.slice(1).map((one, at) => Number(one) - Number(values[at]));
    const isCounter = steps.every((step) => step >= 0) && steps.filter((step) => step > 0).length >= counterRises;
    const value = values.at(-1) ?? 0;
    return {
      name: field,
      type: types.get(field) ?? 'float',
      value,
      perSecond: isCounter ? (Number(value) - Number(values[0])) / seconds : 0,
    };
  });
  const everySeconds = Math.max(1, Math.round(seconds / Math.max(1, times.length - 1)));
  return { db, rp, name, tags: Object.fromEntries(tags), everySeconds, fields };
}

/** The step in which a field stays as it is. */
export function stepOf({ type, value, perSecond }: RealField): string {
  if (typeof value === 'string') return `"${value.replaceAll(/["\\]/g, '\\$&').replaceAll(/[\r\n]/g, ' ')}"`;
  if (typeof value === 'boolean') return String(value);
  const start = type === 'int' ? `${formatFloatPlain(Math.round(Number(value)))}i` : formatFloatPlain(Number(value));
  return perSecond > 0 ? `${start} rising ${formatFloatPlain(Number(perSecond.toPrecision(6)))}/s` : start;
}

export function seriesText({ name, tags, everySeconds, fields }: RealSeries, stepsOf = stepOf): string {
  const lines = fields.map((field) => `  ${seriesField(field.name)}: ${stepsOf(field)}\n`);
  return `every ${everySeconds}s\n${seriesKey(name, tags)}\n${lines.join('')}`;
}
