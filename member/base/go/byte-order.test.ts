import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { byteOrder } from './byte-order.ts';

// Characters beyond U+FFFF must sort last, although JavaScript stores them as surrogates, which are less than `\ue000`.
const letters = fc.constantFrom(
  '',
  'a',
  'é',
  '\u07ff',
  '\ud7ff',
  '\ue000',
  '\uf8ff',
  '\ufeff',
  '\uffff',
  '😀',
  '\u{10ffff}',
);
const texts = fc.array(letters, { maxLength: 4 }).map((parts) => parts.join(''));

test('sorts texts by their UTF-8 bytes', async () => {
  await fc.assert(
    fc.property(texts, texts, (a, b) => {
      expect(Math.sign(byteOrder(a, b))).toBe(Math.sign(Buffer.compare(Buffer.from(a), Buffer.from(b))));
    }),
  );
});
