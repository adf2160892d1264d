import { expect, onTestFinished, test, vi } from 'vitest';
import { LineProtocolParser } from '../../influx/line-protocol/parse.ts';
import { Intake } from './intake.ts';
import { WriteQueue } from './write-queue.ts';

const target = { database: 'd', retentionPolicy: 'r', precision: 's' } as const;
const accepted = { ok: true, value: { error: null, bad: [] } };
const line = (host: string | number, time: number): string => `m,host=${host} v=1 ${time}\n`;

/** Two tasks, so that the intake can pause between them. `seen` has the times of each body that the last one gets. */
function scene({ waitingBytesLimit = 1e9, costMs = 0 } = {}) {
  const state = { nowMs: 0, backlog: 0, nowNs: 0n, mustWait: false };
  const seen: string[] = [];
  const nothing = (): void => undefined;
  const runner = {
    hasTargets: () => true,
    beginWrite: () => ['first', 'last'],
    countIngress: nothing,
    backlog: () => state.backlog,
    deliver(task, { blocks }) {
      state.nowMs += costMs;
      if (task === 'last') seen.push(blocks.map(({ seconds, length }) => seconds.subarray(0, length).join()).join(' '));
    },
  };
  const nowMs = (): number => state.nowMs;
  const queue = new WriteQueue({
    parser: new LineProtocolParser(),
    intake: new Intake({
      runner,
      now: nowMs,
      wallMs: Date.now,
      received: nothing,
      written: nothing,
      tap: nothing,
      settled: nothing,
    }),
    isRead: () => true,
    onGap: () => seen.push('gap'),
    nowMs,
    nowNs: () => state.nowNs,
    mustWait: () => state.mustWait,
    waitingBytesLimit,
    resentBytesLimit: 1e6,
  });
  const add = (text: string, userAgent = 'Telegraf/1.39.3', more = {}) =>
    queue.add({
      ...target,
      body: Buffer.from(text),
      userAgent,
      connection: {},
      hasLeft: () => false,
      allowsPartial: true,
      ...more,
    });
  const burst = (hosts: number) => Promise.all(Array.from({ length: hosts }, (_, host) => add(line(host, 1))));
  return { state, seen, queue, add, burst };
}

test.each([0, 10])(
  'only reports of different hosts to one place share a block (%i ms for each task)',
  async (costMs) => {
    const { add, seen, queue } = scene({ costMs });
    await Promise.all([
      add(line('a', 1)),
      add(line('b', 2), 'InfluxDBClient'),
      add(line('a', 3)),
      add(line('c', 4), 'curl'),
      add(line('d', 5)),
      add(line('e', 6), undefined, { database: 'other' }),
    ]);
    expect(seen).toEqual(['1,2', '3', '4', '5', '6']);
    await expect.poll(() => queue.statistic().values).toMatchObject({ answered: 6, waiting: 0 });
  },
);

test('only the write with an invalid line gets the error', async () => {
  const { add, seen } = scene();
  const [good, bad] = await Promise.all([add(line('a', 1)), add(`${line('b', 2)}m v=`)]);
  expect([good, bad.value.error]).toEqual([accepted, "unable to parse 'm v=': missing field value"]);
  expect(seen).toEqual(['1', '2']);
});

test("drops Telegraf's resent lines, even while the first copy waits, and nobody else's", async () => {
  const { add, seen, queue } = scene();
  const abandoned = add(line('a', 1), 'telegraf', { hasLeft: () => true });
  await Promise.all([abandoned, add(line('a', 1) + line('a', 2)), add(line('a', 2), 'curl')]);
  expect(seen).toEqual(['1', '2', '2']);
  expect(queue.statistic().values.resent_lines).toBe(1);
});

test('the lines of a write that was rejected as a whole are taken when they come again', async () => {
  const { add, seen } = scene();
  await add(`${line('a', 1)}bad`, undefined, { allowsPartial: false, hasLeft: () => true });
  expect(seen).toEqual([]);
  await add(line('a', 1));
  expect(seen).toEqual(['1']);
});

test('a report lingers for others, unless its writer is in a hurry', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { add, seen, state } = scene();
  const connections = { a: {}, b: {} };
  const report = async (host: 'a' | 'b', time: number, thenMs: number) => {
    void add(line(host, time), undefined, { connection: connections[host] });
    state.nowMs += thenMs;
    await vi.advanceTimersByTimeAsync(thenMs);
  };
  await report('a', 1, 5);
  await report('b', 2, 5);
  state.nowMs += 10_000;
  await report('a', 3, 90);
  await report('b', 4, 14);
  await report('a', 5, 1);
  expect(seen).toEqual(['1', '2', '3,4', '5']);
});

test('a burst is accepted', async () => {
  expect(await scene().burst(3_000)).toEqual(Array.from({ length: 3_000 }, () => accepted));
});

test('while many writes are late, only Telegraf is refused, and the tasks hear of the gap', async () => {
  const { add, burst, seen, state, queue } = scene();
  const waiting = burst(20);
  state.nowMs = 5_001;
  const report = line('a', 2) + line('a', 3);
  expect((await add(report)).error).toBe(
    'this member is overloaded: 20 writes are waiting, some for more than 5 s; try again later',
  );
  expect(queue.addNow(target, Buffer.from(report))).toBe('declined');
  const others = [add(line('b', 4), 'InfluxDBClient'), add(line('c', 5), 'curl')];
  expect(await Promise.all(others)).toEqual([accepted, accepted]);
  expect((await waiting).every(({ ok }) => ok)).toBe(true);
  expect(await add(report)).toEqual(accepted);
  expect(seen).toEqual(['gap', `${'1,'.repeat(19)}1`, 'gap', '4', '5', '2,3']);
  expect(queue.statistic().values).toMatchObject({ refused: 1, refused_points: 2, answered: 23, wait_ms: 100_020 });
});

test('a subscription is refused when the waiting writes fill their memory', async () => {
  const { add, burst } = scene({ waitingBytesLimit: 1e6 });
  const waiting = burst(250);
  expect((await add(line('a', 2), 'InfluxDBClient')).error).toContain('1 MB of writes are waiting');
  await waiting;
  expect(await add(line('a', 2), 'InfluxDBClient')).toEqual(accepted);
});

test("one task's backlog delays the answers, but takes no data from the other tasks", async () => {
  const { add, burst, seen, state } = scene();
  state.backlog = 1e6;
  const waiting = burst(20);
  await expect.poll(() => seen).toHaveLength(1);
  state.nowMs = 60_000;
  const next = add(line('a', 2));
  await expect.poll(() => seen[1]).toBe('2');
  state.backlog = 0;
  await waiting;
  expect(await next).toEqual(accepted);
});

test('a write waits until the member knows which time to give its points', async () => {
  const { state, seen, queue, add } = scene();
  state.mustWait = true;
  expect(queue.addNow(target, Buffer.from('m v=1'))).toBe('declined');
  const written = add('m v=1', 'curl');
  await new Promise(setImmediate);
  Object.assign(state, { mustWait: false, nowNs: 7_000_000_000n });
  await written;
  expect(seen).toEqual(['7']);
});
