/**
 * Tests exactly-once delivery on real processes, with redundancy 2 and a `delay-per-member` of 2 s. Without a fault, an
 * event is delivered once. If the first owner is killed or frozen just before the event, the second owner delivers it
 * once. Inline handlers deliver once per member. `FAILOVER_RUNS` sets the number of rounds (use 20 before a release).
 */
import { expect, test } from '@playwright/test';
import { until } from '../member/io/testing/until.ts';
import { fault, startLab, type LabProcess } from './fixtures/lab-process.ts';
import {
  allAlive,
  clusterTopics,
  clusterView,
  defineInboxHandler,
  defineTask,
  deliveries,
  ownersOf,
  write,
} from './fixtures/member-api.ts';
import { reportTime } from './fixtures/timing.ts';

const runs = Number(process.env['FAILOVER_RUNS'] ?? 3);
const delayMs = 2000;

const script = (topic: string): string => `
stream
    |from()
        .measurement('failover')
        .groupBy('host')
    |alert()
        .id('{{ index .Tags "host" }}')
        .crit(lambda: "value" > 90.0)
        .topic('${topic}')
`;

test.describe.configure({ mode: 'serial' });

let lab: LabProcess;
test.beforeAll(async () => {
  lab = await startLab([
    '--members',
    '3',
    '--data',
    'none',
    '--redundancy',
    '2',
    '--set',
    'all.alert.delay-per-member=2s',
  ]);
  await defineTask(lab.ready.members, 'failover', script('failover'));
  await defineInboxHandler(lab, 'failover');
});
test.afterAll(async () => lab?.stop());

const apis = (): string[] => lab.ready.members.map(({ api }) => api);
const point = (host: string, value: number, atMs: number): string =>
  `failover,host=${host} value=${value} ${atMs}000000`;

let markers = 0;

/** Waits until no duplicate can arrive: a later alert has passed through these members, and none of them holds an event. */
async function drained(running: readonly string[]): Promise<void> {
  const marker = `marker-${++markers}`;
  await write(running, point(marker, 95, Date.now()));
  await expect.poll(async () => (await deliveries(lab, 'failover')).some(({ id }) => id === marker)).toBe(true);
  for (const api of running)
    await expect.poll(async () => (await clusterTopics(api)).topics.filter(({ pending }) => pending > 0)).toEqual([]);
}

/** Waits for the first delivery, and for any duplicate. */
async function settled(
  host: string,
  running = apis(),
): Promise<{ readonly count: number; readonly by: readonly (string | null)[] }> {
  const of = async () =>
    (await deliveries(lab, 'failover')).filter(({ id, level }) => id === host && level === 'CRITICAL');
  await until(
    async () => (await of()).length > 0,
    30_000,
    () => `no delivery of ${host}`,
  );
  await drained(running);
  const records = await of();
  return {
    count: records.reduce((sum, { count }) => sum + count, 0),
    by: records.flatMap(({ by }) => by.map(({ member }) => member)),
  };
}

test('without a fault, 200 of 200 events are delivered once', async () => {
  const latencies: number[] = [];
  for (let i = 0; i < 200; i++) {
    const host = `calm-${i}`;
    const startedAt = Date.now();
    await write(apis(), point(host, 95, startedAt));
    const record = await until(
      async () => (await deliveries(lab, 'failover')).find(({ id }) => id === host),
      30_000,
      () => `no delivery of ${host}`,
    );
    const at = record.by[0]?.at ?? 0;
    latencies.push((typeof at === 'number' ? at : Date.parse(at)) - startedAt);
  }
  await drained(apis());
  const calm = (await deliveries(lab, 'failover')).filter(({ id }) => id.startsWith('calm-'));
  const sorted = latencies.toSorted((a, b) => a - b);
  const p99 = sorted[Math.ceil(sorted.length * 0.99) - 1] ?? Number.POSITIVE_INFINITY;
  expect({ events: calm.length, twice: calm.filter(({ count }) => count !== 1) }).toEqual({ events: 200, twice: [] });
  reportTime('p99 from write to delivery', p99, 100);
});

test(`the first owner is killed just before an alert, ${runs} times in a row: the second owner delivers once, after its delay`, async () => {
  test.setTimeout(runs * 60_000);
  for (let i = 0; i < runs; i++) {
    const [first, second] = await ownersOf(lab, apis()[0] ?? '', 'failover');
    if (first === undefined || second === undefined) throw new Error('redundancy 2 means two owners');
    expect((await fault(lab, 'crash', first.name)).code).toBe(0);
    const others = lab.ready.members.filter(({ name }) => name !== first.name).map(({ api }) => api);
    const host = `killed-${i}`;
    const startedAt = Date.now();
    await write(others, point(host, 95, startedAt));
    const { count, by } = await settled(host, others);
    const record = (await deliveries(lab, 'failover')).find(({ id }) => id === host);
    const at = record?.by[0]?.at ?? 0;
    const afterMs = (typeof at === 'number' ? at : Date.parse(at)) - startedAt;
    expect({ count, by }).toEqual({ count: 1, by: [second.id] });
    expect(afterMs).toBeGreaterThanOrEqual(delayMs - 20);
    reportTime('the second owner delivers', afterMs, 2 * delayMs);
    expect((await fault(lab, 'start', first.name)).code).toBe(0);
    await allAlive(apis(), 3, 40_000);
  }
});

test('the first owner frozen, then thawed: still exactly one delivery', async () => {
  for (let i = 0; i < Math.max(1, Math.floor(runs / 3)); i++) {
    const [first, second] = await ownersOf(lab, apis()[0] ?? '', 'failover');
    if (first === undefined || second === undefined) throw new Error('redundancy 2 means two owners');
    expect((await fault(lab, 'freeze', first.name)).code).toBe(0);
    const others = lab.ready.members.filter(({ name }) => name !== first.name).map(({ api }) => api);
    const host = `frozen-${i}`;
    await write(others, point(host, 95, Date.now()));
    const whileFrozen = await settled(host, others);
    expect((await fault(lab, 'thaw', first.name)).code).toBe(0);
    await allAlive(apis(), 3, 40_000);
    const afterThaw = await settled(host);
    expect([whileFrozen, afterThaw]).toEqual([
      { count: 1, by: [second.id] },
      { count: 1, by: [second.id] },
    ]);
  }
});

test('with inline handlers, one member delivers too', async () => {
  await defineTask(
    lab.ready.members,
    'inline',
    `stream|from().measurement('inline')|alert().id('one').crit(lambda: "value" > 90.0).post('${lab.ready.inbox}/t/inline')`,
  );
  await write(apis(), `inline value=95 ${Date.now()}000000`);
  const total = async (wanted: string): Promise<number> =>
    (await deliveries(lab, 'inline'))
      .filter(({ level }) => level === wanted)
      .reduce((sum, { count }) => sum + count, 0);
  await expect.poll(() => total('CRITICAL')).toBe(1);
  // A member sends an alert's events in order, so no copy can follow its OK.
  await write(apis(), `inline value=5 ${Date.now()}000000`);
  await expect.poll(() => total('OK')).toBe(1);
  expect(await total('CRITICAL')).toBe(1);
  expect((await clusterView(apis()[0] ?? '')).state).toBe('initialized');
});
