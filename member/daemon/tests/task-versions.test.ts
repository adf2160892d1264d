/** A task's versions on real members, and the commands `versions` and `restore`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { warn } from '../../cli/client/warn.ts';
import { runCommand as run } from '../../cli/testing/run-command.ts';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

vi.mock('../../cli/client/warn.ts');

const members = useMembers();
const script = (limit: number, sending = ".topic('t')") =>
  `stream|from()|alert().crit(lambda: "v" > ${limit})${sending}`;
const versionsOf = async (api, id = 'a') => (await api.get(`/cluster/task-versions/${id}`)).versions;
const limitsOf = async (api, id = 'a') =>
  (await versionsOf(api, id)).map(({ number, script: text }) => `${number}:${/> (\w+)/.exec(text)[1]}`).join(' ');
const patch = async (api, path: string, body: object) => expect((await api.ask('PATCH', path, body)).status).toBe(200);

async function restoreWarnings(api, words: string) {
  vi.mocked(warn).mockClear();
  await run(api, `restore ${words}`);
  return vi.mocked(warn).mock.calls.flat();
}

test('keeps the last 20 versions across a restart, and counts no change of status as one', async () => {
  const { api, folder, member } = await members.startNew();
  await api.define({ id: 'a', script: script(1) });
  for (let limit = 2; limit <= 23; limit++) await patch(api, '/tasks/a', { script: script(limit) });
  const before = await versionsOf(api);

  for (const body of [{ status: 'disabled' }, { status: 'enabled' }, { script: script(23) }])
    await patch(api, '/tasks/a', body);
  await member.end('SIGKILL');
  await members.start(folder);

  expect(await versionsOf(api)).toEqual(before);
  expect(await limitsOf(api)).toBe(Array.from({ length: 20 }, (_, age) => `${23 - age}:${23 - age}`).join(' '));
});

test('versions follow a new ID, and go with their task unless its deletion is undone', async () => {
  const { api, folder, member } = await members.startNew();
  await api.define({ id: 'a', script: script(1) });
  await patch(api, '/tasks/a', { script: script(2) });
  await patch(api, '/tasks/a', { id: 'b', script: script(3) });
  await api.define({ id: 'a', script: script(9) });
  expect([await limitsOf(api, 'a'), await limitsOf(api, 'b')]).toEqual(['1:9', '3:3 2:2 1:1']);

  const redefine = async () => {
    await api.ask('DELETE', '/tasks/b');
    await api.define({ id: 'b', script: script(3) });
    expect(await limitsOf(api, 'b')).toBe('1:3');
  };
  const undo = async () => (await api.ask('POST', '/cluster/task-versions/b', { from: 'b' })).status;

  await redefine();
  expect([await undo(), await undo(), await limitsOf(api, 'b')]).toEqual([204, 204, '3:3 2:2 1:1']);

  await redefine();
  await member.end('SIGTERM');
  await members.start(folder);
  expect([await undo(), await limitsOf(api, 'b')]).toEqual([404, '1:3']);
});

test('every member of a cluster lists the same versions of a shared task, with who has saved each', async () => {
  const folders = [await members.folder(), await members.folder()];
  await Promise.all(folders.map((folder) => members.start(folder, [], { KAPACITOR_CLUSTER_SHARE_TASKS: 'true' })));
  const [first, second] = folders.map(({ api }) => api);
  await first.post('/cluster/members', { rpc: `127.0.0.1:${folders[1].ports.rpc}` });

  await first.define({ id: 'a', script: script(1) });
  await patch(second, '/tasks/a', { script: script(2) });
  expect(await restoreWarnings(first, 'a 1')).toEqual([]);
  await patch(first, '/tasks/a', { id: 'b' });

  await until(
    async () => (await second.ask('GET', '/tasks/b')).status,
    (status) => status === 200,
  );
  expect(await limitsOf(second, 'b')).toBe('3:1 2:2 1:1');
  expect(await versionsOf(second, 'b')).toEqual(await versionsOf(first, 'b'));
  expect(await run(second, 'versions b')).toMatch(/^Version +Saved +By\n3 .* test\n2 .*\n1 .*\n$/);
});

test('a restore of a task that is not shared names the members that keep another version', async () => {
  const folders = [await members.folder(), await members.folder()];
  const [, other] = await Promise.all(folders.map((folder) => members.start(folder)));
  const [first, second] = folders.map(({ api }) => api);
  await first.post('/cluster/members', { rpc: `127.0.0.1:${folders[1].ports.rpc}` });
  const save = async (api) => {
    await api.define({ id: 'a', script: script(1) });
    await patch(api, '/tasks/a', { script: script(2) });
  };

  await save(first);
  expect(await restoreWarnings(first, 'a 1')).toEqual([]);

  await save(second);
  const keepsAnother = expect.stringContaining(`${new URL(second.url).port} keeps another version`);
  expect(await restoreWarnings(first, 'a 3')).toEqual([expect.stringContaining('nothing was changed'), keepsAnother]);
  expect(await restoreWarnings(first, 'a 2')).toEqual([]);
  expect(await restoreWarnings(first, 'a 1')).toEqual([keepsAnother]);
  expect(await limitsOf(second)).toBe('2:2 1:1');

  await other.end('SIGKILL');
  expect(await restoreWarnings(first, 'a 2')).toEqual([expect.stringContaining('it is unknown which version of a')]);
});

test('a file in the [load] folder makes versions too', async () => {
  const folder = await members.folder();
  const dir = join(folder.dir, 'own-load');
  mkdirSync(join(dir, 'tasks'), { recursive: true });

  for (const limit of [1, 1, 2]) {
    writeFileSync(join(dir, 'tasks', 'a.tick'), `dbrp "d"."r"\n${script(limit)}`);
    const member = await members.start(folder, [], { KAPACITOR_LOAD_ENABLED: 'true', KAPACITOR_LOAD_DIR: dir });
    const versions = await until(
      () => versionsOf(folder.api).catch(() => []),
      (all) => all?.length === limit,
    );
    expect(versions[0].client).toBe('the [load] folder');
    await member.end('SIGTERM');
  }
});

test("a template's change is a version of its tasks, and restoring the one before gives a task its own script", async () => {
  const { api } = await members.startNew();
  await api.post('/templates', { id: 'p', script: `var low = 0\n${script(1)}` });
  const vars = (value: number) => ({ low: { type: 'int', value } });
  await api.define({ id: 'a', 'template-id': 'p', vars: vars(1) });
  await patch(api, '/tasks/a', { vars: vars(2) });
  await run(api, 'restore a 1');
  expect(await api.get('/tasks/a')).toMatchObject({ 'template-id': 'p', vars: vars(1), executing: true });

  await patch(api, '/templates/p', { script: `var low = 0\n${script(2)}` });
  await run(api, 'restore a 2');
  expect(await api.get('/tasks/a')).toMatchObject({ 'template-id': '', vars: vars(2), executing: true });
  expect(await limitsOf(api)).toBe('5:1 4:2 3:1 2:1 1:1');
});

test('a restore keeps the present secret, unless the user asks for the old one', async () => {
  const { api } = await members.startNew();
  const sending = (key: string) => `.post('http://127.0.0.1:1/a').header('Authorization', 'Bearer ${key}')`;
  const stored = async () => (await api.get('/tasks/a?script-format=raw')).script;
  await api.define({ id: 'a', script: script(1, sending('k3Jd8sLq92mZx7Tw')) });
  await patch(api, '/tasks/a', { script: script(2, sending('p9Xc2vN7bM4qW8eR')) });

  await run(api, 'restore a 1');
  expect(await stored()).toBe(script(1, sending('p9Xc2vN7bM4qW8eR')));

  await patch(api, '/tasks/a', { script: script(4) });
  await expect(run(api, 'restore a 1')).rejects.toThrow('no secret for line 1 of this version; add -old-secrets');
  await run(api, 'restore a 1 -old-secrets');
  expect(await stored()).toBe(script(1, sending('k3Jd8sLq92mZx7Tw')));

  expect(await run(api, 'versions a 4')).toContain(`TICKscript:\n${script(4)}`);
  await expect(run(api, 'restore a 9')).rejects.toThrow('a has no version "9"; it has 5, 4, 3, 2, 1');
  await expect(run(api, 'versions nobody')).rejects.toThrow('no task exists');
});

test('a restore names the open alerts that it leaves behind, and ends none', async () => {
  const { api } = await members.startNew();
  const version = (filter: string, limit: number, sending = ".topic('t')") =>
    `dbrp "d"."r"\nstream|from()${filter}.groupBy('host')|alert().id('{{ index .Tags "host" }}').crit(lambda: "v" > ${limit})${sending}`;
  await api.post('/tasks', { id: 'a', script: version(`.where(lambda: "host" != 'db')`, 1) });
  for (const text of [version('', 1, ".topic('night')"), version('', 1), version('', 2)])
    await patch(api, '/tasks/a', { script: text });
  await patch(api, '/tasks/a', { status: 'enabled' });

  const open = async () => (await api.get('/alerts/firing')).alerts.map(({ id }) => id).sort();
  await until(
    async () => {
      await fetch(new URL('/write?db=d&rp=r', api.url), { method: 'POST', body: 'm,host=db v=9\nm,host=web v=9' });
      return open();
    },
    (ids) => ids.length === 2,
  );
  const warningsOf = (number: number) => restoreWarnings(api, `a ${number}`);

  expect(await warningsOf(3)).toEqual([]);
  expect(await warningsOf(1)).toEqual([
    'these alerts stay open: db in t (the rule no longer watches db); once their faults are over, send OK with kapacitor clear TOPIC ID',
  ]);
  expect(await warningsOf(2)).toEqual([expect.stringContaining('web in t (the rule leaves the topic t)')]);
  expect(await open()).toEqual(['db', 'web']);
});
