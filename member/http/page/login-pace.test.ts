import { expect, test } from 'vitest';
import { LoginPace } from './login-pace.ts';

function open() {
  const clock = { ms: 0, pauses: [] as number[] };
  const pace = new LoginPace({ nowMs: () => clock.ms, sleep: async (ms) => void clock.pauses.push(ms) });
  const attempt = (address: string, name: string, ok: boolean) => pace.attempt(address, name, async () => ({ ok }));
  return { clock, pace, attempt };
}

test('D44: each failure makes the next attempt from its address wait longer, whatever the name', async () => {
  const { clock, attempt } = open();
  for (let i = 0; i < 8; i++) await attempt('guesser', `user-${i}`, false);
  expect(clock.pauses).toEqual([250, 500, 1_000, 2_000, 4_000, 4_000, 4_000]);
});

test('D44: failures lock nobody out, and slow down no other address', async () => {
  const { clock, attempt } = open();
  for (let i = 0; i < 100; i++) await attempt('guesser', 'ada', false);
  clock.pauses.length = 0;
  expect(await attempt('phone', 'ada', true)).toEqual({ ok: true });
  expect(clock.pauses).toEqual([]);
  expect(await attempt('guesser', 'ada', true)).toEqual({ ok: true });
  expect(clock.pauses).toEqual([4_000]);
});

test('a success does not reset the count, but a quiet quarter of an hour does', async () => {
  const { clock, attempt } = open();
  await attempt('a', 'ada', false);
  await attempt('a', 'bob', true);
  await attempt('a', 'ada', true);
  clock.ms += 15 * 60_000 + 1;
  await attempt('a', 'ada', true);
  expect(clock.pauses).toEqual([250, 250]);
});

test('guesses that are sent at once are checked one by one, and most are not checked at all', async () => {
  const { clock, pace, attempt } = open();
  let [running, most] = [0, 0];
  const guess = async () => {
    most = Math.max(most, ++running);
    await Promise.resolve();
    running--;
    return { ok: false };
  };
  const flood = Array.from({ length: 100 }, () => pace.attempt('guesser', 'ada', guess));
  expect(await attempt('phone', 'ada', true)).toEqual({ ok: true });
  expect((await Promise.all(flood)).filter(Boolean)).toHaveLength(3);
  expect(clock.pauses).toEqual([250, 500]);
  const spread = Array.from({ length: 100 }, (_, i) => pace.attempt('guesser', `user-${i}`, guess));
  expect((await Promise.all(spread)).filter(Boolean)).toHaveLength(8);
  expect(most).toBe(1);
});
