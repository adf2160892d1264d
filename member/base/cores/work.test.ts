import { afterEach, expect, test } from 'vitest';
import { allow, allowPart, countText, measureWorkWith, sizeProblem, spend, TooMuchWork } from './work.ts';

const million = 1_000_000;

afterEach(() => measureWorkWith(() => 0));

/** Spends the work budget in small increments, as real loops do. */
function work(amount: number): void {
  for (let i = 0; i < amount; i += 1000) spend(1000);
}

test('work is limited inside an allowance, and nowhere else', () => {
  work(10 * million);
  expect(allow(5 * million, () => (work(4 * million), 'done'))).toBe('done');
  expect(() => allow(5 * million, () => work(7 * million))).toThrow(TooMuchWork);
  work(10 * million);
});

test('a nested allowance has its own budget, while a partial allowance counts towards its parent', () => {
  const parts = (each: typeof allow): void =>
    allow(10 * million, () => {
      for (let i = 0; i < 20; i++) each(5 * million, () => work(2 * million));
      spend(1);
    });
  expect(() => parts(allow)).not.toThrow();
  expect(() => parts(allowPart)).toThrow(TooMuchWork);
});

test('work spent by a failed part still counts', () => {
  expect(() =>
    allow(10 * million, () => {
      for (let i = 0; i < 20; i++) expect(() => allowPart(2 * million, () => work(4 * million))).toThrow(TooMuchWork);
      work(2 * million);
    }),
  ).toThrow(TooMuchWork);
});

test('work within its budget is never stopped, however long it takes', () => {
  let nowMs = 0;
  measureWorkWith(() => (nowMs += 60_000));
  expect(() => allow(100 * million, () => work(99 * million))).not.toThrow();
});

test('a string costs work in proportion to its length, and one that is too long is refused', () => {
  expect(countText('short')).toBe('short');
  expect(() => allow(2 * million, () => Array.from({ length: 5 }, () => countText('x'.repeat(100_000))))).toThrow(
    TooMuchWork,
  );
  expect(() => countText('x'.repeat(5 * million))).toThrow('stopped, because it made a string of 5000000 characters');
});

test('only errors caused by the size of a script or template are size problems', () => {
  const nested = (): number => 1 + nested();
  const thrown = [nested, () => new Array(-1), () => countText('x'.repeat(5 * million))].map((run) => {
    try {
      return String(run());
    } catch (error) {
      return sizeProblem(error);
    }
  });
  expect(thrown).toEqual([
    'stopped, because it is nested too deeply',
    undefined,
    expect.stringContaining('5000000 characters'),
  ]);
});
