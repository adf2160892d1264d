import { act, cleanup, render, renderHook } from '@testing-library/react';
import type { ReactNode } from 'react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { z } from 'zod';
import { aHost } from '../../../electron/contract/testing/states.ts';
import { FakeHost } from '../../testing/fake-host.ts';
import { FakeApiError } from '../../testing/fake-api.ts';
import { feedWorld } from '../../state/store.ts';
import { wallNow } from '../../ui/clock.ts';
import { LabProvider } from '../app/lab-context.tsx';
import { memberApi } from './member-api.ts';
import { change, read as readRequest } from '../../../member/api/routes/route.ts';
import { hurry } from '../query/query-client.ts';
import { useEachLive, useLive, useLivePaths } from './use-live.ts';
import { readAgain } from './read-again.ts';
import { useValues } from './use-source.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const counted = z.object({ count: z.number() });
const both = ['kapacitor-1', 'kapacitor-2'];

test('reads from each member, again after a change, and keeps the last value when a member fails', async () => {
  let count = 1;
  const host = new FakeHost({
    state: aHost(),
    api: {
      'GET /things': ({ member }) => {
        if (member === 'kapacitor-2' && count > 1) throw new FakeApiError(500, 'store closed');
        return { count };
      },
      'POST /things': () => void (count += 1),
    },
  });
  const handle = { bridge: host.bridge, feed: feedWorld(host.bridge, wallNow) };
  const wrapper = ({ children }: { readonly children: ReactNode }) => (
    <LabProvider handle={handle}>{children}</LabProvider>
  );
  const { result } = renderHook(() => useEachLive(both, readRequest('/things', counted)), { wrapper });
  await act(() => vi.advanceTimersByTimeAsync(1));
  const first = result.current.get('kapacitor-1')?.value;
  expect(both.map((name) => result.current.get(name)?.value)).toEqual([{ count: 1 }, { count: 1 }]);

  await act(() => vi.advanceTimersByTimeAsync(1_500));
  expect(result.current.get('kapacitor-1')?.value).toBe(first);

  await act(async () => {
    const made = await memberApi(host.bridge).change('kapacitor-1', { ...change('POST', '/things'), command: 'x' });
    expect(made.ok).toBe(true);
    await vi.advanceTimersByTimeAsync(1);
  });
  expect(result.current.get('kapacitor-1')?.value).toEqual({ count: 2 });
  expect(result.current.get('kapacitor-2')).toMatchObject({ value: { count: 1 }, error: { message: 'store closed' } });
});

test('reads all paths, but only the urgent one outside the budget, also after a change', async () => {
  const paths = ['/a', '/b', '/c'];
  const api = Object.fromEntries(paths.map((path, count) => [`GET ${path}`, () => ({ count })]));
  const { bridge } = new FakeHost({ state: aHost(), api });
  const request = vi.spyOn(bridge, 'request');
  const handle = { bridge, feed: feedWorld(bridge, wallNow) };
  const { result } = renderHook(
    () =>
      useLivePaths(
        'kapacitor-1',
        paths.map((path) => readRequest(path, counted)),
        { urgent: [readRequest('/b', counted)] },
      ),
    {
      wrapper: ({ children }) => <LabProvider handle={handle}>{children}</LabProvider>,
    },
  );
  await act(() => vi.advanceTimersByTimeAsync(10));
  readAgain();
  await act(() => vi.advanceTimersByTimeAsync(10));
  expect(paths.map((path) => result.current.get(path).value.count)).toEqual([0, 1, 2]);
  const hurried = request.mock.calls.filter(([name, input]) => name === 'api.read' && !input.isRoutine);
  expect(hurried.map(([, { path }]) => path)).toEqual(['/b', '/b']);
});

test('polls a path once for all components, at the pace of the most demanding one that is shown', async () => {
  const asked = vi.fn(() => ({ count: 1, name: 'a' }));
  const { bridge } = new FakeHost({ state: aHost(), api: { 'GET /things': asked } });
  const handle = { bridge, feed: feedWorld(bridge, wallNow) };
  const show = (schema, everyMs: number) =>
    renderHook(() => useLive('kapacitor-1', readRequest('/things', schema), { everyMs }), {
      wrapper: ({ children }) => <LabProvider handle={handle}>{children}</LabProvider>,
    });
  const readsIn = async (ms: number) => {
    asked.mockClear();
    await act(() => vi.advanceTimersByTimeAsync(ms));
    return asked.mock.calls.length;
  };
  const [slow, quick] = [show(z.object({ name: z.string() }), 5_000), show(counted, 1_000)];
  const wrong = show(z.object({ size: z.number() }), 5_000);
  await readsIn(100);
  expect(await readsIn(10_000)).toBe(10);
  expect([slow, quick, wrong].map(({ result }) => result.current.value)).toEqual([{ name: 'a' }, { count: 1 }, null]);
  expect(wrong.result.current.error.message).toBe('GET /things returned an unexpected response');
  quick.unmount();
  await readsIn(1_000);
  expect(await readsIn(10_000)).toBe(2);
  cleanup();
  expect(await readsIn(10_000)).toBe(0);
});

test('a component that replaces another one does not read their source again, unless it is hurried', async () => {
  const { bridge } = new FakeHost({ state: aHost() });
  const handle = { bridge, feed: feedWorld(bridge, wallNow) };
  const read = vi.fn(async () => ({ ok: true, value: 'megabytes' }));
  const source = { name: 'large', read, everyMs: () => 60_000 };
  const View = () => useValues(source, ['kapacitor-1']).get('kapacitor-1');
  const page = (task: string) => (
    <LabProvider handle={handle}>
      <View key={task} />
    </LabProvider>
  );
  const { container, rerender } = render(page('a'));
  for (const task of ['b', 'c']) {
    await act(() => vi.advanceTimersByTimeAsync(100));
    rerender(page(task));
  }
  expect([container.textContent, read.mock.calls.length]).toEqual(['megabytes', 1]);
  await act(async () => hurry(bridge, source.name));
  expect(read).toHaveBeenCalledTimes(2);
});
