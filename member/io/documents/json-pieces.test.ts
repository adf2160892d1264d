import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { LazyList } from '../../base/values/lazy-list.ts';
import { compactJson, prettyJson, type GoJson } from './go-json.ts';
import { jsonPieces } from './json-pieces.ts';

test('the pieces add up to the text that is written in one go', async () => {
  const member = fc.oneof(fc.jsonValue(), fc.array(fc.jsonValue()), fc.constant(undefined));
  await fc.assert(
    fc.property(fc.oneof(fc.jsonValue(), fc.dictionary(fc.string(), member)), (given) => {
      const value = given as GoJson;
      expect([...jsonPieces(value, 'pretty')].join('')).toBe(prettyJson(value));
      expect([...jsonPieces(value, 'compact')].join('')).toBe(`${compactJson(value)}\n`);
      expect([...jsonPieces(value, 'plain')].join('')).toBe(`${JSON.stringify(value)}\n`);
    }),
  );
});

test('an item of a lazy list is made when its piece is asked for', () => {
  const made: number[] = [];
  const pieces = jsonPieces({ items: LazyList.of([1, 2], (one) => made.push(one)) }, 'compact');
  expect([pieces.next().value, pieces.next().value, made]).toEqual(['{"items":', '[1', [1]]);
});
