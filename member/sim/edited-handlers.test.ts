/** No edit of a script's handlers loses a level that a receiver lacks, or credits it to another one (rule D18). */
import { describe, expect, test } from 'vitest';
import type { HandlerSpec } from '../alerts/model/event.ts';
import { nobody } from '../alerts/model/notes.ts';
import type { ReceiverFault } from './sim-receiver.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const alert = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)`;
const [ok, warning, critical] = [1, 4, 9];

/** `hosts` are those of the handlers' URLs, in their order. */
function script(hosts: string): string {
  const posts = hosts.split(' ').map((host) => `.post('http://${host}')`);
  return `${alert}.id('{{ index .Tags "h" }}').stateChangesOnly()${posts.join('')}`;
}

async function open(count: number, first: string, sharing = [0, 1, 2]) {
  const bench = await TaskBench.open(count, { t: first }, { sharing });
  const { cluster } = bench;
  await bench.feed(20, { a: ok });

  return {
    bench,
    cluster,
    refuse: (host: string, mode: ReceiverFault['mode']) =>
      cluster.world.receiver.faults.add({ mode, member: null, handler: null, url: `http://${host}` }),
    got: (host: string) =>
      cluster.deliveries.filter(({ url }) => url === `http://${host}`).map(({ event }) => event.level),
    edit: async (hosts: string, value: number, apartSeconds = 0, firstMember = 0) => {
      for (let step = 0; step < count; step++) {
        cluster.define('t', script(hosts), [(firstMember + step) % count]);
        await bench.feed(apartSeconds, { a: value });
      }
    },
  };
}

/** `bad` is corrected to `a`. */
const edits = [
  ['bad', 'a b'],
  ['bad', 'b a'],
  ['bad b', 'a'],
  ['b bad', 'a'],
  ['bad b', 'b a'],
  ['b bad', 'a b'],
  ['bad b', 'b2 a'],
] as const;
const modes = ['status-404', 'wrong-key', 'down'] as const;
const cases = edits.flatMap(([before, after]) => modes.map((mode) => ({ before, after, mode })));

describe.for([1, 3])('with %i members', (count) => {
  test.for(cases)('the page arrives after $mode, if $before becomes $after', async ({ before, after, mode }) => {
    const { bench, cluster, refuse, got, edit } = await open(count, script(before));
    refuse('bad', mode);
    await bench.feed(8, { a: critical });
    await edit(after, critical);
    await bench.feed(40, { a: critical });

    expect(got('a')).toEqual(['CRITICAL']);
    expect(got('b')).toEqual(`${before} ${after}`.split(' ').includes('b') ? ['CRITICAL'] : []);
    expect(cluster.member(0).topics.firing()).toMatchObject([{ delivery: 'delivered' }]);
  });

  test.for(cases)('the OK arrives after $mode, if $before becomes $after', async ({ before, after, mode }) => {
    const { bench, refuse, got, edit } = await open(count, script(before));
    await bench.feed(3, { a: critical });
    refuse('bad', mode);
    await bench.feed(8, { a: ok });
    await edit(after, ok);
    await bench.feed(40, { a: ok });

    expect(got('a')).toEqual(['OK']);
  });

  test('two wrong URLs are corrected and swapped', async () => {
    const { bench, refuse, got, edit } = await open(count, script('bad worse'));
    refuse('bad', 'status-404');
    refuse('worse', 'status-404');
    await bench.feed(8, { a: critical });
    await edit('b a', critical);
    await bench.feed(40, { a: critical });

    expect([got('a'), got('b')]).toEqual([['CRITICAL'], ['CRITICAL']]);
  });

  test('a refused OK arrives when the edit that has caused it is taken back', async () => {
    const { bench, refuse, got, edit } = await open(count, script('a'));
    refuse('bad', 'wrong-key');
    await bench.feed(8, { a: critical });
    await edit('bad', critical);
    await bench.feed(8, { a: critical });
    await bench.feed(8, { a: ok });
    await edit('a', ok);
    await bench.feed(40, { a: ok });

    expect(got('a')).toEqual(['CRITICAL', 'OK']);
  });

  test("another receiver's acceptance never makes a refused page look delivered", async () => {
    const { bench, cluster, refuse, edit } = await open(count, script('bad b'));
    refuse('bad', 'wrong-key');
    refuse('worse', 'wrong-key');
    await bench.feed(8, { a: critical });
    await edit('b worse', critical);
    await bench.feed(40, { a: critical });
    const again = cluster.member(0).history.sendRefused({ topic: 'script:t', handler: 'post-1' }, nobody);
    await cluster.finish(again);
    await bench.feed(10, { a: critical });

    expect(await again).toMatchObject({ value: { queued: [{ id: 'a', level: 'CRITICAL' }] } });
    expect(cluster.member(0).topics.firing()).toMatchObject([{ delivery: 'failing', failure: { handler: 'post-1' } }]);
  });

  test('a handler is corrected and another one added while the members are down', async () => {
    const { bench, cluster, refuse, got } = await open(count, script('bad'));
    refuse('bad', 'wrong-key');
    await bench.feed(8, { a: critical });
    const members = [...Array(count).keys()];
    for (const member of members) cluster.stop(member);
    cluster.define('t', script('b a'));
    for (const member of members) await cluster.start(member);
    await bench.feed(60, { a: critical });

    expect(got('a')).toEqual(['CRITICAL']);
  });

  test('a handler that each member serves by itself is corrected and moved', async () => {
    const { bench, refuse, got, edit } = await open(count, script('bad b'), []);
    refuse('bad', 'wrong-key');
    await bench.feed(8, { a: critical });
    await edit('b a', critical);
    await bench.feed(40, { a: critical });

    expect([got('a').length, got('b').length]).toEqual([count, count]);
  });

  test.for(['status-404', 'down'] as const)(
    "a topic's handler is deleted after %s, and defined again",
    async (mode) => {
      const { bench, cluster, refuse, got } = await open(count, alert + byHost);
      const { handlers } = cluster.member(0);
      const pager: HandlerSpec = { topic: 'alerts', id: 'pager', kind: 'post', options: null, match: '' };
      await cluster.finish(handlers.create({ ...pager, options: { url: 'http://bad' } }));
      refuse('bad', mode);
      await bench.feed(3, { a: critical });
      await cluster.finish(handlers.delete('alerts', 'pager'));
      await bench.feed(40, { a: critical });
      await cluster.finish(handlers.create({ ...pager, options: { url: 'http://a' } }));
      await bench.feed(40, { a: critical });

      expect(got('a')).toEqual(['CRITICAL']);
    },
  );
});

describe.for([0, 1, 2])('members are edited one by one, from member %i on', (first) => {
  const timings = [1, 8, 14, 18].flatMap((after) => [3, 5].map((apart) => ({ after, apart })));

  test.for(timings)('$apart s apart, $after s after a refused page', async ({ after, apart }) => {
    const { bench, refuse, got, edit } = await open(3, script('bad b'));
    refuse('bad', 'status-404');
    await bench.feed(after, { a: critical });
    await edit('b a', critical, apart, first);
    await bench.feed(40, { a: critical });

    expect(new Set(got('a'))).toEqual(new Set(['CRITICAL']));
    expect(got('b')).toEqual(['CRITICAL']);
  });

  test.for(timings)('$apart s apart, $after s after a refused OK', async ({ after, apart }) => {
    const { bench, refuse, got, edit } = await open(3, script('b bad'));
    await bench.feed(3, { a: critical });
    refuse('bad', 'status-404');
    await bench.feed(after, { a: ok });
    await edit('a b', ok, apart, first);
    await bench.feed(40, { a: ok });

    expect(new Set(got('a'))).toEqual(new Set(['OK']));
  });

  test('a backlog stays whole and in order when its handler is moved', async () => {
    const { bench, cluster, refuse, got, edit } = await open(3, script('a b'));
    refuse('a', 'down');
    for (const value of [critical, ok, warning]) await bench.feed(3, { a: value });
    await edit('b a', warning, 4, first);
    cluster.world.receiver.faults.clear();
    await bench.feed(90, { a: warning });

    expect(got('a')).toEqual(['CRITICAL', 'OK', 'WARNING']);
    expect(got('b')).toEqual(['CRITICAL', 'OK', 'WARNING']);
  });
});

test.for([18, 20])('a waiting OK stays before its own next page if a handler is added (%i s)', async (seconds) => {
  const { bench, cluster, refuse, got, edit } = await open(3, script('a'));
  await bench.feed(4, { a: critical });
  refuse('a', 'down');
  for (const value of [ok, critical]) await bench.feed(5, { a: value });
  await edit('a b', critical);
  await bench.feed(seconds + 9, { a: critical });
  cluster.world.receiver.faults.clear();
  await bench.feed(70, { a: critical });

  expect(got('a')).toEqual(['CRITICAL', 'OK', 'CRITICAL']);
});

test.for([30, 34, 38])("a member's backlog from before its upgrade ends on no old level (%i s)", async (seconds) => {
  const sharing = [0];
  const { bench, cluster, refuse, got } = await open(2, script('a'), sharing);
  refuse('a', 'down');
  await bench.feed(5, { a: critical });
  cluster.stop(1);
  await bench.feed(2, { a: critical });
  sharing.push(1);
  await cluster.start(1);

  await bench.feed(8, { a: critical });
  await bench.feed(seconds - 8, { a: ok });
  cluster.world.receiver.faults.clear();
  await bench.feed(70, { a: ok });
  expect(got('a').join()).toMatch(/^(CRITICAL,)+OK$/);
});
