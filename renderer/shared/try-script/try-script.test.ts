import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { WorkerStandIn } from '../../testing/worker-stand-in.ts';
import type { TryInput } from './run-try.ts';
import { startSeeing, tryScript } from './try-script.ts';

const input = (script: string): TryInput => ({ script, type: null, nowMs: 1_600_000_000_000 });
const counting = `stream|from()|alert().crit(lambda: "v" > 1.0).topic('t')`;

let workers: { readonly asked: readonly string[]; isEnded: boolean }[] = [];

/** Never responds if the script contains `endless`. */
class WatchedWorker extends WorkerStandIn {
  readonly asked: string[] = [];
  isEnded = false;

  constructor() {
    super();
    workers.push(this);
  }

  override postMessage(given: TryInput): void {
    this.asked.push(given.script);
    if (!given.script.includes('endless')) super.postMessage(given);
  }

  override terminate(): void {
    super.terminate();
    this.isEnded = true;
  }
}

beforeEach(() => {
  workers = [];
  vi.stubGlobal('Worker', WatchedWorker);
  vi.useFakeTimers();
});
afterEach(async () => {
  // `tryScript` reuses its worker. Make it time out and discard the worker, so that the next test gets a new one.
  const last = tryScript(input('endless'));
  await vi.advanceTimersByTimeAsync(5_000);
  await last;
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test('shows what would fire, with variables as the API has them', async () => {
  const { outcome } = await tryScript({
    ...input(`var limit = 5.0\nstream|from()|alert().crit(lambda: "v" > limit).topic('t')`),
    vars: { limit: { type: 'float', value: 2 } },
    writes: [{ place: { db: 'telegraf', rp: 'autogen' }, points: 'm v=1\nm v=3\n' }],
  });
  expect(outcome).toMatchObject({ kind: 'shown', played: 2, alerts: [{ level: 'CRITICAL', fields: { v: 3 } }] });
});

test('says what is wrong with a variable', async () => {
  const { outcome } = await tryScript({ ...input(counting), vars: { limit: { type: 'float', value: 'x' } } });
  expect(outcome).toMatchObject({ kind: 'refused', message: 'invalid var limit: expected float value for type float' });
});

test('ends a worker that does not answer, and runs the next script in a new one', async () => {
  const [endless, next] = [tryScript(input('endless')), tryScript(input(counting))];
  await vi.advanceTimersByTimeAsync(5_000);
  expect((await endless).outcome).toMatchObject({
    kind: 'refused',
    message: 'stopped: the script did not finish within 5 s',
  });
  expect((await next).outcome.kind).toBe('shown');
  expect(workers.map(({ isEnded }) => isEnded)).toEqual([true, false]);
});

test('never runs a script that was cancelled while it waited', async () => {
  const done = vi.fn<() => void>();
  const first = tryScript(input(counting));
  const cancel = startSeeing(
    {
      question: { draft: { task: 't', script: 'stream|from()|log()', dbrps: [], vars: {} }, saved: null },
      sample: {},
      nowMs: 0,
    },
    done,
  );
  cancel();
  await first;
  await tryScript(input(counting));
  expect(done).not.toHaveBeenCalled();
  expect(workers.flatMap(({ asked }) => asked)).toEqual([counting, counting]);
});
