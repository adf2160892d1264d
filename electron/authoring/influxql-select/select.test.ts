import { describe, expect, test } from 'vitest';
import { LineProtocolParser } from '../../../member/influx/line-protocol/parse.ts';
import { PointStore } from './point-store.ts';
import { select } from './select.ts';

const second = 1_000_000_000n;
const nowNs = 100_000n * second;

function write(store: PointStore, lines: readonly string[]): PointStore {
  const request = { database: 'd', retentionPolicy: 'autogen', precision: 's', nowNs } as const;
  store.add(new LineProtocolParser().parse(new TextEncoder().encode(lines.join('\n')), request).value, nowNs);
  return store;
}

/** Each row as its second and its values, or the refusal. */
function ask(store: PointStore, text: string): string {
  const found = select(`SELECT ${text}`, store, { db: 'd', nowNs });
  if (!found.ok) return found.error;
  return found.value
    .flatMap(({ values }) => values.map(([time, ...rest]) => `${time.timeNs / second}:${rest.map(Number).join()}`))
    .join(' ');
}

const many = (length: number, line: (at: number) => string) => Array.from({ length }, (_, at) => line(at));
const small = write(new PointStore(), ['m,h=a v=4,n=1i 30', 'm,h=a v=1 10', 'm,h=a n=3i 10', 'm v=2 30']);

test.for([
  ["v, n FROM m WHERE h = 'a'", '10:1,3 30:4,1'],
  ['max(v) FROM m WHERE time >= 5s', '30:4'],
  ['max(v), min(v) FROM m WHERE time >= 5s', '5:4,1'],
  ['count(v) FROM m WHERE time >= 40s', ''],
  ['count(v) FROM m WHERE time >= 10s AND time < 40s GROUP BY time(10s)', '10:1 20:0 30:2'],
  ['derivative(max(v), 10s) FROM m WHERE time >= 20s AND time < 40s GROUP BY time(20s)', '20:1.5'],
  ['n / 2, n / 0 FROM m', '10:1.5,0 30:0.5,0'],
  ["v FROM m WHERE h = ''", '30:2'],
  ['v FROM m WHERE n != 1', '10:1'],
])('answers SELECT %s', ([text, rows]) => {
  expect(ask(small, text)).toBe(rows);
});

test.for([
  ['top(v, 2) FROM absent', 'top(v, 2)'],
  ['max(v), h FROM m', 'a field or tag beside a function'],
  ['v FROM (SELECT v FROM m)', 'a subquery'],
  ['last(v) FROM m', 'last(v) where several series have a point at the same time'],
  ['mean(v) FROM m WHERE time > 0 GROUP BY time(1ms)', 'an answer with more than 1000000 values'],
])('refuses SELECT %s by name', ([text, what]) => {
  expect(ask(small, text)).toContain(`not supported without a real InfluxDB: ${what}`);
});

test('limits the work, however short the answer is', () => {
  const fleet = write(
    new PointStore(),
    many(3_000, (at) => `m,h=${at} v=1 10`),
  );
  const query = (where: string, fill = '') =>
    ask(fleet, `count(v) FROM m WHERE time >= 0s ${where} GROUP BY time(1m), * ${fill} LIMIT 1`);
  expect(query('')).toContain('fills more than 1000000 intervals');
  expect(query("AND h = '7'")).toBe('0:1');
  expect(query('', 'fill(none)').split(' ')).toHaveLength(3_000);
  expect(ask(fleet, `${many(7_000, (at) => `v AS v${at}`).join()} FROM m LIMIT 1`)).toContain(
    'reads more than 20000000 values',
  );
});

describe('a store with limits', () => {
  const limits = { keptNs: 600n * second, bytes: 200_000 };

  test('counts its time from the newest point that is not in the future, and refuses what reaches further back', () => {
    const store = write(new PointStore(limits), ['m v=1 100', 'm v=2 500', 'm v=3 1000', 'm v=4 900000']);
    expect(ask(store, 'v FROM m WHERE time > 100s')).toBe('500:2 1000:3 900000:4');
    expect(ask(store, 'v FROM m')).toContain('points of m before 1970-01-01T00:01:40.000000001Z');
  });

  test('drops the oldest points of the largest measurement first', () => {
    const store = write(new PointStore(limits), ['rare v=1 1', ...many(500, (at) => `m s="${'x'.repeat(999)}" ${at}`)]);
    expect([ask(store, 'v FROM rare'), ask(store, 'count(s) FROM m WHERE time >= 450s')]).toEqual(['1:1', '450:50']);
  });

  test.for<[string, (at: number) => string]>([
    ['series', (at) => `m0,id=${at} v=1 ${at >> 3}`],
    ['measurements', (at) => `m${at} v=1 ${at >> 3}`],
    ['fields', (at) => `m0 v=1,f${at >> 3}=1 ${at >> 3}`],
  ])('keeps its size with ever new %s, and does not answer from what is left', ([, line]) => {
    const store = write(new PointStore(limits), many(2_000, line));
    expect(store.bytes).toBeLessThan(limits.bytes * 1.1);
    expect(ask(store, 'count(v) FROM m0')).toContain('which the lab does not have');
  });
});
