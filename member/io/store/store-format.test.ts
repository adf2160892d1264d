import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type { StoreWrite } from '../../base/cores/store.ts';
import { openStore } from './lmdb-store.ts';
import { storeFormat, type StoreFormat } from './store-format.ts';

let path = '';
beforeEach(() => {
  path = join(mkdtempSync(join(tmpdir(), 'store-')), 'kapacitor.db');
});
afterEach(() => rmSync(join(path, '..'), { recursive: true, force: true, maxRetries: 5 }));

const first: StoreFormat = { version: 1, migrations: {} };
const third: StoreFormat = {
  version: 3,
  migrations: {
    2: (rows) =>
      [...rows('old')].flatMap(([key, value]) => [
        { table: 'old', key, value: null },
        { table: 'new', key, value },
      ]),
    3: (rows) => [...rows('new')].map(([key, value]) => ({ table: 'new', key, value: [value] })),
  },
};

/** Opens the store, commits `writes`, and returns its content. Waits while a refused store is still being closed. */
async function visit(format: StoreFormat, writes: readonly StoreWrite[] = []) {
  let opened = openStore(path, format);
  await expect.poll(() => opened.ok || (opened = openStore(path, format)).ok).toBe(true);
  if (!opened.ok) throw new Error(opened.error);
  const store = opened.value;
  await store.commit({ durability: 'sync', writes });
  const content = Object.fromEntries(['store', 'old', 'new'].map((table) => [table, [...store.rows(table)]]));
  await store.close();
  return content;
}

test('a new store records its format', async () => {
  expect((await visit(storeFormat))['store']).toEqual([['format', storeFormat.version]]);
});

test('a store without a recorded format goes through every migration, once', async () => {
  await visit(first, [
    { table: 'old', key: 'a', value: 1 },
    { table: 'store', key: 'format', value: null },
  ]);
  const migrated = { store: [['format', 3]], old: [], new: [['a', [1]]] };
  expect(await visit(third)).toEqual(migrated);
  expect(await visit(third)).toEqual(migrated);
});

test('a failed migration leaves the old format whole', async () => {
  const before = await visit(first, [{ table: 'old', key: 'a', value: 1 }]);
  const incomplete = { ...third, version: 4 };
  expect(openStore(path, incomplete)).toEqual({
    ok: false,
    error: `cannot update the store ${path} to format 4: there is no migration to store format 4. It is unchanged`,
  });
  expect(await visit(first)).toEqual(before);
});

test('a newer store is refused as newer, and not one byte of it changes', async () => {
  await visit(third, [{ table: 'new', key: 'a', value: 1 }]);
  const bytes = readFileSync(path);
  expect(openStore(path, first)).toEqual({
    ok: false,
    error: expect.stringContaining('newer version of Kapacitor Lab (format 3; this version reads up to 1)'),
  });
  await visit(third);
  expect(readFileSync(path).equals(bytes)).toBe(true);
});
