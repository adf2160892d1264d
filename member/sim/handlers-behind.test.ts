/** A handler is behind if it has failed to send an alert's current level, whatever came between (rule D42). */
import { describe, expect, test } from 'vitest';
import { silenceFor } from './silence-run.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const threshold = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5).category('c')${byHost}`;
const parent = `stream|from().measurement('p')|alert().crit(lambda: "v" > 0).inhibit('c').topic('parents')`;
const ada = { login: 'ada', author: '' };
const [ok, warning, critical] = [1, 4, 9];

async function open(count: number) {
  const bench = await TaskBench.open(count, { t: threshold, p: parent });
  const { cluster } = bench;
  const pager = { topic: 'alerts', id: 'pager', kind: 'post', options: null, match: '' };
  await cluster.finish(cluster.member(0).handlers.create(pager));
  const all = (read) => Array.from({ length: count }, (_, index) => read(cluster.member(index).topics));
  let second = 0;
  const write = async (...values: number[]) => {
    for (const value of values) await bench.write(++second, { a: value }, undefined, 2_000);
  };
  return {
    bench,
    cluster,
    write,
    refuse: async (value: number) => {
      cluster.world.receiver.faults.add({ mode: 'status-403', member: null, handler: 'alerts/pager' });
      await write(value);
      await bench.wait(15_000);
      cluster.world.receiver.faults.clear();
    },
    holdBack: async (how: string, ...values: number[]) => {
      if (how === 'inhibition') await bench.lines(++second, ['p v=1']);
      else await cluster.finish(cluster.member(0).silences.add(silenceFor(cluster, { topic: 'alerts' }, 20), ada));
      await bench.wait(500);
      await write(...values);
      await bench.lines(++second, ['p v=0'], undefined, 25_000);
      await write(values.at(-1));
    },
    sendRefused: async (index = 0) => {
      const before = cluster.deliveries.length;
      cluster.world.track(
        cluster.member(index).history.sendRefused({ topic: 'alerts', handler: 'pager' }, ada),
        () => {},
      );
      for (let step = 0; step < 500; step++) await bench.wait(10);
      return cluster.deliveries.slice(before).map(({ handler, event }) => `${handler} ${event.level}`);
    },
    recoveries: () =>
      new Set(
        all((topics) =>
          topics
            .refusedRecoveries()
            .map(({ handler, ids }) => `${handler} ${ids}`)
            .join(),
        ),
      ),
    deliveries: () => new Set(all((topics) => topics.firing().find(({ id }) => id === 'a')?.delivery)),
  };
}

describe.for([1, 3].flatMap((count) => ['silence', 'inhibition'].map((how) => [count, how])))(
  'with %i members and one %s',
  ([count, how]) => {
    test('a refused recovery is listed and sent again after the host has flapped, also after a crash', async () => {
      const { bench, write, refuse, holdBack, sendRefused, recoveries } = await open(count);
      await write(critical);
      await refuse(ok);
      await holdBack(how, critical, ok, warning, ok);
      await bench.wait(180_000);
      await bench.restart(0, 'crash');
      expect(recoveries()).toEqual(new Set(['pager a']));
      expect(await sendRefused()).toEqual(['alerts/pager OK']);
      expect(recoveries()).toEqual(new Set(['']));
      expect(await sendRefused()).toEqual([]);
    });

    test('a refused level is still failing when the alert returns to it unsent', async () => {
      const { cluster, refuse, holdBack, sendRefused, deliveries } = await open(count);
      await refuse(critical);
      await holdBack(how, warning, critical);
      if (count > 1) await cluster.replace(0);
      await cluster.world.run(5_000);
      expect(deliveries()).toEqual(new Set(['failing']));
      expect(await sendRefused()).toEqual(['alerts/pager CRITICAL']);
      expect(deliveries()).toEqual(new Set(['delivered']));
    });

    test('an accepted level is still delivered when the alert returns to it unsent', async () => {
      const { write, holdBack, sendRefused, deliveries } = await open(count);
      await write(critical);
      await holdBack(how, warning, critical);
      expect(deliveries()).toEqual(new Set(['delivered']));
      expect(await sendRefused()).toEqual([]);
    });

    test('a recovery is not sent again if a later one was accepted, or if it was never tried', async () => {
      const { write, refuse, holdBack, sendRefused, recoveries } = await open(count);
      await holdBack(how, critical, ok);
      expect(await sendRefused()).toEqual([]);
      await write(critical);
      await refuse(ok);
      await write(critical, ok);
      await holdBack(how, critical, ok);
      expect(recoveries()).toEqual(new Set(['']));
      expect(await sendRefused()).toEqual([]);
    });
  },
);

test('a member still knows after a restart that its losses were made good, until the next loss', async () => {
  const { bench, cluster, refuse, sendRefused } = await open(1);
  const watch = () =>
    cluster
      .member(0)
      .status.start({ tasks: () => [], warnings: () => [], notReadyReasons: () => [], load: () => ({}) });
  const isAllMadeGood = () => cluster.member(0).status.isAllMadeGood;
  watch();
  await refuse(critical);
  await bench.wait(10_000);
  expect(isAllMadeGood()).toBe(false);

  await sendRefused();
  await bench.wait(10_000);
  await bench.restart(0, 'crash');
  expect(isAllMadeGood()).toBe(true);

  watch();
  await refuse(warning);
  await bench.wait(10_000);
  await bench.restart(0, 'crash');
  expect(isAllMadeGood()).toBe(false);
});

test('a page that the receiver keeps failing stays failing while the owners take turns', async () => {
  const { bench, cluster, write, deliveries } = await open(3);
  cluster.world.receiver.faults.add({ mode: 'status-503', member: null, handler: 'alerts/pager' });
  await write(critical);
  await bench.wait(30_000);

  for (let second = 0; second < 120; second++) {
    await bench.wait(1_000);
    expect(deliveries()).toEqual(new Set(['failing']));
  }
});

test('a member that has missed the repair sends nothing twice, and stops listing the recovery', async () => {
  const { bench, cluster, write, refuse, sendRefused, recoveries } = await open(3);
  await write(critical);
  await refuse(ok);
  cluster.stop(0);
  await bench.wait(20_000);
  expect(await sendRefused(1)).toEqual(['alerts/pager OK']);
  // The notes that wait for a member are only in memory.
  await bench.restart(1);
  await bench.restart(2);
  await cluster.start(0);
  await bench.wait(20_000);
  const accepted = cluster.deliveries.length;
  await sendRefused(0);
  expect([cluster.deliveries.length, recoveries()]).toEqual([accepted, new Set([''])]);
});
