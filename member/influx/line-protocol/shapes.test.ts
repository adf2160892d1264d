import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hasValue, runsOf } from '../block.ts';
import { LineProtocolParser } from './parse.ts';

const request = { database: 'd', retentionPolicy: 'r', precision: 's', nowNs: 0n };
const parse = (text, parser = new LineProtocolParser()) => parser.parse(new TextEncoder().encode(text), request);

function fieldsIn(body) {
  return [...runsOf(body)].flatMap(([block, start, end]) =>
    Array.from({ length: end - start }, (_, offset) => {
      const row = start + offset;
      const own = block.fields.filter(({ column }) => hasValue(column, row));
      return Object.fromEntries(own.map(({ name, column }) => [name, column.values[row]]));
    }),
  );
}

const digits = (most) => fc.stringMatching(new RegExp(`^[0-9]{1,${most}}$`));

test('a float with an exponent is read exactly, or refused if it is too large', async () => {
  const parts = [
    fc.constantFrom('', '-'),
    digits(20),
    fc.oneof(
      fc.constantFrom('', '.'),
      digits(20).map((text) => `.${text}`),
    ),
    fc.constantFrom('e', 'E', 'e+', 'e-', 'E-'),
    fc.oneof(digits(1), digits(3)),
  ];
  const property = fc.property(fc.tuple(...parts), (texts) => {
    const text = texts.join('');
    const parsed = parse(`m v=${text},w=1 1`);
    const expected = Number.isFinite(Number(text)) ? [{ v: Number(text), w: 1 }] : ['invalid float'];
    expect(parsed.ok ? fieldsIn(parsed.value) : [.../invalid float/.exec(parsed.error)]).toEqual(expected);
  });
  await fc.assert(property, { numRuns: 3_000 });
});

test.for(['1e', '1e+', '1e5i', '1e5.0', '1e-+5', '1e5e5'])('%s is no number', (text) => {
  expect(parse(`m v=${text} 1`).ok).toBe(false);
});

test('tags in any order are one series, and a repeated tag is refused wherever it stands', () => {
  const { blocks } = parse('m,c=3,a=1,b=2 v=1 1\nm,b=2,c=3,a=1 v=2 2').value;
  expect(blocks[0].tagTable.size).toBe(1);
  expect(blocks[0].tagTable.at(0)).toMatchObject({ keys: ['a', 'b', 'c'], values: ['1', '2', '3'] });
  expect(parse('m,a=1,c=3,b=2,a=4 v=1 1').error).toContain('duplicate tags');
});

test('points with few fields in common keep their values, and take room only for those', () => {
  const written = { 0: (n) => `${n}.5`, 1: (n) => `${n}i`, 2: (n) => `"${n}"` };
  const read = { 0: (n) => n + 0.5, 1: (n) => n, 2: String };
  const places = (row) => [row % 7, 7 + ((row * 31) % 500), 507 + ((row * 17) % 500)];
  const rows = Array.from({ length: 3_000 }, (_, row) => row);
  const text = rows
    .map(
      (row) =>
        `m ${places(row)
          .map((place) => `f${place}=${written[place % 3](row)}`)
          .join(',')} ${row}`,
    )
    .join('\n');

  const parser = new LineProtocolParser();
  for (const { value } of [parse(text, parser), parse(text, parser)]) {
    const expected = rows.map((row) =>
      Object.fromEntries(places(row).map((place) => [`f${place}`, read[place % 3](row)])),
    );
    expect(fieldsIn(value)).toEqual(expected);
    const cells = value.blocks.reduce((sum, { length, fields }) => sum + length * fields.length, 0);
    expect(cells).toBeLessThan(10 * 3 * rows.length);
  }
});

test('rows that are alike share a block again after sparse ones', () => {
  const sparse = Array.from({ length: 100 }, (_, row) => `m f${row}=1 ${row}`);
  const alike = Array.from({ length: 1_000 }, (_, row) => `m a=1,b=2 ${row}`);
  expect(parse([...sparse, ...alike].join('\n')).value.blocks.at(-1).length).toBeGreaterThan(990);
});
