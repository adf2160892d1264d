import { onlineManager } from '@tanstack/react-query';
import { act, cleanup, renderHook } from '@testing-library/react';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { err, ok } from '../../../member/base/errors/result.ts';
import { wallNow } from '../../ui/clock.ts';
import { forget, invalidateShown, queryClient } from './query-client.ts';
import { hostCall } from './question.ts';
import { onlyValue, useQuestion, useQuestions } from './use-question.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  vi.useRealTimers();
  onlineManager.setOnline(true);
});

const pass = (ms: number) => act(() => vi.advanceTimersByTimeAsync(ms));
const failure = (code: string) => err({ code, message: code, details: null });
const aTarget = (value: unknown = 'first') => ({ request: vi.fn(async () => ok(value)) });
const show = (target, asking = {}, input: unknown = null) =>
  renderHook(() => useQuestion(target, hostCall('data.influxHint', input, asking)));
const cachedText = () => JSON.stringify(queryClient.getQueriesData({}));

test('a failure is not retried, and leaves the last value with its age', async () => {
  const target = aTarget();
  const readAt = wallNow();
  const { result } = show(target);
  await pass(60_000);

  target.request.mockResolvedValue(failure('unreachable'));
  await act(() => result.current.again());
  await pass(60_000);

  expect(result.current).toMatchObject({ value: 'first', readAt, error: { code: 'unreachable' } });
  expect(target.request).toHaveBeenCalledTimes(2);
});

test('a computer without a network keeps asking, and a hidden page does not', async () => {
  onlineManager.setOnline(false);
  const target = aTarget();
  show(target, { everyMs: 1_000 });
  await pass(2_500);
  expect(target.request).toHaveBeenCalledTimes(3);

  const hidden = vi.spyOn(document, 'hidden', 'get').mockReturnValue(true);
  act(invalidateShown);
  await pass(60_000);
  expect(target.request).toHaveBeenCalledTimes(3);

  hidden.mockRestore();
  await pass(1_000);
  expect(target.request).toHaveBeenCalledTimes(4);
});

test('a view never shows the answer of another target, even as the previous one', async () => {
  const silent = { request: () => new Promise(() => undefined) };
  const { result, rerender } = renderHook(
    (target) => useQuestion(target, hostCall('data.influxHint', null, { keeps: 'answer' }), { keepsPrevious: true }),
    { initialProps: aTarget() },
  );
  await pass(1);
  expect(result.current.value).toBe('first');

  rerender(silent);
  await pass(1);
  expect(result.current.value).toBeNull();
});

test('a login leaves the cache with its view, and a kept answer with its target', async () => {
  const target = aTarget();
  show(target, {}, 'http://ops:first-secret@influx');
  show(target, { keeps: 'answer' }, 'http://ops:second-secret@influx');
  await pass(1);
  cleanup();
  await pass(1);
  expect(cachedText().match(/\w+-secret/g)).toEqual(['second-secret']);

  forget(target);
  expect(cachedText()).not.toContain('secret');
});

test.each([
  ['always', 2, 2],
  ['if-failed', 1, 2],
  ['never', 1, 1],
])('after a change, %s makes %i calls in all, or %i if the first has failed', async (afterChange, good, bad) => {
  const targets = [aTarget(), { request: vi.fn(async () => failure('refused')) }];
  for (const target of targets) show(target, { afterChange });
  await pass(1);
  act(invalidateShown);
  await pass(1);
  expect(targets.map(({ request }) => request.mock.calls.length)).toEqual([good, bad]);
});

test('changes during a reading let it end, and cause one more', async () => {
  const first = { resolve: (_answer: unknown): void => undefined };
  const target = aTarget('after');
  target.request.mockReturnValueOnce(new Promise((resolve) => (first.resolve = resolve)));
  const { result } = show(target);
  await pass(1);

  act(invalidateShown);
  act(invalidateShown);
  expect(target.request).toHaveBeenCalledTimes(1);

  first.resolve(ok('before'));
  await pass(1);
  expect([result.current.value, target.request.mock.calls.length]).toEqual(['after', 2]);
});

test('a question that changes before it has settled is not sent', async () => {
  const target = aTarget();
  const { rerender } = renderHook(
    (text) => useQuestion(target, hostCall('scenario.check', { text }, { settleMs: 300 })),
    {
      initialProps: 'na',
    },
  );
  await pass(200);
  rerender('name');
  await pass(1_000);
  expect(target.request.mock.calls).toEqual([['scenario.check', { text: 'name' }]]);
});

test.each([
  ['unreachable', 'first'],
  ['not-found', null],
])('a view that opens again and is told %s shows the fallback %s', async (code, value) => {
  const target = aTarget();
  show(target, { keeps: 'fallback' });
  await pass(1);
  cleanup();
  await pass(1);

  target.request.mockResolvedValue(failure(code));
  const { result } = show(target, { keeps: 'fallback' });
  expect(result.current.value).toBeNull();
  await pass(1);
  expect(result.current).toMatchObject({ value, error: { code } });
});

test('many answers in the background are drawn together', async () => {
  const questions = Array.from({ length: 200 }, (_, at) => ({
    key: ['topic', at],
    read: async () => ok(at),
    settleMs: at + 1,
    isBackground: true,
  }));
  const target = aTarget();
  const draw = vi.fn(useQuestions);
  const { result } = renderHook(() => draw(target, questions, onlyValue));
  await pass(0);
  draw.mockClear();

  for (let step = 0; step < 60; step++) await pass(10);
  expect(result.current).toEqual(questions.map((_, at) => at));
  expect(draw).toHaveBeenCalledTimes(1);
});
