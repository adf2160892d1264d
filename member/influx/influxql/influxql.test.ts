import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { RangeQuery } from './range-query.ts';
import type { QueryDimension } from './range-query.ts';
import { parseSelect } from './parse.ts';

const start = 1_500_000_003_000_000_000n;
const stop = 1_500_000_023_000_000_000n;
const range = "time >= '2017-07-14T02:40:03Z' AND time < '2017-07-14T02:40:23Z'";

function textOf(query: string, dimensions: readonly QueryDimension[] = [], isGroupAligned = false): string {
  const parsed = RangeQuery.parse(query);
  if (!parsed.ok) return parsed.error;
  return parsed.value.with({ dimensions, fill: undefined }).text(start, stop, isGroupAligned);
}

test.each([
  ['SELECT * FROM "db"."rp"."m"', `SELECT * FROM "db"."rp"."m" WHERE ${range}`.replaceAll('"', '')],
  [`select mean(v) as "my v" from db..m`, `SELECT mean(v) AS "my v" FROM db..m WHERE ${range}`],
  [
    `SELECT v FROM "d"."r"."m" WHERE ("hall" =~ /^ea\\/st/ OR "bar" > 6.25) AND "on" = true`,
    `SELECT v FROM d.r.m WHERE (hall =~ /^ea\\/st/ OR bar > 6.25) AND "on" = true AND ${range}`,
  ],
  ['SELECT v FROM d.r.m WHERE a = 1 OR b = 2', `SELECT v FROM d.r.m WHERE (a = 1 OR b = 2) AND ${range}`],
  ['SELECT sum("n") FROM "d"."r"./^(in|out).*/', `SELECT sum(n) FROM d.r./^(in|out).*/ WHERE ${range}`],
  [
    'SELECT a - -5 * b FROM d.r.m WHERE t < now() -5m',
    `SELECT a - -5 * b FROM d.r.m WHERE t < now() - 5m AND ${range}`,
  ],
  ['SELECT v::float, *::tag FROM m, d.r.n', `SELECT v::float, *::tag FROM m, d.r.n WHERE ${range}`],
  ['SELECT v FROM d.r.m GROUP BY host', `SELECT v FROM d.r.m WHERE ${range}`],
  [
    'SELECT v INTO t FROM d.r.m fill(none) ORDER BY time DESC LIMIT 3 SLIMIT 2',
    `SELECT v INTO t FROM d.r.m WHERE ${range} fill(none) ORDER BY time DESC LIMIT 3 SLIMIT 2`,
  ],
  ['SELECT DISTINCT v FROM d.r.m', `SELECT DISTINCT v FROM d.r.m WHERE ${range}`],
  ['SELECT v FROM d.r.m WHERE a > 0.0000001', `SELECT v FROM d.r.m WHERE a > 0.0000001 AND ${range}`],
  [
    "SELECT round(mean(v)) FROM m LIMIT 1 TZ('Europe/Paris')",
    `SELECT round(mean(v)) FROM m WHERE ${range} LIMIT 1 tz('Europe/Paris')`,
  ],
  ['SELECT a / -b, +c % 2 & 4 | 1 ^ - (d) FROM m', `SELECT a / -b, c % 2 & 4 | 1 ^ -(d) FROM m WHERE ${range}`],
  ["SELECT /* a */ v--5 FROM m/* b */ WHERE t = '--' -- c", `SELECT v - -5 FROM m WHERE t = '--' AND ${range}`],
  ['SELECT exact::unsigned FROM m', `SELECT "exact"::unsigned FROM m WHERE ${range}`],
  [
    'SELECT sum(x) FROM (SELECT last(v) AS x FROM m WHERE a = 1 OR b = 2 GROUP BY time(1m), h fill(0))',
    `SELECT sum(x) FROM (SELECT last(v) AS x FROM m WHERE a = 1 OR b = 2 GROUP BY time(1m), h fill(0)) WHERE ${range}`,
  ],
])('%s is limited to its time range', (query, expected) => {
  expect(textOf(query)).toBe(expected);
});

test.each([
  ['SELECT FROM WHERE', 'found FROM, expected identifier, string, number, bool at line 1, char 8'],
  ['SELECT v\nFRM m', 'found FRM, expected FROM at line 2, char 1'],
  ['SELECT v FROM m; SELECT w FROM m', 'query must be a single select statement, got 2 statements'],
  ['SHOW DATABASES', 'query is not a select statement "SHOW DATABASES"'],
  ['SELECT v FROM m WHERE', 'found EOF, expected identifier, string, number, bool at line 1, char 23'],
  ["SELECT v 'x' FROM m", 'found x, expected FROM at line 1, char 9'],
  ['SELECT v FROM "x', 'found x, expected identifier at line 1, char 14'],
  ['SELECT v FROM m WHERE h =~ /a', 'bad regex:  at line 1, char 27'],
  ['SELECT v FROM m LIMIT -1', 'LIMIT must be >= 0 at line 1, char 23'],
  ['SELECT v FROM (SELECT v INTO n FROM m)', 'found INTO, expected FROM at line 1, char 25'],
  ['SELECT v /* open', 'found /*, expected FROM at line 1, char 10'],
  ['SELECT v FROM m tz(1)', "tz requires the name of a time zone, e.g.: tz('Europe/Paris')"],
  ['SELECT - -v FROM m', 'found -, expected identifier, number, duration, ( at line 1, char 10'],
  [`SELECT v FROM ${'(SELECT v FROM '.repeat(300)}`, 'nested deeper than 200 levels'],
  ['SELECT v FROM m ORDER BY v', 'only ORDER BY time supported at this time'],
])('refuses %s', (query, message) => {
  expect(textOf(query)).toBe(message);
});

test('the sources include those of subqueries', () => {
  expect(RangeQuery.parse('SELECT v FROM a.b.m, (SELECT v FROM (SELECT v FROM c.d.m))')).toMatchObject({
    value: { sources: [{ database: 'a' }, { database: 'c' }] },
  });
});

test("uses the node's grouping and fill", () => {
  const dimensions: readonly QueryDimension[] = [
    { kind: 'time', intervalNs: 8_000_000_000n, offsetNs: 0n },
    { kind: 'tag', name: 'my host' },
    { kind: 'star' },
  ];
  const parsed = RangeQuery.parse('SELECT count(v) FROM d.r.m');
  const query = parsed.ok ? parsed.value.with({ dimensions, fill: { kind: 'number', value: 0n } }) : undefined;
  const text = [false, true].map((isAligned) => query?.text(start, stop, isAligned));
  expect(text).toEqual([
    `SELECT count(v) FROM d.r.m WHERE ${range} GROUP BY time(8s, 0s), "my host", * fill(0)`,
    `SELECT count(v) FROM d.r.m WHERE ${range} GROUP BY time(8s, 3s), "my host", * fill(0)`,
  ]);
});

test('printing a parsed query again gives the same text', async () => {
  const name = fc.constantFrom('a', 'my b', 'from', 'q"x');
  const value = fc.oneof(
    fc.integer().map(String),
    fc.double({ noNaN: true, noDefaultInfinity: true, min: -1e20, max: 1e20 }).map((number) => number.toFixed(4)),
    fc.constantFrom("'it\\'s'", '5m', '1h30m'),
  );
  const operator = fc.constantFrom('=', '!=', '<', '>=', '+', '*', '-');
  const comparison = fc.tuple(name, operator, value).map(([n, o, v]) => `${JSON.stringify(n)} ${o} ${v}`);
  const condition = fc
    .array(comparison, { minLength: 1, maxLength: 4 })
    .chain((parts) => fc.constantFrom(' AND ', ' OR ').map((word) => parts.join(word)));
  await fc.assert(
    fc.property(condition, (where) => {
      const once = textOf(`SELECT v FROM d.r.m WHERE ${where}`);
      const kept = once.slice(0, once.lastIndexOf(' AND time >='));
      expect(textOf(kept)).toBe(once.replace(/WHERE (?!\()(.*)$/, 'WHERE $1'));
    }),
  );
});

test('no text makes the parser throw', async () => {
  const piece = fc.constantFrom(
    'SELECT',
    'FROM',
    'WHERE',
    '(',
    ')',
    '"a"',
    "'",
    '/',
    'a',
    '1',
    '.',
    ',',
    '::',
    ' ',
    '-',
    'time(',
  );
  await fc.assert(
    fc.property(fc.array(piece), (pieces) => {
      expect(typeof parseSelect(pieces.join(' ')).ok).toBe('boolean');
    }),
  );
});
