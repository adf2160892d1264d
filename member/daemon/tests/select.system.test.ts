/** Compares `select` with a real InfluxDB on random queries. `SELECT_SEED` draws other points and queries. */
import { expect, onTestFinished, test } from 'vitest';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import { queryResultJson } from '../../influx/result-json.ts';
import { PointStore } from '../../../electron/authoring/influxql-select/point-store.ts';
import { select } from '../../../electron/authoring/influxql-select/select.ts';
import { hasInfluxd, startInfluxd } from '../testing/influxd-process.ts';

let seed = Number(process.env['SELECT_SEED'] ?? 1);
const below = (limit: number): number => Math.floor(((seed = (seed * 48_271) % 2_147_483_647) / 2_147_483_647) * limit);
const oneOf = <T>(...all: readonly T[]): T => all[below(all.length)];
const sometimes = (oneIn: number, text: string): string => (below(oneIn) === 0 ? text : '');
const startMs = Date.UTC(2024, 4, 1, 12);

/** Five minutes with gaps, missing fields and tags, shared times, a counter that resets, and points that come twice. */
function randomLines(): string {
  const lines: string[] = [];
  // Sums of eighths are exact in any order, so rounding never decides whether a difference is negative.
  const float = (): number => (below(800) - 100) / 8;
  for (let second = 0; second < 300; second += 10)
    for (const [index, tags] of ['host=a,dc=x', 'host=a-1,dc=x', 'host=B,dc=y', String.raw`host=c\ d`].entries()) {
      if (below(8) === 0 || (index === 1 && second > 80 && second < 200)) continue;
      const ms = startMs + second * 1_000;
      const fields = `f=${float()},i=${below(5)}i,n=${(second % 170) * 90 + below(50)}i,b=${oneOf(true, false)},s="${oneOf('up', 'down')}"`;
      lines.push(`m,${tags} ${fields}${index > 0 ? sometimes(3, `,rare=${float()}`) : ''} ${ms}000000`);
      if (below(9) === 0) lines.push(`m,${tags} f=${float()} ${ms - 20_000}000000`);
      if (below(2) === 0) lines.push(`m2,${tags},side=l f=${float()},i=${below(9)}i ${ms + below(9_000)}00000${index}`);
    }
  return lines.join('\n');
}

const number = (): string => oneOf('f', 'f', 'f', 'i', 'i', 'n', 'rare', oneOf('f::field', 'absent'));
const operand = (): string => (below(8) === 0 ? oneOf('s', 'b', '*', 'host') : number());

function aggregate(): string {
  const name = oneOf('count', 'sum', 'mean', 'median', 'min', 'max', 'first', 'last', 'spread', 'stddev', 'percentile');
  return `${name}(${operand()}${name === 'percentile' ? `, ${oneOf(50, 95, 99.9, 10)}` : ''})`;
}

function change(of: string): string {
  return sometimes(2, 'non_negative_') + oneOf(`difference(${of})`, `derivative(${of}${sometimes(2, ', 1m')})`);
}

function column(part: () => string, index: number): string {
  const sign = oneOf('+', '-', '*', '/');
  const sum = oneOf(
    `${part()} ${sign} ${part()}`,
    `100 ${sign} ${part()}`,
    `(${part()} ${sign} ${oneOf(0, 2.5)}) * 2`,
    `-${part()}`,
  );
  return (below(4) === 0 ? sum : part()) + sometimes(3, ` AS c${index}`);
}

function condition(): string {
  if (below(4) === 0) return `(${condition()} ${oneOf('AND', 'OR')} ${condition()})`;
  const text = oneOf('host', 'dc', 'dc::tag', 'side', 's', 'absent');
  return oneOf(
    `${text} ${oneOf('=', '!=')} '${oneOf('a', 'x', 'up', '')}'`,
    `${text} ${oneOf('=~', '!~')} /${oneOf('^a', 'x|u', '.*', '^$', '^up$')}/`,
    `${number()} ${oneOf('<', '<=', '>', '>=', '=', '!=')} ${oneOf(2, 30.5, -1)}`,
    `b ${oneOf('=', '!=')} ${oneOf(true, false)}`,
  );
}

function randomQuery(): string {
  const [hasIntervals, part] = oneOf<[boolean, () => string]>(
    [false, operand],
    [false, aggregate],
    [true, aggregate],
    [false, () => (below(9) === 0 ? aggregate() : change(operand()))],
    [true, () => (below(4) === 0 ? aggregate() : change(aggregate()))],
  );
  const time = (second: number): string => `'${new Date(startMs + second * 1_000 + oneOf(0, 0, 3_217)).toISOString()}'`;
  const from = 10 * below(25) - 20;
  const range = `time ${oneOf('>', '>=')} ${time(from)} AND time ${oneOf('<', '<=')} ${time(from + oneOf(10, 60, 150))}`;
  const where = [sometimes(2, condition()), hasIntervals || below(20) > 0 ? range : ''].filter(Boolean).join(' AND ');
  const interval = hasIntervals ? `time(${oneOf('10s', '25s', '1m')}${sometimes(4, oneOf(', 7s', ', -3s'))})` : '';
  const groups = [interval, oneOf('', '*', '*', 'host', 'host, dc', 'dc', 'absent, host')].filter(Boolean).join(', ');
  return [
    `SELECT ${Array.from({ length: oneOf(1, 1, 2, 3) }, (_, index) => column(part, index)).join(', ')}`,
    `FROM d.autogen.${oneOf('m', 'm', 'm', 'm2', oneOf('/^m/', 'm2, d..m'))}`,
    where && `WHERE ${where}`,
    groups && `GROUP BY ${groups}`,
    sometimes(hasIntervals ? 2 : 8, `fill(${oneOf('none', 'null', 'previous', 'linear', '0', '1.5')})`),
    sometimes(12, 'ORDER BY time DESC'),
    sometimes(10, `LIMIT ${oneOf(1, 3)}`),
  ].join(' ');
}

/** InfluxDB leaves two things open: the order of rows with the same time, and the last digits of fractions. */
function comparable({ series = [], error = '' }: { series?: { values: unknown[][] }[]; error?: string }): string {
  // The small summand keeps round fractions away from the edge between two roundings.
  const cell = (value: unknown) => (typeof value === 'number' ? (value + Math.PI * 1e-7).toPrecision(8) : value);
  const plain = series.map(({ values, ...head }) => [
    head,
    values.map(([time]) => time),
    values.map((row) => JSON.stringify(row.map(cell))).sort(),
  ]);
  return error + JSON.stringify(plain);
}

test.skipIf(!hasInfluxd)(
  'answers none of 10,000 random queries differently from InfluxDB',
  { timeout: 900_000 },
  async () => {
    const influxd = await startInfluxd();
    onTestFinished(() => influxd.dispose());
    const [lines, store] = [randomLines(), new PointStore()];
    await influxd.query('CREATE DATABASE d');
    expect(await influxd.write('d', lines)).toBe(204);
    const request = { database: 'd', retentionPolicy: 'autogen', precision: 'n', nowNs: 0n } as const;
    store.add(new LineProtocolParser().parse(Buffer.from(lines), request).value, 0n);
    const wrong: string[] = [];
    let withRows = 0;
    for (const query of Array.from({ length: 10_000 }, randomQuery)) {
      const ours = select(query, store, { nowNs: 0n });
      if (!ours.ok) continue;
      if (ours.value.length > 0) withRows++;
      const real = JSON.parse(await influxd.query(query));
      const [got, wanted] = [JSON.parse(queryResultJson({ series: ours.value })), real.results?.[0] ?? real].map(
        comparable,
      );
      if (got !== wanted) wrong.push(query);
    }
    expect(wrong).toEqual([]);
    expect(withRows).toBeGreaterThan(4_000);
  },
);
