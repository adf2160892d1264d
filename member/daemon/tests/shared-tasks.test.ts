/** Real members with `[cluster] share-tasks` (rule D46). Faults are tested in `sim/shared-tasks`, and by the oracle. */
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { belongingsOf } from '../belongings.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const on = { KAPACITOR_CLUSTER_SHARE_TASKS: 'true' };
const dbrps = [{ db: 'd', rp: 'r' }];
const script = (version: number) => `stream|from()|eval(lambda: ${version}).as('version')|httpOut('o')`;

async function cluster(environments = [on, on], prepare = async (_folder, _index) => undefined) {
  const folders = await Promise.all(environments.map(() => members.folder()));
  const processes = await Promise.all(folders.map((folder, at) => members.start(folder, [], environments[at])));
  const apis = folders.map(({ api }) => api);
  for (const [index, folder] of folders.entries()) await prepare(folder, index);
  for (const { ports } of folders.slice(1)) await apis[0].post('/cluster/members', { rpc: `127.0.0.1:${ports.rpc}` });
  return { apis, folders, processes };
}

/** Such as `2` for a stored version, `2 off` if it doesn't run, or `none`. */
async function stored(api, id: string): Promise<string> {
  const { status, text } = await api.ask('GET', `/tasks/${id}?script-format=raw`);
  if (status === 404) return 'none';
  const task = JSON.parse(text);
  return `${/lambda: (\d+)/.exec(task.script)?.[1]}${task.executing ? '' : ' off'}`;
}

const allHave = (apis, id: string, wanted: string) =>
  until(
    () => Promise.all(apis.map((api) => stored(api, id))),
    (all) => all.every((one) => one === wanted),
  );

async function running(api, id: string): Promise<number> {
  await api.write('m v=1');
  return (await api.get(`/tasks/${id}/o`)).series[0].values[0][1];
}

const warns = (api, text: string) =>
  until(
    async () => (await api.get('/cluster')).warnings.find((one) => one.includes(text)),
    (found) => found !== undefined,
  );

test('a save, a reload, a renaming and a deletion on any member reach all', async () => {
  const { apis } = await cluster();
  const [one, two] = apis;
  await one.define({ id: 'a', script: script(1) });
  await allHave(apis, 'a', '1');
  await two.patch('/tasks/a', { script: script(2) });
  await allHave(apis, 'a', '2');
  expect([await running(one, 'a'), await running(two, 'a')]).toEqual([1, 1]);

  await two.patch('/tasks/a', { status: 'disabled' });
  await allHave(apis, 'a', '2 off');
  await one.patch('/tasks/a', { status: 'enabled' });
  await allHave(apis, 'a', '2');
  expect([await running(one, 'a'), await running(two, 'a')]).toEqual([2, 2]);

  await two.define({ id: 'a', script: script(2) });
  const other = await two.ask('POST', '/tasks', { id: 'a', script: script(3), dbrps });
  expect([other.status, JSON.parse(other.text).error]).toEqual([400, 'task a already exists']);

  await one.patch('/tasks/a', { id: 'b' });
  await allHave(apis, 'b', '2');
  await allHave(apis, 'a', 'none');
  const none = { tasks: [], templates: [] };
  const view = { enabled: true, active: true, shared: { tasks: ['b'], templates: [] }, loaded: none };
  expect(await one.get('/cluster/shared-tasks')).toEqual(view);
  await two.delete('/tasks/b');
  await allHave(apis, 'b', 'none');
  const [deletion] = (await two.get('/cluster/events')).changes;
  expect(deletion).toMatchObject({ act: 'deleted', subject: 'b', shared: true });
  for (const api of apis) expect(await api.get('/cluster/removed')).toEqual({ removed: [] });
});

test("a template's save reloads its tasks everywhere, also those with a list of members", async () => {
  const { apis, folders } = await cluster();
  const [one, two] = apis;
  await one.post('/templates', { id: 'base', script: script(1) });
  await one.post('/tasks', { id: 'a', 'template-id': 'base', dbrps, status: 'enabled' });
  await allHave(apis, 'a', '1');
  const placed = { id: 'placed', members: [`127.0.0.1:${folders[1].ports.api}`] };
  await two.post('/tasks', { ...placed, 'template-id': 'base', dbrps, status: 'enabled' });
  await one.patch('/templates/base', { id: 'renamed', script: script(2) });
  await allHave(apis, 'a', '2');
  await allHave([two], 'placed', '2');
  expect([await running(one, 'a'), await running(two, 'a'), await running(two, 'placed')]).toEqual([2, 2, 2]);
  expect((await two.get('/tasks/placed'))['template-id']).toBe('renamed');
  expect(await stored(one, 'placed')).toBe('none');
  await one.delete('/tasks/placed');
  await two.patch('/tasks/placed', { members: [] });
  await allHave(apis, 'placed', '2');
});

test("a newcomer gets the cluster's tasks, sets its own versions aside, and shares none by itself", async () => {
  const { apis, folders } = await cluster([on, on], async ({ api }, index) => {
    for (const id of ['a', 'gone', `only-${index}`]) await api.define({ id, script: script(index) });
    if (index === 0) await api.delete('/tasks/gone');
  });
  const [one, two] = apis;
  await allHave(apis, 'only-0', '0');
  await allHave(apis, 'gone', 'none');
  expect([await running(two, 'a'), await stored(one, 'only-1')]).toEqual([0, 'none']);
  await warns(two, 'not shared with the other members yet: task/only-1');

  const folder = join(folders[1].dir, 'data/removed');
  await until(
    () => two.get('/cluster/removed'),
    ({ removed }) => removed.length === 2,
  );
  expect(await warns(two, 'displaced')).toContain(folder);
  const kept = readdirSync(folder).map((name) => JSON.parse(readFileSync(join(folder, name), 'utf8')).task);
  expect(kept).toMatchObject(['a', 'gone'].map((id) => ({ id, script: script(1) })));

  rmSync(folder, { recursive: true });
  await two.patch('/tasks/only-1', {});
  await allHave(apis, 'only-1', '1');
  expect((await two.get('/cluster')).warnings.join()).not.toMatch(/displaced|not shared/);
});

test('a member without the option keeps its tasks and is named, and follows once it has it', async () => {
  const { apis, folders, processes } = await cluster([on, {}]);
  const [one, two] = apis;
  await two.define({ id: 'a', script: script(2) });
  await one.define({ id: 'a', script: script(1) });
  for (const api of apis)
    await warns(api, `differ in share-tasks, so saved tasks don't reach 127.0.0.1:${folders[1].ports.api}`);
  expect(await stored(two, 'a')).toBe('2');
  await processes[1].end('SIGTERM');
  await members.start(folders[1], [], on);
  expect(await running(two, 'a')).toBe(1);
  await warns(two, 'displaced');
});

test('loaded tasks stay local, and -disable-tasks stops a shared one until it is corrected', async () => {
  const { apis, folders, processes } = await cluster();
  const [one, two] = apis;
  await one.define({ id: 'harmful', script: script(1) });
  await processes[1].end('SIGTERM');
  const load = join(folders[1].dir, 'load');
  mkdirSync(join(load, 'tasks'), { recursive: true });
  writeFileSync(join(load, 'tasks/a.tick'), `dbrp "d"."r"\n${script(2)}`);
  const loading = { ...on, KAPACITOR_LOAD_ENABLED: 'true', KAPACITOR_LOAD_DIR: load };
  await members.start(folders[1], ['-disable-tasks', 'harmful'], loading);
  expect([await stored(one, 'harmful'), await stored(two, 'harmful')]).toEqual(['1', '1 off']);
  expect((await two.get('/tasks/harmful')).error).toContain('-disable-tasks');

  await one.define({ id: 'a', script: script(1) });
  await one.delete('/tasks/harmful');
  await allHave(apis, 'harmful', 'none');
  await two.patch('/tasks/a', { script: `dbrp "d"."r"\n${script(3)}` });
  expect([await stored(one, 'a'), await stored(two, 'a')]).toEqual(['1', '3']);
  expect((await two.get('/cluster/shared-tasks')).loaded.tasks).toEqual(['a']);
});

test("a template's file only covers the shared template and its tasks", async () => {
  const { apis, folders, processes } = await cluster();
  const [one, two] = apis;
  await one.post('/templates', { id: 'base', script: script(1) });
  await one.post('/tasks', { id: 'a', 'template-id': 'base', dbrps, status: 'enabled' });
  await processes[1].end('SIGTERM');

  const load = join(folders[1].dir, 'load');
  mkdirSync(join(load, 'templates'), { recursive: true });
  writeFileSync(join(load, 'templates/base.tick'), script(2));
  const loading = { ...on, KAPACITOR_LOAD_ENABLED: 'true', KAPACITOR_LOAD_DIR: load };
  const covering = await members.start(folders[1], [], loading);
  await one.patch('/templates/base', { script: script(3) });
  expect(await running(two, 'a')).toBe(2);

  await covering.end('SIGTERM');
  rmSync(join(load, 'templates/base.tick'));
  await members.start(folders[1], [], loading);
  expect(await running(two, 'a')).toBe(3);
  expect((await two.get('/cluster/shared-tasks')).shared).toEqual({ tasks: ['a'], templates: ['base'] });
  expect(await two.get('/cluster/removed')).toEqual({ removed: [] });
});

test('changes from a time without the option are kept and named, until somebody saves again', async () => {
  const { apis, folders, processes } = await cluster();
  const [one, two] = apis;
  for (const id of ['a', 'b', 'c']) await one.define({ id, script: script(1) });
  await allHave(apis, 'c', '1');
  await processes[1].end('SIGTERM');

  const without = await members.start(folders[1]);
  await two.delete('/tasks/a');
  await two.patch('/tasks/b', { status: 'disabled' });
  await two.patch('/tasks/c', { script: script(2) });
  await without.end('SIGTERM');
  await members.start(folders[1], [], on);
  await warns(two, 'changed or missing on this member: task/a, task/b');
  expect([await stored(two, 'a'), await stored(two, 'b'), await stored(two, 'c')]).toEqual(['none', '1 off', '2']);

  await one.patch('/tasks/a', {});
  await two.patch('/tasks/b', { status: 'disabled' });
  await two.patch('/tasks/c', {});
  await allHave(apis, 'a', '1');
  await allHave(apis, 'b', '1 off');
  await allHave(apis, 'c', '2');
  expect((await two.get('/cluster')).warnings.join()).not.toContain('changed or missing');
});

test('a member that finds nobody keeps the points of its wait, and then runs what it has stored', async () => {
  const waiting = { ...on, KAPACITOR_ALERT_DELAY_PER_MEMBER: '4s' };
  const { apis, folders, processes } = await cluster([waiting, waiting]);
  await apis[0].define({ id: 'a', script: script(1) });
  await Promise.all(processes.map((one) => one.end('SIGKILL')));
  const started = members.start(folders[0], [], waiting);
  const isWritten = () =>
    apis[0].write('m v=1').then(
      () => true,
      () => false,
    );
  await until(isWritten, Boolean);
  await started;
  expect((await apis[0].get('/tasks/a/o')).series).toHaveLength(1);
});

test('with the option, even an empty member has something to protect from invitations (rule D28)', () => {
  const config = (isOn: boolean) => ({ http: { 'auth-enabled': false }, cluster: { 'share-tasks': isOn } });
  const reasons = [true, false].map((isOn) => belongingsOf({ rows: () => [] }, config(isOn)));
  expect(reasons).toEqual(['its [cluster] share-tasks is on', null]);
});

test("a change that only waits for an absent member leaves no script's topic without an owner", async () => {
  const { apis, processes } = await cluster([on, on, on]);
  const [api] = apis;
  const rule = `stream|from()|alert().crit(lambda: 1 < "v").post('http://127.0.0.1:1')`;
  const ids = ['deleted', 'disabled', 'kept', 'rewired'];
  for (const id of ids) await api.define({ id, script: rule });
  await apis[2].define({ id: 'local', script: rule, members: [new URL(apis[2].url).host] });
  await apis[2].write('m v=2');

  const listTopics = async () => (await api.get('/cluster/topics')).topics.map(({ topic }) => topic).sort();
  await until(listTopics, (topics) => topics.includes('script:local'));

  await processes[2].end('SIGTERM');
  await api.ask('DELETE', '/tasks/deleted');
  await api.patch('/tasks/disabled', { status: 'disabled' });
  await api.patch('/tasks/rewired', { script: script(1), status: 'disabled' });
  await api.patch('/tasks/rewired', { status: 'enabled' });

  await expect.poll(listTopics, { timeout: 30_000 }).toEqual(['script:kept', 'script:local']);
  await expect
    .poll(async () => (await api.get('/cluster')).warnings.join())
    .not.toMatch(/on fewer members|between members/);
});
