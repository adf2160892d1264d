import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { lineBatcher } from './line-batcher.ts';

let chunks: string[] = [];
let add: (line: string) => void;

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'setImmediate', 'performance'] });
  chunks = [];
  add = lineBatcher((chunk) => chunks.push(chunk));
});
afterEach(() => void vi.useRealTimers());

/** Adds one line every millisecond. */
function flood(ms: number): void {
  for (let line = 0; line < ms; line++) {
    add(String(line));
    vi.advanceTimersByTime(1);
  }
}

test('lines from one turn of the event loop are written together, without waiting', () => {
  add('a');
  add('b');
  vi.advanceTimersByTime(0);
  expect(chunks).toEqual(['a\nb\n']);
});

test('after a second of flooding, ten chunks are written per second, with every line in order', () => {
  flood(3_000);
  expect(chunks).toHaveLength(1_000 + 20);
  expect(chunks.join('')).toBe(Array.from({ length: 3_000 }, (_, line) => `${line}\n`).join(''));
});

test('lines are written without waiting again once the flood is over', () => {
  flood(2_000);
  vi.advanceTimersByTime(1_000);
  add('calm');
  vi.advanceTimersByTime(0);
  expect(chunks.at(-1)).toBe('calm\n');
});
