import { expect, test } from 'vitest';
import { readingDates } from './answer-dates.ts';

const date = 'Thu, 01 Jan 1970 00:01:00 GMT';

test.each([
  [{ kind: 'answer', status: 204, headers: { date } }, [['influx:8086', 60_500]]],
  [{ kind: 'answer', status: 502, headers: { date } }, []],
  [{ kind: 'answer', status: 200, headers: { date: 'soon' } }, []],
  [{ kind: 'answer', status: 200, headers: {} }, []],
  [{ kind: 'failed', reason: 'timeout' }, []],
])('passes %j on, and reads the clocks %j', async (outcome, expected) => {
  const read = [];
  const sender = readingDates({ send: (_, done) => done(outcome) }, (address, { wallMs }) =>
    read.push([address, wallMs]),
  );
  expect(await sender.exchange({ url: 'http://influx:8086/ping' })).toBe(outcome);
  expect(read).toEqual(expected);
});
