import { act, cleanup, renderHook } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { aHost } from '../../../electron/contract/testing/states.ts';
import { feedWorld } from '../../state/store.ts';
import { FakeHost } from '../../testing/fake-host.ts';
import { WorkerStandIn } from '../../testing/worker-stand-in.ts';
import { wallNow } from '../../ui/clock.ts';
import { LabProvider } from '../app/lab-context.tsx';
import { useTryData } from './try-data.ts';
import { useTry } from './use-try.ts';

beforeEach(() => {
  vi.stubGlobal('Worker', WorkerStandIn);
  vi.useFakeTimers({ now: 1_600_000_000_000 });
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('tries the script on the last minutes of the lab, 300 ms after the last change', async () => {
  const host = new FakeHost({ state: aHost(), now: wallNow() });
  const handle = { bridge: host.bridge, feed: feedWorld(host.bridge, wallNow) };
  const wrapper = ({ children }: { readonly children: ReactNode }) => (
    <LabProvider handle={handle}>{children}</LabProvider>
  );
  const script = (limit: number) =>
    `stream|from().measurement('cpu').groupBy('host')|alert().warn(lambda: "usage_idle" < ${limit}.0).stateChangesOnly().topic('t')`;
  const { result, rerender } = renderHook(
    ({ limit }) => {
      const { data } = useTryData({ kind: 'recent', seconds: 300 });
      return useTry(data && { script: script(limit), type: 'stream', writes: data.writes });
    },
    { wrapper, initialProps: { limit: 2 } },
  );
  await act(() => vi.advanceTimersByTimeAsync(200));
  rerender({ limit: 20 });
  await act(() => vi.advanceTimersByTimeAsync(200));
  expect(result.current).toEqual({ tried: null, isRunning: true });
  await act(() => vi.advanceTimersByTimeAsync(100));
  const { tried, isRunning } = result.current;
  expect(isRunning).toBe(false);
  expect(tried?.outcome).toMatchObject({
    played: 900,
    alerts: [
      { id: 'cpu:host=web-03', level: 'WARNING' },
      { id: 'cpu:host=web-03', level: 'OK' },
    ],
  });
});
