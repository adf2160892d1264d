import { expect, test } from 'vitest';
import { postedRows } from './testing/random-series.ts';
import { RunningScript } from './testing/run-script.ts';

/** Writes a point for each time, which counts from the clock's. Null lets a minute pass. */
function results(nodes: string, times: readonly (number | null)[]) {
  const script = new RunningScript(`stream|from()${nodes}|httpPost('http://collector/o')`);
  const now = Number(script.world.wallNs / 1_000_000_000n);
  for (const time of times)
    if (time === null) script.wakeAt(script.world.nowMs + 60_000);
    else script.write(`m v=${time} ${now + time}000000000`);
  return postedRows(script.posted('o'))
    .flat()
    .map(({ values }) => values.v);
}

const duration = "|stateDuration(lambda: TRUE).as('v')";

test('a stateDuration that began in the future begins anew', () => {
  expect(results(duration, [7200, 0, 10])).toEqual([0, 0, 10]);
});

test('late points, and data that is all in the future, undo nothing', () => {
  expect(results(duration, [0, -7200, 10])).toEqual([0, -7200, 10]);
  expect(results(duration, [14_400, 7200])).toEqual([0, -7200]);
});

test('a window drops only its future point, and goes on', () => {
  expect(results("|window().period(1m).every(10s)|sum('v').as('v')", [1, 2, 7200, 3, 13, 23])).toEqual([3, 6, 19]);
});

test('a window that began in the future waits for one full period', () => {
  const window = "|window().period(20s).every(10s).fillPeriod()|sum('v').as('v')";
  expect(results(window, [7200, 1, 11, 21])).toEqual([12]);
});

test('a barrier in the future lets right points through', () => {
  expect(results('|barrier().idle(1m)', [7200, null, 70])).toEqual([7200, 70]);
});
