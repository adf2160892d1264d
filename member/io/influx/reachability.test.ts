import { expect, onTestFinished, test, vi } from 'vitest';
import { err, ok } from '../../base/errors/result.ts';
import { warningTexts } from '../../health/warnings/warning.ts';
import { watchReachability } from './reachability.ts';

test('warns of an InfluxDB that stays unreachable, until it answers', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  let answer = err('getaddrinfo ENOTFOUND influxbd');
  const watch = watchReachability('prod', { reach: () => Promise.resolve(answer) });
  await vi.advanceTimersByTimeAsync(10_000);
  expect(watch.warnings()).toEqual([]);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(warningTexts(watch.warnings())).toEqual([
    `[[influxdb]] "prod" can't be reached, so tasks may get no data: getaddrinfo ENOTFOUND influxbd`,
  ]);
  answer = ok(undefined);
  await vi.advanceTimersByTimeAsync(10_000);
  expect(watch.warnings()).toEqual([]);
  watch.close();
});
