import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { LineProtocolParser } from '../../../member/influx/line-protocol/parse.ts';
import { isSeries, readSeries, seriesField, seriesKey, seriesWarnings } from './read-series.ts';
import { seriesToLines } from './series-points.ts';
import { problemInFile } from './series-problem.ts';
import { linesAt } from './series.ts';

function linesOf(text: string): readonly string[] {
  const lines = seriesToLines(text);
  if (!lines.ok) throw new Error(lines.error);
  return lines.value.trimEnd().split('\n');
}

/** A field's first values as a lab writes them, one a second. `_` is a gap. */
function played(steps: string, count: number): string {
  const read = readSeries(`every 1s\nm v: ${steps}`);
  if (!read.ok) throw new Error(read.error.message);
  const valueAt = (at: number): string => /v=(.*) \d+$/m.exec(linesAt(read.value.series, at, 1)[0] ?? '')?.[1] ?? '_';
  return Array.from({ length: count }, (_, at) => valueAt(at)).join(' ');
}

describe('steps', () => {
  test.each([
    ['5 for 2s, 7', '5 5 7 7 7 7'],
    ['1, 2, 3', '1 2 3 3 3 3'],
    ['0 to 0.3 over 3s', '0 0.1 0.2 0.3 0.3 0.3'],
    ['10 for 2s, to 0 over 2s, 4', '10 10 10 5 4 4'],
    ['0i rising 5/s for 3s, 0i rising 1/s', '0i 5i 10i 0i 1i 2i'],
    ['9 falling 120/m for 2s, gap for 2s, rising 1/s', '9 7 _ _ 5 6'],
    ['1, gap', '1 _ _ _ _ _'],
    ['0, 2 times (rising 2/s for 2s), 1', '0 0 2 4 6 1'],
    ['1 for 2s, gap, repeat', '1 1 _ 1 1 _'],
    ['0 to 3 over 3s, repeat', '0 1 2 0 1 2'],
    ['2 times (true, false for 2s)', 'true false false true false false'],
    ['"a, #b" for 5s, "c\\"" # a comment', '"a, #b" "a, #b" "a, #b" "a, #b" "a, #b" "c\\""'],
  ])('%s', (steps, values) => {
    expect(played(steps, 6)).toBe(values);
  });

  test('between varies within its bounds, and always in the same way', () => {
    const values = played('between 40 and 60', 200).split(' ').map(Number);
    expect(Math.min(...values)).toBeGreaterThanOrEqual(40);
    expect(Math.max(...values)).toBeLessThanOrEqual(60);
    expect(new Set(values).size).toBeGreaterThan(80);
    expect(played('between 40 and 60', 200)).toBe(values.join(' '));
  });
});

test('all series last as long as the longest field, and come in the order of time', () => {
  const text = `start 2026-03-02T10:00:00Z
every 1m
disk,host=a|b,path=\\C: # two hosts
  used: 1 to 3 over 2m
  free: gap, 5i
every 90s
queue length: 7`;
  expect(linesOf(text).map((line) => line.replace(/ 1772445(\d+)0{9}$/, ' $1'))).toEqual([
    'disk,host=a,path=\\C: used=1 600',
    'disk,host=b,path=\\C: used=1 600',
    'queue length=7 600',
    'disk,host=a,path=\\C: used=2,free=5i 660',
    'disk,host=b,path=\\C: used=2,free=5i 660',
    'queue length=7 690',
    'disk,host=a,path=\\C: used=3,free=5i 720',
    'disk,host=b,path=\\C: used=3,free=5i 720',
  ]);
});

test('can end at a given time', () => {
  expect(seriesToLines('m v: 1, 2', { endMs: 100_500 })).toEqual({
    ok: true,
    value: 'm v=1 80000000000\nm v=2 90000000000\n',
  });
});

test('keeps escaped names', () => {
  const text = `${seriesKey('mail queue', { name: 'a|b, c=d' })}\r\n\t${seriesField('in use')}: 1\r\n`;
  expect(linesOf(text)).toEqual(['mail\\ queue,name=a|b\\,\\ c\\=d in\\ use=1 1767225600000000000']);
});

test.each([
  ['', 'line 1, column 1: expected a series'],
  ['m\n  v: 60 for 5', 'line 2, column 13: expected a duration in whole seconds, such as 30s, 5m or 1h30m, not 5'],
  ['m v: 60 to 98 for 1m', 'line 1, column 15: expected "over"'],
  ['m v: 60 5m', 'line 1, column 9: expected "for" and a duration, or a comma, not 5m'],
  ['m v: 96,5 for 1m', 'Write decimals with a point'],
  ['m v: 1+1x10', "promtool's 1+1x10 is written 1 to 11 over 10m"],
  ['m v: 1,', 'line 1, column 8: expected a step'],
  ['m v: 1 for 5s', 'line 1, column 12: 5s is shorter than the 10s between two points'],
  ['m v: rising 1/s', 'line 1, column 6: this step needs a number to start from'],
  ['m v: 1, "up"', 'line 1, column 9: "up" is a string, but the field began with a number'],
  ['m v: 1i, 2.5', 'line 1, column 10: the i makes this field an integer'],
  ['m v: "up', 'A string needs a straight double quote at each end'],
  ['m v: 2 times (1, 2', 'line 1, column 19: expected a comma or )'],
  ['m v: 1000 times (1000 times (1))', 'line 1, column 6: a field can have at most 10000 steps'],
  ['m v: 1, repeat, 2', '"repeat" comes last'],
  ['m\n  v 60 for 1m', 'line 2, column 5: expected a field with a colon'],
  ['m,host\n  v: 1', 'line 1, column 3: expected a tag, such as host=db-01, not host'],
  ['m,a=1,a=2 v: 1', 'line 1, column 7: the series has the tag a already'],
  ['m v: 1\n  v: 2', 'line 2, column 3: the series has the field v already'],
  ['m\nn v: 1', 'line 1, column 1: this series has no field'],
  ['v: 1', 'line 1, column 1: the field v needs a series right above it'],
  ['every: 1m\nm v: 1', 'line 1, column 1: write "every" without a colon'],
  ['every 500ms\nm v: 1', 'line 1, column 7: expected a duration in whole seconds'],
  ['m v: 1\nevery 1m', 'line 2, column 1: put "every" above the series'],
  ['start noon\nm v: 1', 'line 1, column 7: expected a time'],
  ['every 1s\nm v: 1\nn v: 1 for 30d', 'line 3, column 1: this makes 5184000 points, but the limit is 1000000'],
])('refuses %j', (text, error) => {
  expect(seriesToLines(text)).toEqual({ ok: false, error: expect.stringContaining(error) });
});

test('names the place in the YAML file that holds the text', () => {
  const text = 'm\n  v: 1 for ever\n';
  const read = readSeries(text);
  const file = 'script: m\r\nseries: |\r\n  m\r\n    v: 1 for ever\r\n';
  expect(!read.ok && problemInFile(read.error, text, file)).toMatch(/^line 4, column 14: /);
  expect(!read.ok && problemInFile(read.error, text, JSON.stringify(text))).toMatch(
    /^in the series, line 2, column 12/,
  );
});

test('tells the notation from line protocol and tables', () => {
  for (const text of ['# a disk\n\nevery 1m', 'disk,host=a\n  used 60', 'disk,path=C: used: 60', 'used: 60'])
    expect([text, isSeries(text)]).toEqual([text, true]);
  for (const text of ['', 'disk,path=C: used=60 1', 'start value=1', 'log text="a: b"', 'a,b\n1,2', 'a;b', 'a\tb'])
    expect([text, isSeries(text)]).toEqual([text, false]);
});

test('any text is either refused, or gives lines that a member accepts', async () => {
  const words = ['1', '-2.5', '3i', '1e30', '"a"', 'true', 'gap', 'for 20s', 'to 9 over 1m', 'rising 5/s', ',', ', '];
  const steps = fc.array(fc.constantFrom(...words, '2 times (', ')', 'between 1 and 1e-9', ', repeat'), {
    maxLength: 5,
  });
  const key = fc.array(fc.constantFrom('m', ',a=b', ',c=', '|d', '\\', '\\ ', '=', 'é', '"'), { maxLength: 4 });
  const request = { database: 'db', retentionPolicy: 'rp', precision: 'n', nowNs: 0n } as const;
  await fc.assert(
    fc.property(key, steps, (parts, all) => {
      const lines = seriesToLines(`m${parts.join('')}\n  v: ${all.join(' ')}`);
      const parsed = lines.ok ? new LineProtocolParser().parse(new TextEncoder().encode(lines.value), request) : null;
      expect(parsed?.ok === false ? parsed.error : null).toBeNull();
    }),
    { numRuns: 5_000 },
  );
});

test.each([
  ['m v: 60 to 98 over 10m, 60', '1:6 this ramp stops one point short of 98'],
  ['m v: 3 times (9 to 0 over 1m, gap)', '1:15 this ramp stops one point short of 0'],
  ['m v: 0 to 9 over 1m, repeat', '1:6 this ramp'],
  ['m,host="a" v: 1', '1:8 the quotes'],
  ['m "v": 1', '1:3 the quotes'],
  ['m,host=a:\n  v: 1', '1:9 the colon'],
  ['m,host=web-{1..3} v: 1', '1:12 this range'],
  ['m,a=1,b=2 v: 1 for 5m\nm,b=2,a=1|2 v: gap for 5m, 2', '2:1 m,b=2,a=1 has the field v twice'],
  ['start 2026-03-02T12:00:00Z\nm v: 1\nstart 2026-03-07T12:00:00Z\nn v: 1', '3:1 the last "start"'],
])('warns of %j', (text, warning) => {
  const told = seriesWarnings(text).map(({ line, column, message }) => `${line}:${column} ${message}`);
  expect(told).toEqual([expect.stringContaining(warning)]);
});

test.each([
  'm v: 60 to 98 over 10m',
  'm v: 60 to 98 over 10m, 99, 60',
  'm v: 0 to 9 over 1m, to 0 over 1m, repeat',
  'm,path=\\C:\n  v: 1',
  'm v: 1\nm w: 2',
  'm v: 1 for 5m, gap\nevery 1m\nm v: gap for 5m, 2',
])('has no warning for %j', (text) => {
  expect(readSeries(text).value.warnings).toEqual([]);
});
