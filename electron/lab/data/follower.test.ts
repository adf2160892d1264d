import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { err, ok } from '../../../member/base/errors/result.ts';
import { Follower } from './follower.ts';

beforeEach(() => void vi.useFakeTimers({ now: 1_000_000 }));
afterEach(() => void vi.useRealTimers());

/** Production has a point every ten seconds. `fails` gets the number of the round. */
async function follow(fails = (_round: number) => false) {
  const seen = { rounds: 0, played: [], lateMs: new Set(), gaps: [], state: null };
  const follower = new Follower({
    async read({ fromMs, toMs }) {
      if (fails(++seen.rounds)) return err('no answer');
      const all = Array.from({ length: (toMs - fromMs) / 1_000 }, (_, at) => ({ second: fromMs / 1_000 + 120 + at }));
      const seconds = all.filter(({ second }) => second % 10 === 0);
      return ok({ cost: {}, read: [{ name: 'm', fromMs: fromMs + 120_000 }], leftOut: [], history: [], seconds });
    },
    play(due) {
      for (const { second } of due) {
        seen.played.push(second);
        seen.lateMs.add(Date.now() - second * 1_000);
      }
    },
    keep: expect.unreachable,
    lacks: (_, beforeMs) => seen.gaps.push(beforeMs),
    show: (state) => (seen.state = state),
  });
  await follower.start();
  return seen;
}

test('plays each point once and on time through two failures, and ends after an hour', async () => {
  const seen = await follow((round) => round === 5 || round === 6);
  await vi.runAllTimersAsync();
  expect(seen.played).toEqual(Array.from({ length: 360 }, (_, at) => 1_000 + 10 * at));
  expect(seen).toMatchObject({
    rounds: 62,
    lateMs: new Set([0]),
    gaps: [1_000_000],
    state: { ended: 'The hour is over.', failure: null },
  });
});

test('stops after three failures, and says why', async () => {
  const seen = await follow((round) => round > 1);
  await vi.runAllTimersAsync();
  expect(seen).toMatchObject({
    rounds: 4,
    state: { ended: expect.stringContaining('three times'), failure: 'no answer' },
  });
});

test('marks the time that the computer has slept as missing', async () => {
  const seen = await follow();
  vi.setSystemTime(2_000_000);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(seen.gaps).toEqual([1_000_000, 2_001_000]);
});
