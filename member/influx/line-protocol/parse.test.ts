import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { present } from '../../base/errors/assert.ts';
import { savedForms } from '../../io/testing/saved-forms.ts';
import { hasValue, timeNs } from '../block.ts';
import type { WriteBody } from '../block.ts';
import { isBlank } from './bytes.ts';
import { LineProtocolParser } from './parse.ts';
import type { ParseRequest } from './parse.ts';
import { lineEnd, scanLine } from './scan-line.ts';
import { defaultTime } from './scan-time.ts';
import type { Precision } from './scan-time.ts';

interface PlainPoint {
  readonly name: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly fields: Readonly<Record<string, unknown>>;
  readonly timeNs: bigint;
}

const request = (precision: Precision = 'n'): ParseRequest => ({
  database: 'db',
  retentionPolicy: 'rp',
  precision,
  nowNs: 1_500_000_000_123_456_789n,
});
const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);

function parsed(body: string, precision: Precision = 'n', parser = new LineProtocolParser()): PlainPoint[] | string {
  const result = parser.parse(bytes(body), request(precision));
  return result.ok ? pointsOf(result.value) : result.error;
}

function countUnread(body: string): number | string {
  const result = new LineProtocolParser().parse(bytes(body), { ...request(), isRead: () => false });
  return result.ok ? result.value.rowCount : result.error;
}

/** Returns the points in the same order as in the body. */
function pointsOf(body: WriteBody): PlainPoint[] {
  const reached = body.blocks.map(() => 0);
  const points: PlainPoint[] = [];
  for (let i = 0; i < body.runs.length; i += 2) {
    const index = present(body.runs[i], 'run');
    const block = present(body.blocks[index], 'block');
    for (let k = 0; k < present(body.runs[i + 1], 'length'); k++) {
      const row = present(reached[index], 'row');
      reached[index] = row + 1;
      const fields: Record<string, unknown> = {};
      for (const { name, column } of block.fields) {
        if (hasValue(column, row)) fields[name] = { type: column.type, value: column.values[row] };
      }
      const time = timeNs(present(block.seconds[row], 'seconds'), present(block.nanos[row], 'nanos'));
      points.push({
        name: block.name,
        tags: block.tagTable.at(present(block.tagIds[row], 'tags')).toRecord(),
        fields,
        timeNs: time,
      });
    }
  }
  return points;
}

/** The reference implementation. It parses each line with the slow, full-featured scanner and returns plain objects. */
function reference(body: string, precision: Precision): PlainPoint[] | string {
  const buffer = bytes(body);
  const points: PlainPoint[] = [];
  const errors: string[] = [];
  for (let position = 0; position < buffer.length;) {
    let end = lineEnd(buffer, position);
    let start = position;
    position = end + 1;
    if (buffer[end - 1] === 0x0d) end--;
    while (start < end && isBlank(buffer[start])) start++;
    if (start >= end || buffer[start] === 0x23) continue;
    const line = buffer.subarray(start, end);
    const scanned = scanLine(line, precision);
    if (!scanned.ok) {
      errors.push(`unable to parse '${new TextDecoder().decode(line)}': ${scanned.error}`);
      continue;
    }
    const { measurement, tagKeys, tagValues, fields, time } = scanned.value;
    const { seconds, nanos } = time ?? defaultTime(request().nowNs, precision);
    points.push({
      name: measurement,
      tags: Object.fromEntries(tagKeys.map((key, index) => [key, present(tagValues[index], 'value')])),
      fields: Object.fromEntries(fields.map(({ name, type, value }) => [name, { type, value }])),
      timeNs: timeNs(seconds, nanos),
    });
  }
  return errors.length > 0 ? errors.join('\n') : points;
}

describe('points', () => {
  test('reads every type of value, with tags in any order', () => {
    expect(parsed('m,b=2,a=1 f=1.5,i=-3i,s="x y",t=true,n=2e3 1500000000000000001')).toEqual([
      {
        name: 'm',
        tags: { a: '1', b: '2' },
        fields: {
          f: { type: 'float', value: 1.5 },
          i: { type: 'int', value: -3 },
          s: { type: 'string', value: 'x y' },
          t: { type: 'bool', value: true },
          n: { type: 'float', value: 2000 },
        },
        timeNs: 1_500_000_000_000_000_001n,
      },
    ]);
  });

  test('escapes in names, tags and strings', () => {
    expect(parsed('a\\ b\\,c,t\\ 1=v\\=2\\, f\\ x="say \\"hi\\" \\\\" 5')).toEqual([
      {
        name: 'a b,c',
        tags: { 't 1': 'v=2,' },
        fields: { 'f x': { type: 'string', value: 'say "hi" \\' } },
        timeNs: 5n,
      },
    ]);
  });

  test('integers are exact up to 64 bits', () => {
    const values = ['9007199254740991', '9007199254740992', '-9223372036854775808', '9223372036854775807', '5'];
    const points = parsed(values.map((value) => `m v=${value}i 1`).join('\n'));
    expect(
      typeof points === 'string' ? points : points.map((point) => BigInt(Object(point.fields['v']).value)),
    ).toEqual(values.map(BigInt));
  });

  test('if a field appears twice in a line, the last value wins, even with another type', () => {
    expect(parsed('m v=1,v=2 1\nm v=3,v="x" 2')).toEqual([
      { name: 'm', tags: {}, fields: { v: { type: 'float', value: 2 } }, timeNs: 1n },
      { name: 'm', tags: {}, fields: { v: { type: 'string', value: 'x' } }, timeNs: 2n },
    ]);
  });

  test("a block lists its fields in the measurement's order, whatever their order in the body", () => {
    const parser = new LineProtocolParser();
    const names = ['m a=1,b=2,c=3', 'm c=3,a=1', 'm b=2\nm a=1'].map((body) => {
      const result = parser.parse(bytes(body), request());
      return result.ok && result.value.blocks.flatMap(({ fields }) => fields.map(({ name }) => name)).join('');
    });
    expect(names).toEqual(['abc', 'ac', 'ab']);
  });

  test('a field that changes its type begins a new block, and the rows keep their order', () => {
    const result = new LineProtocolParser().parse(bytes('m v=1 1\nn v=1 2\nm v=2i 3\nm v=3i 4\nm v="s" 5'), request());
    expect(
      result.ok && { lengths: result.value.blocks.map(({ name, length }) => [name, length]), runs: result.value.runs },
    ).toEqual({
      lengths: [
        ['m', 1],
        ['n', 1],
        ['m', 2],
        ['m', 1],
      ],
      runs: [0, 1, 1, 1, 2, 2, 3, 1],
    });
  });

  test('missing times become the current time, in whole units of the precision', () => {
    const times = (precision: Precision): unknown => {
      const points = parsed('m v=1\nm v=2 7', precision);
      return typeof points === 'string' ? points : points.map((point) => point.timeNs);
    };
    expect([times('n'), times('u'), times('ms'), times('s'), times('m'), times('h')]).toEqual([
      [1_500_000_000_123_456_789n, 7n],
      [1_500_000_000_123_456_000n, 7_000n],
      [1_500_000_000_123_000_000n, 7_000_000n],
      [1_500_000_000_000_000_000n, 7_000_000_000n],
      [1_500_000_000_000_000_000n, 420_000_000_000n],
      [1_499_997_600_000_000_000n, 25_200_000_000_000n],
    ]);
  });

  test('skips blank lines, comments and leading spaces', () => {
    expect(parsed('\n# m v=\n  m v=1 1\n\n')).toEqual([
      { name: 'm', tags: {}, fields: { v: { type: 'float', value: 1 } }, timeNs: 1n },
    ]);
  });

  test('a long body gives several blocks', () => {
    const lines = Array.from({ length: 20_000 }, (_, index) => `m,t=${index % 7} v=${index} ${index}`);
    const result = new LineProtocolParser().parse(bytes(lines.join('\n')), request());
    expect(result.ok && [result.value.rowCount, result.value.blocks.map((block) => block.length)]).toEqual([
      20_000,
      [8192, 8192, 3616],
    ]);
  });

  test('bodies that are parsed together share blocks, but no line', () => {
    const parser = new LineProtocolParser();
    const { value } = parser.parseTogether(['m v=1 1\nn v=2 1', 'm v=3 2'].map(bytes), request());
    expect(pointsOf(value)).toEqual(parsed('m v=1 1\nn v=2 1\nm v=3 2'));
    expect(value.blocks).toHaveLength(2);
    expect(parser.parseTogether(['m s="a\n', 'b" 1'].map(bytes), request()).error).toContain('unbalanced quotes');
  });

  test('a measurement that nobody reads is only counted', () => {
    const parser = new LineProtocolParser();
    const body = bytes('n,a=1,ab=2 v=-1.5,s="x y",b=true,i=1700000000123456789i 1\nm v=1 1\nn v=2u');
    const { value } = parser.parse(body, { ...request(), isRead: (name) => name === 'm' });
    expect(pointsOf(value)).toEqual(parsed('m v=1 1'));
    expect([value.rowCount, value.skipped, parser.seriesCount]).toEqual([3, [{ name: 'n', length: 2 }], 1]);
  });
});

describe('the cache of series', () => {
  const report = (host: number, name = 'm'): string =>
    Array.from({ length: 100 }, (_, unit) => `${name},host=${host},unit=${unit} v=${unit} 1`).join('\n');
  const write = (parser: LineProtocolParser, body: string, hour = 0): WriteBody =>
    parser.parse(bytes(body), { ...request(), nowNs: BigInt(hour) * 3_600_000_000_000n }).value;

  test('gives up its memory in two steps when asked, and grows again after an hour', () => {
    const parser = new LineProtocolParser({ seriesBytesLimit: 1_600_000 });
    const fill = (hour = 0) => {
      for (let host = 0; host < 100; host++) write(parser, report(host), hour);
      return Math.round(parser.seriesCount / 500);
    };

    const steps = [fill(), parser.shrinkCache(), fill(), parser.shrinkCache(), fill(), parser.shrinkCache(), fill(1)];
    expect(steps).toEqual([11, true, 3, true, 1, false, 11]);
  });

  test('a fleet that is too large for it keeps the part that fits, and the rest needs little memory', () => {
    const parser = new LineProtocolParser({ seriesLimit: 999 });
    const [first, second] = [0, 1].map((hour) =>
      Array.from({ length: 60 }, (_, host) => write(parser, report(host), hour)),
    );
    const tables = second.map(({ blocks }) => blocks[0].tagTable);
    expect(tables.filter((table) => table === first[0].blocks[0].tagTable)).toHaveLength(10);
    expect(Math.max(...tables.map(({ size }) => size))).toBeLessThan(2_000);
    expect(parser.seriesCount).toBe(1_000);
    expect(pointsOf(first[20])).toEqual(parsed(report(20)));
  });

  test('series that have gone are forgotten, and other measurements keep their tables', () => {
    const parser = new LineProtocolParser();
    const steady = new Set();
    for (let hour = 0; hour < 20; hour++) {
      steady.add(write(parser, `${report(0, 'steady')}\n${report(hour)}`, hour).blocks[0].tagTable);
      expect(parser.seriesCount).toBeLessThanOrEqual(300);
    }
    expect(steady.size).toBe(1);
  });
});

describe("refuses invalid lines with the original's error messages", () => {
  const refusals: readonly (readonly [line: string, reason: string])[] = [
    ['cpu', 'missing fields'],
    ['cpu,a=b', 'missing fields'],
    ['cpu ', 'invalid field format'],
    ['cpu v', 'invalid field format'],
    ['cpu v=1,', 'invalid field format'],
    ['cpu v=', 'missing field value'],
    ['cpu v=,a=1', 'missing field value'],
    ['cpu =1', 'missing field key'],
    ['cpu v=1,=2', 'missing field key'],
    [',a=b v=1', 'missing measurement'],
    ['cpu,host v=1', 'missing tag value'],
    ['cpu,host= v=1', 'missing tag value'],
    ['cpu,=a v=1', 'missing tag key'],
    ['cpu, v=1', 'missing tag key'],
    ['cpu,a=b=c v=1', 'invalid tag format'],
    ['cpu,b=1,a=2,b=3 v=1', 'duplicate tags'],
    ['cpu v=-1u', 'invalid number'],
    ['cpu v=1.5u', 'invalid number'],
    ['cpu v=1u2', 'invalid number'],
    ['cpu v=18446744073709551616u', 'unable to parse unsigned 18446744073709551616: value out of range'],
    ['cpu v=1i0', 'invalid number'],
    ['cpu v=.', 'invalid number'],
    ['cpu v=NaN', 'invalid number'],
    ['cpu v=1e400', 'invalid float'],
    [
      'cpu v=9223372036854775808i',
      'unable to parse integer 9223372036854775808: strconv.ParseInt: parsing "9223372036854775808": value out of range',
    ],
    ['cpu v=tru', 'invalid boolean'],
    ['cpu v="a', 'unbalanced quotes'],
    ['cpu v=1 12x', 'bad timestamp'],
    ['cpu v=1 5\r6', 'bad timestamp'],
    ['cpu v=1 12 13', 'point is invalid'],
    ['cpu v=1 9223372036854775807', 'time outside range -9223372036854775806 - 9223372036854775806'],
    ['cpu v=1 99999999999999999999', 'strconv.ParseInt: parsing "99999999999999999999": value out of range'],
  ];

  test.each(refusals)('%j', (line, reason) => {
    expect(parsed(line)).toBe(`unable to parse '${line}': ${reason}`);
    expect(countUnread(line)).toBe(parsed(line));
  });

  test('names all bad lines, and keeps nothing from the body', () => {
    expect(parsed('cpu v=1 1\ncpu v=x 2\ncpu v=2 3\ncpu 4')).toBe(
      "unable to parse 'cpu v=x 2': invalid boolean\nunable to parse 'cpu 4': invalid field format",
    );
  });
});

describe('the fast reader gives the same results as the complete one', () => {
  const word = fc.constantFrom(
    'cpu',
    'm',
    'host',
    'a',
    'b',
    'v',
    'wörld',
    'x\\ y',
    'x\\,y',
    'q\\=r',
    '"q"',
    'z\\\\',
    '',
  );
  const value = fc.oneof(
    fc.double({ noNaN: true, noDefaultInfinity: true }).map(String),
    fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).map((int) => `${int}i`),
    fc.integer().map((int) => `${int}i`),
    fc.constantFrom(
      't',
      'FALSE',
      '1.',
      '.5',
      '-0',
      '-0i',
      '1e5',
      '"a b"',
      '"a,b=c"',
      '"\\"q\\""',
      '"a\nb"',
      '""',
      '"x"y',
      '1u',
      'NaN',
      '-',
      '1234567890123456.5',
    ),
  );
  const pair = fc.tuple(word, fc.constantFrom('=', '=', '=', ''), value).map((parts) => parts.join(''));
  const tag = fc.tuple(word, fc.constantFrom('=', '=', '=', ''), word).map((parts) => parts.join(''));
  const time = fc.oneof(
    fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).map(String),
    fc.constantFrom('', '5', '1500000000', '1500000000000000000', '9223372036854775807', 'x', '12 13', '-5'),
  );
  const line = fc
    .tuple(
      fc.constantFrom('', '', ' ', '#'),
      word,
      fc.array(tag, { maxLength: 3 }),
      fc.constantFrom(' ', ' ', '  ', '\t'),
      fc.array(pair, { maxLength: 4 }),
      fc.constantFrom(' ', '  ', ''),
      time,
    )
    .map(
      ([lead, name, tags, gap, fields, gap2, at]) =>
        `${lead}${[name, ...tags].join(',')}${gap}${fields.join(',')}${gap2}${at}`,
    );
  const good = fc
    .tuple(
      fc.constantFrom('cpu', 'mem'),
      fc.constantFrom('', ',a=1', ',b=2,a=1', ',a=1\\ 2'),
      fc.constantFrom('v=1', 'v=1i', 'v=2.5,w="x"', 'w="y",v=3', 'v=t,u=-7i', 'u=9223372036854775807i'),
      fc.integer({ min: 0, max: 2_000_000_000 }),
    )
    .map(([name, tags, fields, at]) => `${name}${tags} ${fields} ${at}`);
  const precisions = fc.constantFrom<Precision>('n', 'u', 'ms', 's', 'm', 'h');

  test('for lines with every special case', async () => {
    await fc.assert(
      fc.property(fc.array(line, { maxLength: 5 }), precisions, (lines, precision) => {
        const body = lines.join('\n');
        expect(parsed(body, precision)).toEqual(reference(body, precision));
      }),
      { numRuns: 500 },
    );
  });

  test.for([
    'm,a=1,ab=2,b=3 v=15.093066022591781,s="x y",b=t,i=-922337203685477580i,u=7u 1700000000\n',
    `${String.raw`m\ \,\=,b\=\,=\ x\=,a\ =y\,,a=z v=1 1`}\n`,
    `${String.raw`m a\ b\,=1,\=c\ ="C:\\x \"y\" \z",d\\=2 1`}\n`,
  ])('for a line like %j with a few wrong bytes, whether or not it is read', async (usual) => {
    const edit = fc.tuple(fc.nat(usual.length), fc.nat(1), fc.constantFrom('', ...' ,="\\\n\r\t.-#09abeiu'.split('')));
    await fc.assert(
      fc.property(fc.array(fc.noBias(edit), { minLength: 1, maxLength: 3 }), (edits) => {
        const edited = edits.reduce((text, [at, cut, put]) => text.slice(0, at) + put + text.slice(at + cut), usual);
        const body = usual + usual + edited + usual;
        const expected = reference(body, 'n');
        expect(parsed(body)).toEqual(expected);
        expect(countUnread(body)).toBe(typeof expected === 'string' ? expected : expected.length);
      }),
      { numRuns: 2_000, seed: 1 },
    );
  });

  test('for long numbers, also those that lie halfway between two doubles', async () => {
    const withDot = (digits: bigint, decimals: number): string => {
      const text = String(digits).padStart(decimals + 1, '0');
      return `${text.slice(0, text.length - decimals)}.${text.slice(text.length - decimals)}`;
    };
    const digits = fc.integer({ min: 14, max: 24 }).chain((count) => fc.bigInt(0n, 10n ** BigInt(count)));
    const number = fc.oneof(
      fc.tuple(digits, fc.nat(25)).map(([all, decimals]) => withDot(all, decimals)),
      fc
        .tuple(fc.bigInt(2n ** 52n, 2n ** 53n), fc.nat(8), fc.bigInt(-1n, 1n))
        .map(([mantissa, shift, off]) => withDot((2n * mantissa + 1n) * 5n ** BigInt(shift) + off, shift)),
    );
    const integer = fc.oneof(fc.bigInt(0n, 2n ** 63n - 1n), fc.bigInt(2n ** 53n - 3n, 2n ** 53n + 3n));
    const pair = fc.noBias(fc.tuple(fc.constantFrom('', '-'), number, integer));
    const pairs = await fc.sample(pair, { numRuns: 5_000, seed: 1 });
    const body = pairs.map(([sign, float, int]) => `m f=${sign}${float},i=${sign}${int}i 1`).join('\n');
    expect(parsed(body)).toHaveLength(5_000);
    expect(parsed(body)).toEqual(reference(body, 'n'));
  });

  test('for bodies that are parsed together while the cache is full', async () => {
    const body = fc.array(good, { maxLength: 8 }).map((lines) => lines.join('\n'));
    await fc.assert(
      fc.property(body, fc.array(body, { maxLength: 4 }), (first, bodies) => {
        const parser = new LineProtocolParser({ seriesLimit: 1 });
        parsed(first, 'n', parser);
        const together = parser.parseTogether(bodies.map(bytes), request());
        expect(pointsOf(together.value)).toEqual(reference(bodies.join('\n'), 'n'));
      }),
      { numRuns: 200, seed: 1 },
    );
  });

  test('for valid bodies, read twice by the same parser', async () => {
    await fc.assert(
      fc.property(fc.array(good, { maxLength: 30 }), precisions, (lines, precision) => {
        const parser = new LineProtocolParser();
        const body = lines.join('\n');
        const expected = reference(body, precision);
        expect(parsed(body, precision, parser)).toEqual(expected);
        expect(parsed(body, precision, parser)).toEqual(expected);
      }),
      { numRuns: 200 },
    );
  });
});

describe('a hostile body uses no more memory than allowed, and the next body is read', () => {
  const lines = (count: number, line: (i: number) => string): string =>
    Array.from({ length: count }, (_, i) => line(i)).join('\n');
  const many = 100_000;

  test.each<[string, () => string, string]>([
    [
      'one line with 100,000 fields',
      () => `m ${lines(many, (i) => `f${i}=1`).replaceAll('\n', ',')}`,
      'more than 10000 fields',
    ],
    [
      'one line with 100,000 tags',
      () => `m,${lines(many, (i) => `t${i}=a`).replaceAll('\n', ',')} v=1`,
      'max key length',
    ],
    ['a new field in each line', () => lines(many, (i) => `m f${i}=1`), "measurement 'm' has more than 10000 fields"],
    ['a new measurement in each line', () => lines(2 * many, (i) => `m${i} v=1`), 'send them in several requests'],
    [
      'another type in each line',
      () => lines(4 * many, (i) => `m v=${i % 2 === 0 ? 1 : 't'}`),
      'send them in several requests',
    ],
    ['an integer with 100,000 digits', () => `m v=${'9'.repeat(many)}i`, 'unable to parse integer 999'],
  ])('%s', (_name, body, reason) => {
    const parser = new LineProtocolParser();
    const before = process.memoryUsage().arrayBuffers;
    expect(parsed(body(), 'n', parser)).toContain(reason);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(400_000_000);
    expect(parsed('m,a=b v=1,w=2 1', 'n', parser)).toEqual(reference('m,a=b v=1,w=2 1', 'n'));
  });

  test('the errors for a body are limited in length', () => {
    const answer = parsed(lines(many, () => 'bad'));
    expect(answer.length).toBeLessThan(300_000);
    expect(answer).toMatch(/^unable to parse 'bad': missing fields\n/);
    expect(answer).toMatch(/the remaining \d+ bytes were skipped because there were too many errors$/);
  });

  test('measurements with many fields keep all values', () => {
    const body = lines(300, (i) => `m ${lines(400, (k) => `f${(i * k) % 700}=${i}`).replaceAll('\n', ',')} ${i}`);
    const parser = new LineProtocolParser();
    for (let i = 0; i < 2; i++) expect(parsed(body, 'n', parser)).toEqual(reference(body, 'n'));
  });
});

describe('bodies as people save them', () => {
  const body = 'cpu,site=Büro größe=1 1\n# März\n\nZählung,a\\ b=Büro s="Büro",ok=true\ncpu,site=Büro größe=2i\n';

  test.each(savedForms(body))('%s gives the same points, also once the series are known', (_, saved) => {
    const parser = new LineProtocolParser();
    const results = [1, 2].map(() => parser.parse(saved, request()));
    expect(parsed(body)).toHaveLength(3);
    expect(results.map((result) => (result.ok ? pointsOf(result.value) : result.error))).toEqual([
      parsed(body),
      parsed(body),
    ]);
  });

  test('a body joined from files with byte order marks loses no point', () => {
    expect(parsed('\uFEFFcpu v=1 1\n\uFEFFcpu v=2 2\n')).toEqual(parsed('cpu v=1 1\ncpu v=2 2\n'));
  });
});

test('reads an unsigned integer as an integer, or as a float if it is too large for one', () => {
  const { blocks } = new LineProtocolParser().parse(
    bytes('m a=7u\nm a=8u,b=9223372036854775807u,c=18446744073709551615u'),
    request(),
  ).value;
  const same = new LineProtocolParser().parse(
    bytes('m a=7i\nm a=8i,b=9223372036854775807i,c=18446744073709551615'),
    request(),
  );
  expect(blocks).toEqual(same.value.blocks);
});

test('the precision auto finds the unit of each timestamp', () => {
  const lines = ['', '000', '000000', '000000000', '000000000'].map((zeros) => `m v=1 1700000000${zeros}`);
  expect(new Set(parsed(lines.join('\n'), 'auto').map((point) => point.timeNs))).toEqual(
    new Set([1_700_000_000_000_000_000n]),
  );
});
