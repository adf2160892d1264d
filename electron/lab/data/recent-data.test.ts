import { expect, test } from 'vitest';
import { RecentData } from './recent-data.ts';

const minute = 60_000;
const write = (lines: string) => ({ db: 'telegraf', rp: 'autogen', lines });

test('keeps 15 minutes of data, and returns only points that are recent enough', () => {
  const data = new RecentData();
  for (let at = 0; at <= 20 * minute; at += minute) data.add(at, write(`cpu v=${at / minute}`));
  expect(data.since(0).map(({ lines }) => lines)).toHaveLength(16);
  expect(data.since(19 * minute)).toEqual([write('cpu v=19'), write('cpu v=20')]);
  expect(data.since(21 * minute)).toEqual([]);
});

test('keeps a shorter history when there is a lot of data', () => {
  const data = new RecentData();
  for (let at = 0; at < 5; at++) data.add(at, write('x'.repeat(5_000_000)));
  expect(data.since(0)).toHaveLength(3);
});
