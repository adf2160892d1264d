/** Real members keep what the API has done to loaded tasks, templates and handlers, until the file changes (rule D52). */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

const rule = (limit: number): string => `dbrp "d"."r"\nstream|from()|where(lambda: "v" > ${limit})|log()\n`;
/** This version is stored, but can't start. */
const failing = (script: string): string =>
  script.replace('|log()', "|sideload().source('file:///no/such/folder').order('a.yml').field('f', 1)|log()");
const handlerBody = (id: string, key: string) => ({ id, kind: 'log', options: { path: `/tmp/${key}.log` } });
const handler = (id: string, key: string): string => JSON.stringify({ topic: 'infra', ...handlerBody(id, key) });
const handlerPath = (id: string): string => `/alerts/topics/infra/handlers/${id}`;

async function loadingMember(files: Readonly<Record<string, string>>, settings = {}) {
  const folder = await members.folder();
  const { api } = folder;
  const dir = join(folder.dir, 'load');
  const environment = { KAPACITOR_LOAD_ENABLED: 'true', KAPACITOR_LOAD_DIR: dir, ...settings };
  const put = (changes: Readonly<Record<string, string | null>>): void => {
    for (const [name, text] of Object.entries(changes)) {
      mkdirSync(dirname(join(dir, name)), { recursive: true });
      if (text === null) rmSync(join(dir, name));
      else writeFileSync(join(dir, name), text);
    }
  };

  put(files);
  let running = await members.start(folder, [], environment);
  let reloadCount = 0;

  return {
    api,
    dir,
    rpc: `127.0.0.1:${folder.ports.rpc}`,
    put,
    async restart() {
      await running.end('SIGTERM');
      running = await members.start(folder, [], environment);
    },
    /** A load ends with removals, so it is over when a marker's file has come and gone. */
    async reload() {
      const id = `marker${++reloadCount}`;
      for (const text of [rule(0), null]) {
        put({ [`tasks/${id}.tick`]: text });
        running.process.kill('SIGHUP');
        await until(async () => (await api.ask('GET', `/tasks/${id}`)).status === (text === null ? 404 : 200));
      }
    },
    /** Such as `90`, `90 off` if the task doesn't run, or `none`. */
    limit: async (id: string): Promise<string> => {
      const { status, text } = await api.ask('GET', `/tasks/${id}?script-format=raw`);
      if (status === 404) return 'none';
      const { script, vars, executing } = JSON.parse(text);
      return `${vars?.limit?.value ?? /> (\d+)/.exec(script)?.[1]}${executing ? '' : ' off'}`;
    },
    key: async (id: string) => /(\w+)\.log/.exec(await api.text(handlerPath(id)))?.[1] ?? 'none',
    async saveKey(id: string, key: string) {
      expect(await api.ask('PUT', handlerPath(id), handlerBody(id, key))).toMatchObject({ status: 200 });
    },
    notes: async () => (await api.get('/cluster')).report.warnings.filter(({ code }) => code === 'loaded-but-off'),
  };
}

test.for([
  ['restart', 'false'],
  ['reload', 'false'],
  ['restart', 'true'],
])('edits outlast a %s, but changed and removed files win (share-tasks = %s)', async ([load, sharesTasks]) => {
  const ids = ['edited', 'deleted', 'changed', 'removed'];
  const files = ids.flatMap((id) => [
    [`tasks/${id}.tick`, rule(90)],
    [`handlers/${id}.json`, handler(id, 'old')],
  ]);
  const member = await loadingMember(
    { ...Object.fromEntries(files), 'tasks/off.tick': rule(90) },
    { KAPACITOR_CLUSTER_SHARE_TASKS: sharesTasks },
  );
  for (const id of ids) {
    await member.api.patch(`/tasks/${id}`, { script: rule(80) });
    await member.saveKey(id, 'saved');
  }
  for (const path of ['/tasks/deleted', handlerPath('deleted')]) await member.api.delete(path);
  await member.api.patch('/tasks/off', { status: 'disabled' });

  member.put({ 'tasks/changed.tick': rule(70), 'handlers/changed.json': handler('changed', 'new') });
  member.put({ 'tasks/removed.tick': null, 'handlers/removed.json': null });
  await member[load]();
  await member[load]();

  expect(await Promise.all([...ids, 'off'].map(member.limit))).toEqual(['80', 'none', '70', 'none', '90 off']);
  expect(await Promise.all(ids.map(member.key))).toEqual(['saved', 'none', 'new', 'none']);

  const { loaded } = await member.api.get('/cluster/loaded');
  expect(loaded.map(({ kind, id, edited }) => `${kind} ${id} ${edited}`).sort()).toEqual([
    'handler changed false',
    'handler deleted true',
    'handler edited true',
    'task changed false',
    'task deleted true',
    'task edited true',
    'task off true',
  ]);
  expect((await member.api.get('/cluster/shared-tasks')).loaded.tasks).toEqual(['changed', 'deleted', 'edited', 'off']);
});

test('a note names what stays off, and its way back works', async () => {
  const files = { 'tasks/a.tick': rule(90), 'tasks/b.tick': rule(90), 'handlers/pager.json': handler('pager', 'old') };
  const member = await loadingMember(files);
  await member.api.patch('/tasks/a', { status: 'disabled' });
  for (const path of ['/tasks/b', handlerPath('pager')]) await member.api.delete(path);
  await member.restart();

  const noteAbout = (what: string, file: string) => ({
    summary: `the ${what}, although a [load] file defines it`,
    remedy: expect.stringContaining(`add an empty line to ${join(member.dir, file)} on each member`),
    severity: 'none',
    impact: 'none',
  });
  expect((await member.notes()).toSorted((a, b) => a.summary.localeCompare(b.summary))).toMatchObject([
    noteAbout('handler pager of topic infra stays deleted', 'handlers/pager.json'),
    noteAbout('task a stays disabled', 'tasks/a.tick'),
    noteAbout('task b stays deleted', 'tasks/b.tick'),
  ]);
  expect(await member.api.get('/cluster')).toMatchObject({ warnings: [] });

  for (const [name, text] of Object.entries(files)) member.put({ [name]: `${text}\n` });
  await member.reload();
  expect([await member.limit('a'), await member.limit('b'), await member.key('pager')]).toEqual(['90', '90', 'old']);
  expect(await member.notes()).toEqual([]);
});

test('a version that fails to start gives way, whether the API or a file has brought it', async () => {
  const member = await loadingMember({
    'tasks/edited.tick': rule(90),
    'tasks/reverted.tick': rule(90),
    'tasks/repaired.tick': failing(rule(90)),
    'templates/base.tick': rule(90),
    'tasks/templated.yaml': 'template-id: base',
  });
  member.put({ 'tasks/reverted.tick': failing(rule(70)) });
  await member.reload();
  await member.api.patch('/tasks/edited', { script: failing(rule(70)) });
  await member.api.patch('/tasks/repaired', { script: rule(70) });
  await member.api.ask('PATCH', '/templates/base', { script: failing(rule(70)) });
  expect([await member.limit('reverted'), await member.limit('templated')]).toEqual(['70 off', '70 off']);

  member.put({ 'tasks/reverted.tick': rule(90) });
  await member.restart();
  const ids = ['edited', 'reverted', 'templated', 'repaired'];
  expect(await Promise.all(ids.map(member.limit))).toEqual(['90', '90', '90', '70']);
});

test("an edit of a task with two files lasts until either changes, and a template's file still reaches edited tasks", async () => {
  const script = `var limit = 1\n${rule(0).replace('> 0', '> limit')}`;
  const vars = (value: number) => ({ vars: { limit: { type: 'int', value } } });
  const member = await loadingMember({
    'tasks/pair.tick': script,
    'tasks/pair.json': JSON.stringify(vars(90)),
    'templates/base.tick': script,
    'tasks/templated.json': JSON.stringify({ 'template-id': 'base', ...vars(90) }),
  });
  for (const id of ['pair', 'templated']) await member.api.patch(`/tasks/${id}`, vars(80));

  member.put({ 'templates/base.tick': `${script}// new\n` });
  await member.restart();
  expect([await member.limit('pair'), await member.limit('templated')]).toEqual(['80', '80']);
  expect(await member.api.text('/tasks/templated?script-format=raw')).toContain('// new');

  member.put({ 'tasks/pair.tick': `${script}\n` });
  await member.reload();
  expect(await member.limit('pair')).toBe('90');
});

test("a handler's file that has copied an edit takes it back at a restart", async () => {
  const member = await loadingMember({ 'handlers/pager.json': handler('pager', 'old') });
  await member.saveKey('pager', 'saved');
  member.put({ 'handlers/pager.json': handler('pager', 'saved') });
  await member.reload();

  member.put({ 'handlers/pager.json': handler('pager', 'old') });
  await member.restart();
  expect(await member.key('pager')).toBe('old');
});

test("a new member's old files neither undo a handler's edit nor revive a deleted one", async () => {
  const files = { 'handlers/a.json': handler('a', 'old'), 'handlers/b.json': handler('b', 'old') };
  const [first, second] = await Promise.all([loadingMember(files), loadingMember(files)]);
  await first.saveKey('a', 'saved');
  await first.api.delete(handlerPath('b'));

  await first.api.post('/cluster/members', { rpc: second.rpc });
  await second.restart();
  for (const member of [first, second])
    expect([await member.key('a'), await member.key('b')]).toEqual(['saved', 'none']);
});

test('a member that has missed a change of the files undoes nothing that the API has done since', async () => {
  const files = { 'handlers/a.json': handler('a', 'old'), 'handlers/b.json': handler('b', 'old') };
  const [first, second] = await Promise.all([loadingMember(files), loadingMember(files)]);
  await first.api.post('/cluster/members', { rpc: second.rpc });

  for (const member of [first, second]) member.put({ 'handlers/a.json': handler('a', 'new'), 'handlers/b.json': null });
  await first.reload();
  await until(async () => (await first.key('b')) === 'none');
  await first.saveKey('a', 'saved');
  await first.api.post('/alerts/topics/infra/handlers', handlerBody('b', 'saved'));

  await second.restart();
  for (const member of [first, second])
    expect([await member.key('a'), await member.key('b')]).toEqual(['saved', 'saved']);
});
