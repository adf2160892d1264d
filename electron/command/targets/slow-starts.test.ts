import { expect, onTestFinished, test, vi } from 'vitest';
import { watchSlowStarts } from './slow-starts.ts';

test('says once that a member has been starting for 20 s', async () => {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const members = [
    { name: 'kapacitor-1', process: 'running', processSince: 0 },
    { name: 'kapacitor-2', process: 'starting', processSince: 0 },
  ];
  const told = [];
  const stop = watchSlowStarts(
    async () => ({ members }),
    (text) => told.push(text),
  );
  await vi.advanceTimersByTimeAsync(19_000);
  expect(told).toEqual([]);
  await vi.advanceTimersByTimeAsync(60_000);
  stop();
  expect(told).toEqual([expect.stringMatching(/^kapacitor-2 is slow to start/)]);
});
