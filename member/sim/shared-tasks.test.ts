/** Shared tasks under faults (rule D46). The oracle draws many more, in `oracle/saves.ts`. */
import { expect, test } from 'vitest';
import { spareScript } from './oracle/saver.ts';
import { isolate } from './silence-run.ts';
import { source } from './sim-tasks.ts';
import { TaskCluster } from './task-cluster.ts';

const all = [0, 1, 2];
const delayPerMemberMs = 10_000;

async function open() {
  const cluster = await TaskCluster.open(3, 1, { sharesTasks: true, delayPerMemberMs });
  await cluster.world.run(1_000);
  const api = (member: number) => cluster.catalog(member).shared.api;
  const save = (member: number, script: string, status = 'enabled') =>
    cluster.finish(api(member).replaceTask('t', { script, dbrps: [source], status }));
  const running = () => all.map((member) => cluster.heldTasks(member)[0]?.running ?? null);
  return { cluster, api, save, running };
}

test('all members run a task when its save is answered', async () => {
  const { save, running } = await open();
  await save(1, spareScript('a'));
  expect(running()).toEqual(all.map(() => spareScript('a')));
});

test('a frozen member holds a save up for a second', async () => {
  const { cluster, save } = await open();
  cluster.process(2).freeze();
  const askedMs = cluster.world.nowMs;
  await save(0, spareScript('a'));
  expect(cluster.world.nowMs - askedMs).toBeLessThan(1_100);
});

test('a member that is cut off refuses saves but enables, and that undoes nothing', async () => {
  const { cluster, api, save, running } = await open();
  await save(0, spareScript('a'), 'disabled');
  isolate(cluster, 2);
  await cluster.world.run(15_000);
  await expect(save(2, spareScript('b'))).rejects.toThrow(/reaches only 1 of 3 members.*add a silence/);
  await cluster.finish(api(0).deleteTask('t'));
  await cluster.finish(api(2).patchTask('t', { status: 'enabled' }));
  await cluster.finish(api(2).patchTask('t', { status: 'enabled' }));
  await expect(cluster.finish(api(2).patchTask('t', { script: spareScript('a') }))).rejects.toThrow('reaches only');
  expect(running()).toEqual([null, null, spareScript('a')]);
  cluster.world.network.healAll();
  await cluster.world.run(30_000);
  expect(all.map((member) => cluster.heldTasks(member))).toEqual([[], [], []]);
});

test('a member from a backup never starts what was deleted or replaced since, and sets nothing aside', async () => {
  const { cluster, api, save } = await open();
  await save(2, spareScript('a'));
  const restore = cluster.backup(2);
  for (const version of ['b', 'c']) await save(0, spareScript(version));
  await cluster.finish(api(1).deleteTask('t'));
  cluster.crash(2);
  restore();
  cluster.catalogEvents.length = 0;
  // The others are slow to answer.
  for (const other of [0, 1]) cluster.process(other).freeze();
  await cluster.boot(2);
  await cluster.world.run(4_000);
  for (const other of [0, 1]) cluster.process(other).thaw();
  await cluster.world.run(30_000);
  expect(cluster.catalogEvents).toMatchObject([{ member: 2, script: null }]);
  expect(cluster.world.setAside).toEqual([]);
});

test('members that start together wait only for each other, and one alone waits at most a delay', async () => {
  const { cluster, save, running } = await open();
  await save(0, spareScript('a'));
  for (const member of all) cluster.crash(member);
  let startMs = cluster.world.nowMs;
  await cluster.boot(0);
  await cluster.world.run(20_000, () => cluster.isReady(0));
  expect(cluster.world.nowMs - startMs).toBeCloseTo(delayPerMemberMs, -2);
  cluster.crash(0);
  startMs = cluster.world.nowMs;
  for (const member of all) await cluster.boot(member);
  await cluster.world.run(10_000, () => all.every((member) => cluster.isReady(member)));
  expect(cluster.world.nowMs - startMs).toBeLessThan(2_000);
  expect(running()).toEqual(all.map(() => spareScript('a')));
});

test('of two simultaneous saves, one runs everywhere and the other is set aside', async () => {
  const { cluster, api, save, running } = await open();
  await save(0, spareScript('a'));
  const scripts = [spareScript('b'), spareScript('c')];
  const saves = scripts.map((script, member) => api(member).replaceTask('t', { script, dbrps: [source] }));
  await cluster.finish(Promise.all(saves).then(([first]) => first));
  await cluster.world.run(1_000);
  const [winner] = running();
  expect(running()).toEqual([winner, winner, winner]);
  const kept = new Set(cluster.world.setAside.map(({ task }) => task.script));
  expect([...kept]).toEqual(scripts.filter((script) => script !== winner));
});
