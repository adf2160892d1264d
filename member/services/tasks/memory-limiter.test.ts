import { afterEach, expect, test, vi } from 'vitest';
import { watchHeap } from '../../io/heap/heap.ts';
import { MemoryLimiter } from './memory-limiter.ts';

vi.mock('../../io/heap/heap.ts', () => ({ watchHeap: vi.fn() }));

afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

test.each(['is collected', 'stays for 30 s'])("a second task is stopped only if the first one's memory %s", (fate) => {
  vi.useFakeTimers();
  let finalize;
  vi.stubGlobal('FinalizationRegistry', function (callback) {
    return { register: (_run, id) => (finalize = () => callback(id)) };
  });
  const endLargest = vi.fn(() => ({ id: 'greedy', run: {} }));
  void new MemoryLimiter({ endLargest }, () => false);
  const [afterCollection] = vi.mocked(watchHeap).mock.lastCall;

  for (let count = 0; count < 10; count++) afterCollection(true);
  expect(endLargest).toHaveBeenCalledTimes(1);

  if (fate === 'is collected') finalize();
  else vi.advanceTimersByTime(30_000);
  afterCollection(true);
  expect(endLargest).toHaveBeenCalledTimes(1);
  afterCollection(true);
  expect(endLargest).toHaveBeenCalledTimes(2);
});

test('no task is stopped until the caches have nothing more to give up', () => {
  const endLargest = vi.fn();
  const shrinkCaches = vi
    .fn(() => false)
    .mockReturnValueOnce(true)
    .mockReturnValueOnce(true);
  void new MemoryLimiter({ endLargest }, shrinkCaches);
  const [afterCollection] = vi.mocked(watchHeap).mock.lastCall;

  afterCollection(false);
  expect(shrinkCaches).not.toHaveBeenCalled();

  for (let count = 0; count < 3; count++) afterCollection(true);
  expect(endLargest).not.toHaveBeenCalled();

  afterCollection(true);
  expect(endLargest).toHaveBeenCalledTimes(1);
});
