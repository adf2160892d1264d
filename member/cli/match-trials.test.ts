import { expect, test } from 'vitest';
import { lostByMatches } from './match-trials.ts';

test('names the series that a narrower match no longer selects', () => {
  const points = ['db-01', 'db-02', 'web-01'].map((host) => `disk,host=${host},path=/a\\ b used=1 1\n`).join('');
  const [all, one] = ['level() == CRITICAL AND "host" =~ /^db-/', 'level() == CRITICAL AND "host" =~ /^db-01/'];
  const matches = [
    [all, one],
    [one, all],
    ['', all],
    ['', '"used" > 5.0'],
    ['', 'level() == CRITICAL'],
  ] as const;
  expect(lostByMatches({ points, matches })).toEqual([['host=db-02'], [], ['host=web-01'], [], []]);
});
