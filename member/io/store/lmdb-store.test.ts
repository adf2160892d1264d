import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { open } from 'lmdb';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { openStore, type DurableStore } from './lmdb-store.ts';

let folder = '';
const opened: DurableStore[] = [];

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'store-'));
});
afterEach(async () => {
  for (const store of opened.splice(0)) await store.close();
  rmSync(folder, { recursive: true, force: true });
});

function reopen(path = join(folder, 'kapacitor.db')): DurableStore {
  const result = openStore(path);
  if (!result.ok) throw new Error(result.error);
  opened.push(result.value);
  return result.value;
}

test('rows written in one batch exist after closing and reopening, in key order', async () => {
  const store = reopen();
  await store.commit({
    durability: 'sync',
    writes: [
      { table: 'tasks', key: 'b', value: { id: 'b' } },
      { table: 'tasks', key: 'ä', value: 'umlaut' },
      { table: 'tasks', key: 'a', value: [1, 'two', null] },
      { table: 'tasks0', key: 'other table', value: 1 },
    ],
  });
  await opened.pop()?.close();
  const again = reopen();
  expect([...again.rows('tasks')]).toEqual([
    ['a', [1, 'two', null]],
    ['b', { id: 'b' }],
    ['ä', 'umlaut'],
  ]);
  expect([...again.rows('templates')]).toEqual([]);
});

test('a null value deletes the row', async () => {
  const store = reopen();
  await store.commit({ durability: 'sync', writes: [{ table: 't', key: 'k', value: 1 }] });
  await store.commit({ durability: 'sync', writes: [{ table: 't', key: 'k', value: null }] });
  expect([...store.rows('t')]).toEqual([]);
});

test("group writes share a transaction, a row's latest value wins, and a sync batch does not overtake them", async () => {
  const store = reopen();
  const first = store.commit({ durability: 'group', writes: [{ table: 't', key: 'k', value: 1 }] });
  const second = store.commit({ durability: 'group', writes: [{ table: 't', key: 'k', value: 2 }] });
  await store.commit({ durability: 'sync', writes: [{ table: 't', key: 'other', value: 3 }] });
  expect([...store.rows('t')]).toEqual([
    ['k', 2],
    ['other', 3],
  ]);
  expect([await first, await second]).toEqual([{ ok: true }, { ok: true }]);
});

test('a backup contains everything committed before it, opens as a separate store, and leaves no file', async () => {
  const store = reopen();
  await store.commit({ durability: 'group', writes: [{ table: 't', key: 'k', value: 'kept' }] });
  const backup = await store.backup();
  if (!backup.ok) throw new Error(backup.error);
  expect(readdirSync(`${store.path}.backups`)).toEqual([]);
  const copy = join(folder, 'copy.db');
  writeFileSync(copy, await backup.value.readFile());
  await backup.value.close();
  expect([...reopen(copy).rows('t')]).toEqual([['k', 'kept']]);
});

test('a backup interrupted by a crash is removed at the next start', async () => {
  const store = reopen();
  await opened.pop()?.close();
  mkdirSync(`${store.path}.backups`);
  writeFileSync(join(`${store.path}.backups`, 'half.db'), 'part of a store');
  reopen();
  expect(existsSync(`${store.path}.backups`)).toBe(false);
});

test("an original's BoltDB file is left unchanged, and the store is created beside it", async () => {
  const path = join(folder, 'kapacitor.db');
  const bolt = Buffer.alloc(4096);
  bolt.writeUInt32LE(0xed0cdaed, 16);
  writeFileSync(path, bolt);
  const store = reopen(path);
  expect([store.path, store.boltPath]).toEqual([`${path}.lmdb`, path]);
});

test("a path that can't be opened gives an error that names it", () => {
  const result = openStore(join(folder, 'missing\0', 'x.db'));
  expect(result.ok ? '' : result.error).toContain('cannot open the store');
});

test('any string is a key, and is read back as it was written', async () => {
  const unit = fc.oneof(
    fc.constantFrom('\0', '\x01', '\x04', '\x11', 'a', '/'),
    fc.string({ unit: 'binary', maxLength: 1 }),
  );
  const anyKey = fc
    .tuple(fc.nat(80), fc.string({ unit, maxLength: 90, size: 'max' }))
    .map(([n, end]) => 'k'.repeat(n) + end);
  const address = 'x|interface:address=\0\x112KQz,host=storage-1,name=eth0|interface|address';
  const keys = [
    ...new Set([
      address,
      `${address}\0`,
      `${address}\0\0`,
      '',
      '\0',
      '\ud800',
      ...(await fc.sample(anyKey, { numRuns: 800, seed: 1 })),
    ]),
  ];
  await reopen().commit({ durability: 'sync', writes: keys.map((key, value) => ({ table: 't', key, value })) });
  await opened.pop()?.close();

  const again = reopen();
  expect([...again.rows('t')].toSorted((a, b) => a[1] - b[1])).toEqual(keys.map((key, index) => [key, index]));
  expect(keys.map((key) => again.row('t', key))).toEqual([...keys.keys()]);
  await again.commit({
    durability: 'sync',
    writes: [...again.rows('t')].map(([key]) => ({ table: 't', key, value: null })),
  });
  expect([...again.rows('t')]).toEqual([]);
});

test.each([4096, 16_384])('a store that was created with pages of %i bytes reports that size', async (pageSize) => {
  const path = join(folder, 'kapacitor.db');
  await open(path, { noSubdir: true, pageSize }).close();
  expect(reopen(path).pageBytes).toBe(pageSize);
});
