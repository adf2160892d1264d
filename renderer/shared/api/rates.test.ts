import { expect, test } from 'vitest';
import { pauseAfter, ratesOf } from './rates.ts';

test('leaves gaps after a restart, a failed request and a pause', () => {
  const totals = { 0: 100, 5: 150, 10: 20, 15: 120, 20: null, 25: 200, 90: 900, 95: 900 };
  const samples = Object.entries(totals).map(([second, total]) => ({
    member: 'a',
    at: Number(second) * 1_000,
    total,
    pauseMs: pauseAfter(20_000),
  }));
  expect(ratesOf(samples)[0]?.points.map(({ value }) => value)).toEqual([null, 10, null, 20, null, null, null, 0]);
});

test('large statistics are read rarely, and still give a rate', () => {
  const pauseMs = pauseAfter(5_000_000);
  const samples = [0, 1].map((round) => ({ member: 'a', at: round * pauseMs, total: round * 1_000, pauseMs }));
  expect([pauseMs, ratesOf(samples)[0].points[1].value]).toEqual([200_000, 5]);
});
