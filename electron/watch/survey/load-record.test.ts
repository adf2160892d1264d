import { expect, test } from 'vitest';
import { LoadRecord } from './load-record.ts';

test('records an original’s rates, and none across a restart, which it marks once', () => {
  const record = new LoadRecord();
  const readings = [
    [1_000, 500, 0],
    [1_030, 3_500, 4],
    [1_030, 3_500, 4],
    [1_060, 10, 1_055],
  ];
  for (const [second, points, startSecond] of readings) {
    const stats = { 'node-stats': { eval2: { collected: points, avg_exec_time_ns: 2e6 } } };
    const figures = {
      received: { at: second * 1_000, points },
      memoryBytes: 7,
      shown: { startedAt: startSecond * 1_000 },
    };
    record.take(figures, [{ id: 'cpu', stats }]);
  }

  const { samples, starts } = record.history;
  expect(samples.map((one) => [one['points-per-second'], one.cpu, one['memory-bytes']])).toEqual([
    [null, null, 7],
    [100, 0.2, 7],
    [null, null, 7],
  ]);
  expect(starts.map(Date.parse)).toEqual([0, 1_055_000]);
});
