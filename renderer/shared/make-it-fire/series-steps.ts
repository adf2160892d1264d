/** Describes a lab's recent points as series (tests-and-backtests.md) that go on as they are. This module has no side effects. */
import type { RecentWrite } from '../../../electron/contract/requests.ts';
import { formatFloatPlain } from '../../../member/base/go/plain-float.ts';
import { seriesField, seriesKey } from '../../../electron/contract/series/read-series.ts';
import { LineProtocolParser } from '../../../member/influx/line-protocol/parse.ts';
import {
  describeSeries,
  type RealField,
  type RealSeries,
} from '../../../electron/authoring/alert-drill/real-series.ts';

export function realSeries(writes: readonly RecentWrite[]): readonly RealSeries[] {
  const parser = new LineProtocolParser();
  const blocks = writes.flatMap(({ db, rp, lines }) => {
    const request = { database: db, retentionPolicy: rp, precision: 'n', nowNs: 0n } as const;
    const body = parser.parse(new TextEncoder().encode(lines), request);
    if (!body.ok) throw new Error(body.error);
    return body.value.blocks;
  });

  // The lab writes all fields of a described series in one point.
  return describeSeries(blocks).map((series) => ({ ...series, parts: undefined }));
}

/** The step in which a field stays as it is. */
export function stepOf({ type, value, perSecond }: RealField): string {
  if (typeof value === 'string') return `"${value.replaceAll(/["\\]/g, '\\$&').replaceAll(/[\r\n]/g, ' ')}"`;
  if (typeof value === 'boolean') return String(value);
  const start = type === 'int' ? `${formatFloatPlain(Math.round(Number(value)))}i` : formatFloatPlain(Number(value));
  return perSecond > 0 ? `${start} rising ${formatFloatPlain(Number(perSecond.toPrecision(6)))}/s` : start;
}

/** The description of one series. `fieldSteps` writes each field's steps, by default so that it stays as it is. */
export function seriesSteps({ name, tags, everySeconds, fields }: RealSeries, fieldSteps = stepOf): string {
  const lines = fields.map((field) => `  ${seriesField(field.name)}: ${fieldSteps(field)}\n`);
  return `every ${everySeconds}s\n${seriesKey(name, tags)}\n${lines.join('')}`;
}
