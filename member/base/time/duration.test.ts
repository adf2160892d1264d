import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ageText, formatGoDuration, parseGoDuration, parseLongDuration } from './duration.ts';

test.each([
  ['10s', 10_000_000_000n, '10s'],
  ['1m', 60_000_000_000n, '1m0s'],
  ['1h30m', 5_400_000_000_000n, '1h30m0s'],
  ['1.5s', 1_500_000_000n, '1.5s'],
  ['200ms', 200_000_000n, '200ms'],
  ['1.5us', 1_500n, '1.5µs'],
  ['-2m3.25s', -123_250_000_000n, '-2m3.25s'],
  ['0', 0n, '0s'],
])('%s is %d ns and is printed as %s', (text, ns, printed) => {
  expect([parseGoDuration(text), formatGoDuration(ns)]).toEqual([ns, printed]);
});

test.each(['', '10', 's', '1d', '1 s', '.s', '9999999999h'])('%j is not a duration', (text) => {
  expect(parseGoDuration(text)).toBeUndefined();
});

test('a long duration may have days and weeks', () => {
  const hours = ['1w2d', '1.5d', '1d12h'].map((text) => Number(parseLongDuration(text)) / 3.6e12);
  expect(hours).toEqual([216, 36, 36]);
});

test('every 64-bit duration can be printed and read back', async () => {
  await fc.assert(
    fc.property(fc.bigInt({ min: -(2n ** 63n) + 1n, max: 2n ** 63n - 1n }), (ns) => {
      expect(parseGoDuration(formatGoDuration(ns))).toBe(ns);
    }),
  );
});

test('an age loses its seconds after five minutes, and has days from the third day on', () => {
  const texts = [299, 301, 47 * 3_600 + 60, 48 * 3_600, 73 * 3_600].map((seconds) => ageText(1_000 * seconds));
  expect(texts).toEqual(['4 min 59 s', '5 min', '47 h 1 min', '2 d', '3 d 1 h']);
});
