import { expect, test } from 'vitest';
import { DataClock } from './data-clock.ts';

// The present is second 1,000, and the host's last point was dated 1,060. Each point is its date and its arrival in ms.
test.each([
  ['one point does not', [[999, 1_000]], 1_060],
  [
    'two late points in one write do not',
    [
      [999, 1_000],
      [1_000, 1_000],
    ],
    1_060,
  ],
  [
    'two late points around a fast one do not',
    [
      [999, 1_000],
      [1_061, 1_500],
      [1_000, 2_000],
    ],
    1_061,
  ],
  [
    'two points at their usual pace do',
    [
      [999, 1_000],
      [1_000, 2_000],
    ],
    1_000,
  ],
])("%s set a host's clock back", (_what, points, time) => {
  const cluster = { wallNs: () => 1_000_000_000_000n };
  const clock = new DataClock();
  for (const [seconds, nowMs] of [[1_060, 0], ...points]) clock.hear(0, seconds, nowMs, cluster);
  expect(clock.time).toBe(time);
});
