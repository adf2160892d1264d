import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CodecError, decode, encode } from './codec.ts';

const leaf = fc.oneof(
  fc.string(),
  fc.boolean(),
  fc.double(),
  fc.bigInt(),
  fc.constantFrom(null, undefined, -0, Number.NaN),
  fc.date(),
  fc.uint8Array(),
);
const anything = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 4 },
    leaf,
    fc.array(tie('value')),
    fc.dictionary(fc.oneof(fc.string(), fc.constantFrom('$', 'v', '__proto__', 'constructor')), tie('value'), {
      noNullPrototype: true,
    }),
    fc.array(fc.tuple(tie('value'), tie('value'))).map((entries) => new Map(entries)),
    fc.array(tie('value')).map((items) => new Set(items)),
  ),
})).value;

describe('codec', () => {
  test('decodes what it encoded, like structured clone', async () => {
    await fc.assert(
      fc.property(anything, (value) => {
        // Vitest's own equality check does not compare sets inside sets.
        expect(isDeepStrictEqual(decode(encode(value)), structuredClone(value))).toBe(true);
      }),
    );
  });

  test('an invalid date stays invalid', () => {
    expect(decode(encode(new Date(Number.NaN)))).toEqual(new Date(Number.NaN));
  });

  test('errors keep name, message and stack', () => {
    const error = new RangeError('too far');
    const back = decode(encode({ error })) as { error: Error };
    expect([back.error instanceof Error, back.error.name, back.error.message, back.error.stack]).toEqual([
      true,
      'RangeError',
      'too far',
      error.stack,
    ]);
  });

  test('functions, symbols and cycles throw', () => {
    const cycle: Record<string, unknown> = {};
    cycle['self'] = cycle;
    for (const value of [() => 1, Symbol('x'), { deep: [() => 1] }, cycle])
      expect(() => encode(value)).toThrow(CodecError);
  });

  test('a key named __proto__ stays an ordinary key and changes no prototype', () => {
    const back = decode('{"__proto__":{"polluted":true}}') as object;
    expect(Object.getPrototypeOf(back)).toBe(Object.prototype);
    expect(Object.keys(back)).toEqual(['__proto__']);
  });

  test('rejects text that encode did not write', () => {
    for (const text of ['', '{', '{"$":"what"}', '{"$":"bytes","v":"zz"}', '{"$":"map","v":[1]}'])
      expect(() => decode(text)).toThrow(CodecError);
  });
});
