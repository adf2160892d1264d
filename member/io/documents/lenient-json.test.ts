import { expect, test } from 'vitest';
import type { WireValue } from '../../base/values/wire-value.ts';
import { parseLenientJson } from './lenient-json.ts';

test.each<[string, WireValue]>([
  ['{"a":[1,2.5,"x\\u00e9",true,null]} trailing words', { a: [1, 2.5, 'xé', true, null] }],
  [' 9223372036854775807', 9223372036854775807n],
  ['-9007199254740993', -9007199254740993n],
  ['1e3', 1000],
  ['{}', {}],
  ['[]x', []],
  ['"a\\"b"', 'a"b'],
])('reads %j', (text, value) => {
  expect(parseLenientJson(text)).toEqual({ ok: true, value });
});

test('a property named __proto__ is an ordinary property', () => {
  const read = parseLenientJson('{"__proto__":{"x":1}}');
  expect(read.ok && Object.entries(read.value ?? {})).toEqual([['__proto__', { x: 1 }]]);
});

test.each([
  ['', 'unexpected end of JSON input'],
  ['{bad', "invalid character 'b' looking for beginning of object key string"],
  ['x', "invalid character 'x' looking for beginning of value"],
  ['{"a" 1}', "invalid character '1' after object key"],
  ['[1 2]', "invalid character '2' after array element"],
  ['"a', 'unexpected end of JSON input'],
  ['"\\q"', `invalid character '"' in string literal`],
  ['['.repeat(500), 'nested deeper than 200 levels'],
])('refuses %j', (text, error) => {
  expect(parseLenientJson(text)).toEqual({ ok: false, error });
});

test('refuses more values than any definition has, and reads an endless integer quickly', () => {
  expect(parseLenientJson(`[${'0,'.repeat(300_000)}0]`)).toEqual({ ok: false, error: 'more than 200000 values' });
  expect(parseLenientJson('9'.repeat(5_000_000))).toEqual({ ok: true, value: Infinity });
});
