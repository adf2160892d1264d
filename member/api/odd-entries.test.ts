import { expect, test } from 'vitest';
import { compileGlob } from '../base/go/glob.ts';
import { findNamelessTemplates } from './odd-entries.ts';

function serverWith(ids) {
  const patterns = [];
  const count = async (pattern) => {
    patterns.push(pattern);
    return ids.filter(compileGlob(pattern).value).length;
  };
  return { patterns, count };
}

test('finds IDs that begin alike, and those with unusual characters', async () => {
  const ids = ['-x', 'Z_9.z', 'cpu', 'cpu-2', 'größe'];

  expect(await findNamelessTemplates(ids.length, serverWith(ids).count)).toEqual(ids);
});

test('asks nothing if every template has its ID', async () => {
  const { patterns, count } = serverWith([]);

  expect([await findNamelessTemplates(0, count), patterns]).toEqual([[], []]);
});

test('gives up on a server that fails, or whose answers lead nowhere', async () => {
  const { patterns, count } = serverWith([]);

  expect(await findNamelessTemplates(2, async () => null)).toEqual(['?', '?']);
  expect(await findNamelessTemplates(1, count)).toEqual(['?']);
  expect(patterns).toHaveLength(1_000);
});
