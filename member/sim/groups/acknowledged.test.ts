/** What a group still sends once its alerts are acknowledged, and what the answer says about that (rule D39). */
import { expect, test } from 'vitest';
import { outlookText } from '../../api/group-outlook-text.ts';
import { byHost, from, TaskBench } from '../testing/task-bench.ts';

const ada = { login: 'ada', author: '' };
const group = (topic: string, target: string) => {
  const options = { by: [], topic: target, wait: '2s', interval: '5s', remind: '20s' };
  return { topic, id: 'g', kind: 'group', options, match: '' };
};

async function open(count: number, ...handlers: object[]) {
  const script = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)${byHost.replace('alerts', 'hosts')}`;
  const bench = await TaskBench.open(count, { t: script });
  const { cluster } = bench;
  for (const handler of handlers) await cluster.finish(cluster.member(0).handlers.create(handler));
  const acknowledge = (id: string, topic = 'hosts'): readonly string[] => {
    const { silences, topics } = cluster.member(count - 1);
    cluster.world.track(silences.acknowledge([{ topic, id }], ada), () => undefined);
    return topics.groupsOf([{ topic, id }]).map(outlookText);
  };
  const remindersIn = async (seconds: number, values: Record<string, number>): Promise<number> => {
    const before = cluster.deliveries.length;
    await bench.feed(seconds, values);
    return cluster.deliveries.slice(before).filter(({ event }) => event.message.startsWith('Reminder')).length;
  };
  return { bench, acknowledge, remindersIn };
}

test.for([1, 3])(
  'with %i members, a group reminds until its last alert is acknowledged, and again once one changes',
  async (count) => {
    const { bench, acknowledge, remindersIn } = await open(count, group('hosts', 'alerts'));
    await bench.feed(5, { a: 9, b: 9 });
    expect(acknowledge('a')).toEqual([
      'The group hosts:g goes on reminding every 20 s, for 1 alert that is not acknowledged.',
    ]);
    expect(await remindersIn(45, { a: 9, b: 9 })).toBe(2);
    expect(acknowledge('b')).toEqual(['The group hosts:g sends no reminders now, but still reports changes.']);
    await bench.wait(500);
    await bench.restart(0, 'crash');
    expect(await remindersIn(60, { a: 9, b: 9 })).toBe(0);
    expect(await remindersIn(30, { a: 9, b: 4 })).toBe(1);
  },
);

test('an alert that is acknowledged while its group waits is still reported, and the answer says so', async () => {
  const { bench, acknowledge } = await open(1, group('hosts', 'alerts'));
  await bench.feed(1, { a: 9 });
  expect(acknowledge('a')[0]).toMatch(/^The group hosts:g will still report this level. It sends no reminders/);
  await bench.feed(60, { a: 9 });
  expect(bench.told()).toEqual(['hosts:g=CRITICAL']);
});

test('an acknowledgement counts for a group behind a publish handler', async () => {
  const publish = { topic: 'hosts', id: 'on', kind: 'publish', options: { topics: ['all'] }, match: '' };
  const { bench, acknowledge, remindersIn } = await open(1, publish, group('all', 'alerts'));
  await bench.feed(5, { a: 9 });
  expect(acknowledge('a')).toEqual(['The group all:g sends no reminders now, but still reports changes.']);
  expect(await remindersIn(45, { a: 9 })).toBe(0);
});

test('the answer also names the group of a group', async () => {
  const { bench, acknowledge, remindersIn } = await open(1, group('hosts', 'racks'), group('racks', 'alerts'));
  await bench.feed(8, { a: 9 });
  expect(acknowledge('a')[1]).toContain('The group racks:g goes on reminding');
  expect(await remindersIn(25, { a: 9 })).toBe(1);
  acknowledge('racks:g', 'alerts');
  expect(acknowledge('a')[1]).toBe('The group racks:g is acknowledged too.');
  expect(await remindersIn(45, { a: 9 })).toBe(0);
});
