import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeMixed } from '../../base/files/text-decoding.ts';
import { RecentTexts } from './recent-texts.ts';

/**
 * Uses only a few distinct bytes, so that strings repeat and collide in the cache. Includes invalid UTF-8, such as
 * incomplete sequences and stray bytes above 0x7f.
 */
const bytes = fc.array(fc.constantFrom(0x61, 0x62, 0x20, 0xc3, 0xa9, 0xe9, 0xff, 0x80), { maxLength: 70 });

test('a text always matches its bytes, whatever was read before', async () => {
  await fc.assert(
    fc.property(fc.array(fc.tuple(bytes, bytes), { maxLength: 40 }), (reads) => {
      const texts = new RecentTexts();
      for (const [before, own] of [...reads, ...reads]) {
        const buffer = Uint8Array.from([...before, ...own]);
        expect(texts.read(buffer, before.length, buffer.length)).toBe(decodeMixed(Uint8Array.from(own)));
      }
    }),
  );
});

test('bytes that are not UTF-8 are read as Windows-1252', () => {
  expect(new RecentTexts().read(Uint8Array.of(0xe9, 0x80, 0xc3, 0xa9), 0, 4)).toBe('é€é');
});

test('a byte order mark at the beginning is part of the text', () => {
  const texts = new RecentTexts();
  expect(texts.read(Uint8Array.of(0xef, 0xbb, 0xbf, 0x61), 0, 4)).toBe('\ufeffa');
});

test('a text is not confused with a cached text whose character codes equal its bytes', () => {
  const texts = new RecentTexts();
  // These two strings map to the same cache slot.
  for (const text of ['aÃ©1035', 'aé1035']) {
    const buffer = new TextEncoder().encode(text);
    expect(texts.read(buffer, 0, buffer.length)).toBe(text);
  }
});
