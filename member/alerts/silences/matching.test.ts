import fc from 'fast-check';
import { expect, it } from 'vitest';
import { compileMatch, MatchIndex } from './matching.ts';

const any = { topic: '', id: '', task: '', tags: {} };
const alert = { topic: 'disks', id: 'disk:db-04:/data', task: 'disk', tags: { dc: 'fra1' } };

it.each([
  [{ id: 'disk:db-*' }, true],
  [{ id: '*:db-*a' }, true],
  [{ id: 'disk:db-0?:/data' }, false],
  [{ id: 'disk:db-04:/data*/data' }, false],
  [{ topic: 'disks', tags: { dc: 'fra1' } }, true],
  [{ topic: 'disks', tags: { dc: 'ams2' } }, false],
  [{ tags: { constructor: '*' } }, false],
])('%j matches: %s', (match, isMatched) => {
  expect(compileMatch({ ...any, ...match })(alert)).toBe(isMatched);
});

it('finds the same silences with the index as without', () => {
  const fields = (...words: string[]) => {
    const word = fc.constantFrom(...words);
    return fc.record({ topic: word, id: word, task: word, tags: fc.dictionary(fc.constantFrom('x', 'y'), word) });
  };
  fc.assert(
    fc.property(fc.array(fields('', '', 'a', 'ab', 'a*', '*')), fields('', 'a', 'ab'), (matches, one) => {
      const index = new MatchIndex();
      for (const match of matches) index.add(match, match);
      expect(new Set(index.find(one))).toEqual(new Set(matches.filter((match) => compileMatch(match)(one))));
    }),
  );
});
