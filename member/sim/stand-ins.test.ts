/** A member that can't send an event never completes it for the others (rule D18). */
import { expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const script = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)${byHost}`;
const bus = { topic: 'alerts', id: 'bus', kind: 'kafka', options: null, match: '' };

/** The members of these ranks can't prepare the handler. */
async function open(unable: readonly number[], spec = bus) {
  const bench = await TaskBench.open(3, { t: script });
  const { cluster } = bench;
  const ranked = cluster.ranked('alerts');
  for (const rank of unable) cluster.unprepared(ranked[rank]).add(`alerts/${spec.id}`);
  await cluster.finish(cluster.member(0).handlers.create(spec));
  const got = (handler = `alerts/${spec.id}`) =>
    cluster.deliveries
      .filter((one) => one.handler === handler)
      .map(({ event, member }) => `${event.level} from ${ranked.indexOf(Number(member.slice(1)))}`);
  return { bench, cluster, ranked, got };
}

test.for([
  { unable: [0], sender: 1 },
  { unable: [0, 1], sender: 2 },
  { unable: [1], sender: 0 },
])('if the owners $unable lack the service, the owner of rank $sender sends', async ({ unable, sender }) => {
  const { bench, got } = await open(unable);
  await bench.write(0, { a: 9 });
  await bench.write(1, { a: 0 }, undefined, 15_000);
  expect(got()).toEqual([`CRITICAL from ${sender}`, `OK from ${sender}`]);
  expect(got('alerts/post')).toEqual(['CRITICAL from 0', 'OK from 0']);
});

test('a corrected configuration revives the handler', async () => {
  const { bench, cluster, ranked, got } = await open([0]);
  cluster.unprepared(ranked[0]).clear();
  cluster.member(ranked[0]).handlers.reconfigure();
  await bench.write(0, { a: 9 }, undefined, 500);
  expect(got()).toEqual(['CRITICAL from 0']);
});

test('keeps every change for the owners that are down', async () => {
  const { bench, cluster, ranked, got } = await open([0]);
  for (const index of ranked.slice(1)) cluster.crash(index);
  await bench.wait(15_000);
  await bench.write(0, { a: 9 });
  await bench.write(1, { a: 0 }, undefined, 15_000);
  await cluster.start(ranked[1]);
  await bench.wait(20_000);
  expect(got()).toEqual(['CRITICAL from 1', 'OK from 1']);
});

test('says that it has given up if no owner has the service', async () => {
  const { bench, cluster, got } = await open([0, 1, 2]);
  await bench.write(0, { a: 9 }, undefined, 15_000);
  const backlogs = [0, 1, 2].flatMap((index) => cluster.member(index).topics.handlerBacklogs());
  expect(got()).toEqual([]);
  expect(backlogs.filter(({ givenUp }) => givenUp.count > 0)).toMatchObject([
    { handler: 'bus', givenUp: { count: 1 } },
  ]);
});

test('a stand-in follows an alert until its recovery', async () => {
  const { bench, got } = await open([0], { ...bus, options: { 'until-ok': true }, match: 'level() == CRITICAL' });
  for (const [second, a] of [4, 9, 4, 0, 4].entries()) await bench.write(second, { a }, undefined, 10_000);
  expect(got()).toEqual(['CRITICAL from 1', 'WARNING from 1', 'OK from 1']);
});

test.for(['publish', 'aggregate'])('another owner runs a %s handler', async (kind) => {
  const options = kind === 'publish' ? { topics: ['next'] } : { id: 'sum', topic: 'next', interval: 1e9 };
  const { bench, cluster, got } = await open([0], { ...bus, kind, options });
  await cluster.finish(cluster.member(0).handlers.create({ ...bus, topic: 'next', kind: 'post' }));
  await bench.write(0, { a: 9 }, undefined, 15_000);
  expect(got('next/bus').map((text) => text.split(' ')[0])).toEqual(['CRITICAL']);
});
