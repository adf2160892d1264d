import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test } from 'vitest';
import { openStore } from './lmdb-store.ts';
import { bytesIn, checkFile, storeDamage } from './store-damage.ts';
import { isWholeBolt } from './store-file.ts';

/** A store that has been in use: rows of all sizes were written, replaced and deleted. */
async function usedStore(afterCommit: (path: string) => void = () => undefined) {
  const folder = mkdtempSync(join(tmpdir(), 'store-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const path = join(folder, 'kapacitor.db');
  const store = openStore(path).value;
  const size = fc.oneof(fc.constant(null), fc.nat(200), fc.nat(5_000), fc.nat(40_000));
  const batch = fc.array(fc.tuple(fc.nat(400), size), { maxLength: 60, size: 'max' });
  for (const rows of await fc.sample(batch, { numRuns: 60, seed: 1 })) {
    const writes = rows.map(([key, length]) => ({ table: 't', key: `${key}`, value: length && 'ü'.repeat(length) }));
    await store.commit({ durability: 'sync', writes });
    afterCommit(path);
  }
  const rows = [...store.rows('t')];
  await store.close();
  return { folder, rows, bytes: readFileSync(path) };
}

test('finds nothing wrong with a store after any of its transactions', async () => {
  const found: unknown[] = [];
  await usedStore((path) => found.push(checkFile(path, storeDamage)));
  expect(found).toEqual(Array(60).fill(undefined));
});

test('a store that is cut, or has lost a page, is refused or still has every row', async () => {
  const { folder, rows, bytes } = await usedStore();
  const pages = [0, 1, ...(await fc.sample(fc.noBias(fc.nat(bytes.length / 4_096 - 1)), { numRuns: 20, seed: 1 }))];
  const damages = [
    (at: number) => bytes.subarray(0, at),
    (at: number) => Buffer.from(bytes).fill(0, at, at + 4_096),
    (at: number) => Buffer.from(bytes).fill(0x1b, at, at + 4_096),
  ];
  let [count, refused] = [0, 0];
  for (const damage of damages)
    for (const page of pages) {
      const path = join(folder, `${++count}.db`);
      writeFileSync(path, damage(page * 4_096));
      const store = openStore(path);
      const outcome = store.ok ? JSON.stringify([...store.value.rows('t')]) === JSON.stringify(rows) : store.error;
      expect(
        outcome === true || String(outcome).startsWith(`the store ${path} is damaged: `),
        `${count}: ${outcome}`,
      ).toBe(true);
      if (store.ok) await store.value.close();
      else refused++;
    }
  expect(refused).toBeGreaterThan(pages.length);
});

test("an original's backup is whole if it has all its pages", () => {
  const bolt = Buffer.alloc(4 * 4_096);
  bolt.writeUInt32LE(0xed0cdaed, 16);
  bolt.writeUInt32LE(4_096, 24);
  bolt.writeUInt32LE(4, 56);
  expect([isWholeBolt(bolt), isWholeBolt(bolt.subarray(0, -1))]).toEqual([true, false]);
  expect(storeDamage(bytesIn(bolt))).toBe('it does not begin like a store');
});
