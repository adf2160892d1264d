import { afterEach, expect, test, vi } from 'vitest';
import { withoutRepeats } from './error-log.ts';

afterEach(() => vi.useRealTimers());

function open() {
  vi.useFakeTimers();
  const lines = [];
  const log = withoutRepeats(({ fields }) => lines.push(fields.flat().map(String).join(' ')));
  return {
    lines,
    fail: (error) => log({ level: 'error', message: 'failed', node: 'eval2', fields: [['err', error]] }),
  };
}

test('a repeated error is logged once, then as a count, and again after a quiet minute', () => {
  const { lines, fail } = open();
  for (const error of ['a', 'a', 'b', 'a']) fail(error);
  vi.advanceTimersByTime(120_000);
  fail('a');
  expect(lines).toEqual(['err a', 'err b', 'err a repeated 2', 'err a']);
});

test('errors that differ each time are counted too', () => {
  const { lines, fail } = open();
  for (let value = 0; value < 1_000; value++) fail(`bad value ${value}`);
  vi.advanceTimersByTime(60_000);
  expect([lines.length, lines.at(-1)]).toEqual([22, 'err bad value 999 repeated 979']);
});
