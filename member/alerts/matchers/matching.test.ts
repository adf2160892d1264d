import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { compileMatch, MatchIndex } from './matching.ts';
import { listsTag, packMatch, unpackMatch } from './packed-match.ts';
import { readTagTerms, tagTermsOf } from './tag-terms.ts';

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

it.each([
  ['host=a host=b', ['a', 'b']],
  ['host=a host=a', ['a']],
  ['host!=a', ['b', 'db-1', 'db-2']],
  ['host!=a host!=db-*', ['b']],
  ['host=db-* host!=db-1', ['db-2']],
  ['host=a host=b dc=ams2', []],
])('%s matches the hosts %j', (typed, hosts) => {
  const match = { ...any, ...readTagTerms(typed.split(' ')).value };
  const alerts = [alert, ...['', 'a', 'b', 'db-1', 'db-2'].map((host) => ({ ...alert, tags: { host } }))];
  const matched = (one) => alerts.filter(compileMatch(one)).map(({ tags }) => tags.host);
  expect(matched(unpackMatch(packMatch(match)))).toEqual(hosts);
  expect(new Set(tagTermsOf(match).map((term) => term.join('')))).toEqual(new Set(typed.split(' ')));
});

it('packs lists so that a version that knows only plain tags silences nothing', () => {
  const packed = packMatch({ ...any, topic: 'disks', 'tags-not-in': { dc: ['ams2'] } });
  expect(Object.keys(packed)).toEqual(Object.keys(any));
  expect([compileMatch(packed)(alert), compileMatch(unpackMatch(packed))(alert)]).toEqual([false, true]);
});

it.each([{ 'dc!': 'ams2' }, { [listsTag]: '{' }, { [listsTag]: '{}' }])('keeps the stored tags %j literal', (tags) => {
  expect(compileMatch(unpackMatch({ ...any, tags }))(alert)).toBe(false);
});

it('finds the same silences with the index as without', async () => {
  const fields = (...words: string[]) => {
    const word = fc.constantFrom(...words);
    return fc.record({ topic: word, id: word, task: word, tags: fc.dictionary(fc.constantFrom('x', 'y'), word) });
  };
  const lists = fc.dictionary(fc.constantFrom('x', 'y'), fc.array(fc.constantFrom('a', 'ab', 'a*'), { maxLength: 3 }));
  const silence = fc
    .tuple(fields('', '', 'a', 'ab', 'a*', '*'), lists, lists)
    .map(([plain, among, except]) => ({ ...plain, 'tags-in': among, 'tags-not-in': except }));
  await fc.assert(
    fc.property(fc.array(silence), fields('', 'a', 'ab'), (matches, one) => {
      const index = new MatchIndex();
      for (const match of matches) index.add(match, match);
      expect(new Set(index.find(one))).toEqual(new Set(matches.filter((match) => compileMatch(match)(one))));
    }),
  );
});
