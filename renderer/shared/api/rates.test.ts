import { expect, test } from 'vitest';
import { ratesOf } from './rates.ts';

test('leaves gaps after a restart, a failed request and a pause', () => {
  const totals = { 0: 100, 5: 150, 10: 20, 15: 120, 20: null, 25: 200, 90: 900, 95: 900 };
  const samples = Object.entries(totals).map(([second, total]) => ({ member: 'a', at: Number(second) * 1_000, total }));
  expect(ratesOf(samples)[0]?.points.map(({ value }) => value)).toEqual([null, 10, null, 20, null, null, null, 0]);
});
