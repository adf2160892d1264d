/** A handler with `until-ok` gets an alert's changes from the first event that it matches until the recovery (rule D43). */
import { describe, expect, test } from 'vitest';
import type { HandlerSpec } from '../alerts/model/event.ts';
import { isolate, silenceFor } from './silence-run.ts';
import { TaskCluster } from './task-cluster.ts';

const script = (topic: string, more: string): string =>
  `stream|from().groupBy('h')|alert().id('{{ index .Tags "h" }}').warn(lambda: "v" > 3).crit(lambda: "v" > 5).topic('${topic}')${more}`;
const values = { OK: 1, WARNING: 4, CRITICAL: 6 } as const;
const options = { 'until-ok': true };
const pager: HandlerSpec = { topic: 'alerts', id: 'pager', kind: 'post', options, match: 'level() == CRITICAL' };

async function open(count: number, { handlers = [pager], topic = 'alerts', more = '' } = {}) {
  const cluster = await TaskCluster.open(count);
  for (const spec of handlers) await cluster.finish(cluster.member(0).handlers.create(spec));
  cluster.define('t', script(topic, more));
  await cluster.world.run(1_000);
  const write = async (value: number, to?: readonly number[]): Promise<void> => {
    cluster.write(`m,h=a v=${value} ${cluster.wallSeconds}`, to);
    await cluster.world.run(12_000);
  };
  const play = async (...levels: readonly (keyof typeof values)[]): Promise<void> => {
    for (const level of levels) await write(values[level]);
  };
  const paged = (): string =>
    cluster.deliveries.flatMap(({ handler, event }) => (handler === 'alerts/pager' ? [event.level] : [])).join(' ');
  return { cluster, write, play, paged };
}

describe.for([1, 3])('with %i members', (count) => {
  test('sends the changes of an alert that has paged, and nothing of one that has not', async () => {
    const { play, paged } = await open(count);
    await play('WARNING', 'OK', 'WARNING', 'CRITICAL', 'WARNING', 'WARNING', 'OK', 'WARNING', 'OK');
    expect(paged()).toBe('CRITICAL WARNING OK');
  });

  test('without the option, a handler gets only what it matches', async () => {
    const { play, paged } = await open(count, { handlers: [{ ...pager, options: { 'until-ok': false } }] });
    await play('CRITICAL', 'WARNING', 'OK');
    expect(paged()).toBe('CRITICAL');
  });

  test('still sends the recovery after all members have restarted', async () => {
    const { cluster, play, paged } = await open(count, { more: '.stateChangesOnly()' });
    await play('CRITICAL', 'WARNING');
    for (let index = 0; index < count; index++) cluster.crash(index);
    for (let index = 0; index < count; index++) await cluster.start(index);
    await play('OK');
    expect(paged()).toBe('CRITICAL WARNING OK');
  });

  test('sends no recovery of an alert that was silenced while it was critical', async () => {
    const { cluster, play, paged } = await open(count);
    await play('WARNING');
    const silence = silenceFor(cluster, { topic: 'alerts', tags: { h: 'a' } }, 3_600);
    await cluster.finish(cluster.member(0).silences.add(silence, { login: '', author: 'ada' }));
    await cluster.world.run(1_000);
    await play('CRITICAL', 'OK');
    expect(paged()).toBe('');
  });

  test('lets a publish handler pass the recovery on', async () => {
    const forward = { ...pager, topic: 'raw', kind: 'publish', options: { ...options, topics: ['alerts'] } };
    const { play, paged } = await open(count, { topic: 'raw', handlers: [forward, { ...pager, match: '' }] });
    await play('WARNING', 'CRITICAL', 'WARNING', 'OK', 'WARNING');
    expect(paged()).toBe('CRITICAL WARNING OK');
  });

  test('sends the recovery of a page that is still being retried', async () => {
    const { cluster, play, paged } = await open(count);
    cluster.world.receiver.faults.add({ mode: 'down', member: null, handler: null });
    await play('CRITICAL', 'WARNING', 'OK');
    cluster.world.receiver.faults.clear();
    await cluster.world.run(60_000);
    expect(paged()).toBe('CRITICAL WARNING OK');
  });

  test("follows an alert that only a repeat has matched, while another handler's receiver is down", async () => {
    const { cluster, write, paged } = await open(count, { handlers: [{ ...pager, match: '"v" > 8.0' }] });
    cluster.world.receiver.faults.add({ mode: 'down', member: null, handler: 'alerts/post' });
    for (const value of [6, 6, 9, 6, 6, 6, 1]) await write(value);
    expect(paged()).toBe('CRITICAL OK');
  });
});

test('the owner that takes over sends the recovery', async () => {
  const { cluster, play, paged } = await open(3);
  await play('CRITICAL', 'WARNING');
  cluster.crash(cluster.ranked('alerts')[0] ?? 0);
  await play('OK');
  expect(paged()).toBe('CRITICAL WARNING OK');
});

test('an alert that has paged on one side of a split recovers after it', async () => {
  const { cluster, write, play, paged } = await open(3, { more: '.stateChangesOnly()' });
  const [first = 0, second = 0, last = 0] = cluster.ranked('alerts');
  isolate(cluster, last);
  await write(values.CRITICAL, [last]);
  await write(values.WARNING, [last]);
  await write(values.WARNING, [first, second]);
  cluster.world.network.healAll();
  await cluster.world.run(60_000);
  await play('OK');
  expect(paged()).toMatch(/^CRITICAL (WARNING )+OK$/);
});
