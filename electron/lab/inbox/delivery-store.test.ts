import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { InboxDelivery } from '../../contract/inbox.ts';
import { DeliveryStore } from './delivery-store.ts';

let dir = '';
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), 'deliveries-'));
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(dir, { recursive: true, force: true });
});

const open = (onCount = vi.fn()): DeliveryStore => new DeliveryStore(join(dir, 'inbox.jsonl'), onCount);
const delivery = (event: string, body = '{}'): Omit<InboxDelivery, 'seq' | 'isCut'> => ({
  at: 1,
  topic: 'cpu',
  event,
  level: 'OK',
  eventAt: 1,
  message: '',
  fields: [],
  member: null,
  from: '127.0.0.1:1',
  handler: null,
  kind: 'post',
  to: null,
  isExample: false,
  line: 'POST /t/cpu',
  url: null,
  headers: [],
  body,
  status: 200,
  tookMs: 1,
});
const shown = (store: DeliveryStore, after = 0): readonly string[] =>
  store.after(after).deliveries.map(({ seq, event }) => `${seq} ${event}`);

function saved(): readonly string[] {
  const reopened = open();
  reopened.close();
  return shown(reopened);
}

test('deliveries survive a restart, and their numbering continues', () => {
  const first = open();
  first.add(delivery('a'));
  first.add(delivery('b'));
  first.close();
  appendFileSync(join(dir, 'inbox.jsonl'), '{"seq":3,"cut o');
  const second = open();
  expect(shown(second)).toEqual(['1 a', '2 b']);
  second.add(delivery('c'));
  expect(shown(second, 1)).toEqual(['2 b', '3 c']);
  second.close();
});

test('keeps the next delivery after a crash has left half a line in the file', () => {
  appendFileSync(join(dir, 'inbox.jsonl'), '{"seq":1,"cut o');
  const first = open();
  first.add(delivery('a'));
  first.close();
  const second = open();
  expect(shown(second)).toEqual(['1 a']);
  second.close();
});

test('clearing hides earlier deliveries and can be undone, even after a restart', () => {
  const first = open();
  first.add(delivery('a'));
  first.empty(true);
  first.add(delivery('b'));
  expect([shown(first), first.after(0).first]).toEqual([['2 b'], 2]);
  first.close();
  const second = open();
  expect(shown(second)).toEqual(['2 b']);
  second.empty(true);
  second.empty(false);
  expect(shown(second)).toEqual(['2 b']);
  second.close();
});

test('limits the number and size of stored deliveries', () => {
  const store = open();
  store.add(delivery('long', 'x'.repeat(100_000)));
  expect(store.after(0).deliveries[0]).toMatchObject({ isCut: true, body: 'x'.repeat(65_536) });
  for (let i = 0; i < 1_000; i++) store.add(delivery(`e${i}`));
  expect([shown(store).length, store.after(0).first]).toEqual([1_000, 2]);
  store.close();
});

test('a single delivery is saved and counted at once, and those right after it within 200 ms', () => {
  vi.useFakeTimers();
  const onCount = vi.fn();
  const store = open(onCount);
  for (const event of ['a', 'b', 'c']) store.add(delivery(event));
  expect(saved()).toEqual(['1 a']);
  vi.advanceTimersByTime(200);
  expect(saved()).toEqual(['1 a', '2 b', '3 c']);
  expect(onCount.mock.calls).toEqual([[1], [3]]);
  store.close();
});

test('a flood is counted as it arrives, but saved only every 30 s and when it ends', () => {
  vi.useFakeTimers();
  const onCount = vi.fn();
  const store = open(onCount);
  const floodFor = (ms: number): void => {
    for (let passed = 0; passed < ms; passed += 5) {
      store.add(delivery('e'));
      vi.advanceTimersByTime(5);
    }
  };
  floodFor(29_000);
  expect(saved()).toEqual(['1 e']);
  expect(onCount).toHaveBeenLastCalledWith(5_800);
  floodFor(2_000);
  expect(saved().at(-1)).toBe('6000 e');
  vi.advanceTimersByTime(200);
  expect(saved()).toEqual(shown(store));
  store.close();
});
