import { expect, test } from 'vitest';
import { lostSeries } from './match-trial.ts';

test('names the series that a narrower match no longer selects', () => {
  const series = ['db-01', 'db-02', 'web-01'].map((host) => ({ name: 'disk', tags: { host, path: '/a b' } }));
  const [all, one] = ['level() == CRITICAL AND "host" =~ /^db-/', 'level() == CRITICAL AND "host" =~ /^db-01/'];
  const matches = [
    [all, one],
    [one, all],
    ['', all],
    ['', '"used" > 5.0'],
    ['', 'level() == CRITICAL'],
  ] as const;
  expect(matches.map((pair) => lostSeries(pair, series))).toEqual([['host=db-02'], [], ['host=web-01'], [], []]);
});
