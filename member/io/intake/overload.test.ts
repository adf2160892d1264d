import { expect, test } from 'vitest';
import { Overload } from './overload.ts';

function scene() {
  const overload = new Overload(1e9);
  let nowMs = 0;
  /** Returns the warnings at the end. */
  const pass = (seconds: number, busyShare: number, waitMs = 0): string[] => {
    for (let i = 0; i < seconds; i++) {
      overload.noteAnswered(waitMs);
      overload.sample(1000 * busyShare, 1000 * (1 - busyShare), (nowMs += 1000));
    }
    return overload.warnings(nowMs).map(({ text }) => text);
  };
  return { overload, pass };
}

test('warns before the member is saturated, until it is clearly less busy', () => {
  const { pass } = scene();
  expect(pass(60, 0.75)).toEqual([]);
  expect(pass(30, 0.85, 300)).toEqual([
    expect.stringContaining('busy for 85% of the last 30 s, and writes waited up to 0.3 s'),
  ]);
  expect(pass(60, 0.75)).toHaveLength(1);
  expect(pass(30, 0.6)).toEqual([]);
});

test('a busy start, a short burst and one long stall are no overload', () => {
  const { overload, pass } = scene();
  expect([pass(15, 1), pass(30, 0.4), pass(10, 1, 4_000), pass(30, 0.4)].flat()).toEqual([]);
  overload.sample(600_000, 0, 700_000);
  expect(overload.warnings(700_000)).toEqual([]);
});

test('warns if writes keep waiting on an idle member', () => {
  expect(scene().pass(20, 0.1, 3_000)).toEqual([expect.stringContaining('3.0 s; look for a task that waits')]);
});

test('warns for five minutes after a refusal', () => {
  const { overload, pass } = scene();
  overload.noteRefused(27, 0);
  expect(pass(299, 0)).toEqual([expect.stringContaining('has refused writes: 1 since its start')]);
  expect(pass(1, 0)).toEqual([]);
});

test('a few writes that wait long cause no refusal', () => {
  const { overload } = scene();
  for (let i = 0; i < 100; i++) overload.noteWaiting({ sinceMs: i < 3 ? 0 : 60_000, bytes: 100 });
  expect(overload.refusal(true, 60_000)).toBeUndefined();
});
