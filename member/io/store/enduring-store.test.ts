import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { err, ok } from '../../base/errors/result.ts';
import type { JsonValue, StoreWrite } from '../../base/cores/store.ts';
import { warningTexts } from '../../health/warnings/warning.ts';
import { createLog } from '../log/log.ts';
import { EnduringStore } from './enduring-store.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function scene() {
  const disk = new Map<string, JsonValue>();
  const lines: string[] = [];
  const state = { isFull: false };
  const sink = { write: (line: string) => void lines.push(line), close: async () => undefined };
  const store = new EnduringStore(
    {
      rows: () => [],
      row: (_table, key) => disk.get(key),
      has: (_table, key) => disk.has(key),
      async commit({ writes }) {
        if (state.isFull) return err('cannot write to the store k.db: No space left on device');
        for (const { key, value } of writes) {
          if (value === null) disk.delete(key);
          else disk.set(key, value);
        }
        return ok(undefined);
      },
    },
    createLog({ sink, level: 'info', now: () => 0 }),
  );
  const commit = (...rows: readonly (readonly [string, JsonValue])[]): Promise<unknown> => {
    const writes: StoreWrite[] = rows.map(([key, value]) => ({ table: 't', key, value }));
    return store.commit({ durability: 'sync', writes });
  };
  return { disk, lines, state, store, commit };
}

test('while the disk is full the member continues and warns, and then everything is written', async () => {
  const { disk, lines, state, store, commit } = scene();
  await commit(['kept', 1], ['gone', 1]);
  state.isFull = true;
  expect(await commit(['kept', 2])).toEqual(ok(undefined));
  await commit(['kept', 3], ['gone', null], ['new', 1], ['short', 1]);
  await commit(['short', null]);
  expect(warningTexts(store.warnings())).toEqual([expect.stringMatching(/No space left on device\. Alerts continue/)]);
  await vi.advanceTimersByTimeAsync(60_000);
  expect([...disk]).toEqual([
    ['kept', 1],
    ['gone', 1],
  ]);
  state.isFull = false;
  await vi.advanceTimersByTimeAsync(1_000);
  expect([...disk]).toEqual([
    ['kept', 3],
    ['new', 1],
  ]);
  expect([warningTexts(store.warnings()), vi.getTimerCount()]).toEqual([[], 0]);
  expect(lines.map((line) => /msg="([^"]*)"/.exec(line)?.[1])).toEqual([
    'cannot save anything; alerts continue',
    'saving works again; all changes are saved',
  ]);
});

test('waiting data is written before the store is closed', async () => {
  const { disk, state, store, commit } = scene();
  state.isFull = true;
  await commit(['a', 1]);
  state.isFull = false;
  await store.close();
  expect([...disk]).toEqual([['a', 1]]);
});

test('the history can be read while the disk is full, and only a part of it waits in memory', async () => {
  const { disk, lines, state, store } = scene();
  state.isFull = true;
  const writes = Array.from({ length: 600 }, (_, index) => ({
    table: 'history-blocks',
    key: `${index}`,
    value: index,
  }));
  await store.commit({ durability: 'sync', writes });
  expect([store.row('history-blocks', '499'), store.row('history-blocks', '500')]).toEqual([499, undefined]);
  state.isFull = false;
  await vi.advanceTimersByTimeAsync(1_000);
  expect(disk.size).toBe(500);
  expect(lines.join()).toContain('a part of the history of alerts was lost');
});
