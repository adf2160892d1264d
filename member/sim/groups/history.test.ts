/** What the history and Firing say about a group's messages (rule D42). */
import { describe, expect, test } from 'vitest';
import { resultText } from '../../api/history-text.ts';
import { historyPages } from '../read-history.ts';
import { r1, Racks } from '../testing/racks.ts';

const refusing = { mode: 'status-403', member: null, handler: null };

describe.for([1, 3])('with %i members', (count) => {
  const story = async ({ cluster }: Racks, topic: string) => {
    const pages = await historyPages(cluster, count - 1, { match: { topic, id: '', task: '', tags: {} } });
    return pages[0].entries
      .toReversed()
      .map(({ message, handlers }) => `${message} | ${handlers.map(resultText).join()}`);
  };
  const deliveries = ({ cluster }: Racks) =>
    Array.from(
      { length: count },
      (_, index) =>
        cluster
          .member(index)
          .topics.firing()
          .find(({ id }) => id === r1.id).delivery,
    );

  test('a refused update is an entry, is failing, and is named by the hosts that it reports', async () => {
    const racks = await Racks.open(count);
    await racks.set({ a: 9 });
    await racks.within(11);
    racks.cluster.world.receiver.faults.add(refusing);
    await racks.set({ b: 9 });
    await racks.set({ brief: 9 });
    await racks.set({ brief: 1 });
    await racks.within(75);
    await racks.bench.restart(count - 1);
    expect(deliveries(racks)).toEqual(Array(count).fill('failing'));
    expect(await story(racks, 'alerts')).toEqual([
      'rack=r1 is CRITICAL: 1 alert (a) | accepted',
      'rack=r1 is CRITICAL: 2 alerts (a, b) | refused: status 403',
    ]);
    const passed = `passed on to the group ${r1.id}`;
    expect(await story(racks, 'hosts')).toEqual([
      `a is CRITICAL | ${passed} (post: accepted)`,
      `b is CRITICAL | ${passed} (post: refused: status 403)`,
      `brief is CRITICAL | ${passed}, which has sent nothing about this change`,
      `brief is OK | ${passed}, which has sent nothing about this change`,
    ]);
  });

  test("an update that a pager's match leaves out doesn't hide that it has refused the level", async () => {
    const racks = await Racks.open(count);
    await racks.create({ topic: 'alerts', id: 'pager', kind: 'post', options: null, match: 'changed() == TRUE' });
    racks.cluster.world.receiver.faults.add({ ...refusing, handler: 'alerts/pager' });
    await racks.set({ a: 9 });
    await racks.within(30);
    await racks.set({ b: 9 });
    expect(await racks.within(60)).toEqual(['rack=r1 is CRITICAL: 2 alerts (a, b)']);
    expect(deliveries(racks)).toEqual(Array(count).fill('failing'));
  });
});
