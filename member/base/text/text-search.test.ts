import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { fitsPieces, hasInOrder } from './text-search.ts';

const textOf = (maxLength) => fc.string({ unit: fc.constantFrom('a', 'b'), maxLength });

test('pieces fit where a regular expression with wildcards between them matches', async () => {
  const pieceLists = fc.array(textOf(2), { minLength: 1, maxLength: 4 });

  await fc.assert(
    fc.property(textOf(6), pieceLists, fc.nat(1), (text, pieces, gap) => {
      const pattern = new RegExp(`^${pieces.join(`.{${gap},}`)}$`);
      expect(fitsPieces(text, pieces, gap)).toBe(pattern.test(text));
    }),
    { numRuns: 2_000 },
  );
});

test.each([
  ['range .Tags', true],
  ['.Tags range', false],
  ['.Tags', false],
])('%s has two words in order: %s', (text, expected) => {
  expect(hasInOrder(text, /range/, /\.Tags/)).toBe(expected);
});
