/** Real members warn when their tasks or services differ (rule D41). The rules are tested in `cluster/differences`. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const script = (limit = 1) => `stream|from().measurement('m')|alert().crit(lambda: "v" > ${limit}).topic('t')`;
const pager = (key: string) => `[pagerduty2]\nenabled = true\nurl = "http://127.0.0.1:9/"\nrouting-key = "${key}"\n`;

async function pair(extras = ['', ''], environment = {}) {
  const folders = await Promise.all(extras.map((extra) => members.folder(extra)));
  const processes = await Promise.all(folders.map((folder) => members.start(folder, [], environment)));
  const [one, two] = folders.map(({ api }) => api);
  const [{ rpc, api: address }] = (await two.get('/cluster')).members;
  await one.post('/cluster/members', { rpc });
  return { one, two, address, folders, processes };
}

/** Waits until the member has compared everybody, and has found exactly these differences. */
async function finds(api, ...texts: string[]) {
  const isFound = ({ comparison: { unknown, differences } }) =>
    unknown.length === 0 &&
    differences.length === texts.length &&
    texts.every((text, index) => differences[index].includes(text));
  const view = await until(() => api.get('/cluster'), isFound);
  expect(view.comparison.result).toBe(texts.length === 0 ? 'same' : 'different');
  expect(view.warnings).toEqual(expect.arrayContaining(view.comparison.differences));
  return view;
}

const counted = async (api) =>
  Object.values((await api.get('/debug/vars')).kapacitor).find(({ name }) => name === 'health').values.warnings;

test('compares the tasks that run and feed a shared topic, however they are written', async () => {
  const { one, two, address } = await pair();
  const before = await counted(one);
  await one.define({ id: 'local', script: `stream|from()|alert().crit(lambda: TRUE).log('/dev/null')` });
  await one.define({ id: 'a', script: script(), dbrps: [{ db: 'd', rp: 'r' }] });
  for (const api of [one, two])
    await finds(api, `1 task runs on fewer members than redundancy asks for: a (not running on ${address})`);
  expect(await counted(one)).toBe(before);

  await two.define({ id: 'a', script: script(2), dbrps: [{ db: 'd', rp: 'r' }] });
  await finds(one, '1 task differs between members: a (');
  await two.patch('/tasks/a', {
    script: `dbrp "d"."r"\n// Ours\n${script().replaceAll('|', '\n  // Next\n  |')}\n// End`,
  });
  await two.define({ id: 'b', script: script() });
  await finds(one, 'asks for: b (', 'differs between members: a (');

  for (const status of ['disabled', 'enabled']) await two.patch('/tasks/a', { status });
  await two.patch('/tasks/b', { members: [address] });
  await finds(one);
});

test('the advice follows the latest change, also that of a template', async () => {
  const { one, two, address } = await pair();
  for (const api of [two, one]) {
    await api.post('/templates', { id: 'base', script: script() });
    await api.post('/tasks', { id: 'a', 'template-id': 'base', dbrps: [{ db: 'd', rp: 'r' }], status: 'enabled' });
  }
  await two.patch('/templates/base', { script: script(2) });
  await finds(one, `the task was saved on ${address}`);
  await two.patch('/tasks/a', { status: 'disabled' });
  await finds(one, `the task was disabled on ${address}`);
  await two.delete('/tasks/a');
  const { comparison } = await finds(one, `the task was deleted on ${address}`);
  expect(comparison.differences[0]).toContain(`align --like ${address} --to CLUSTER --only task/a --prune`);
});

test("a task's members are checked, survive a restart and a new script, and can be cleared", async () => {
  const { api, folder, member } = await members.startNew();
  await api.define({ id: 'a', script: script() });
  await expect(api.patch('/tasks/a', { members: ['[a'] })).rejects.toThrow('members must be a list of patterns');
  await api.patch('/tasks/a', { members: ['edge-*'] });
  await api.patch('/tasks/a', { script: script(2) });
  await member.end('SIGKILL');
  await members.start(folder);
  expect((await api.get('/tasks/a')).members).toEqual(['edge-*']);
  await api.patch('/tasks/a', { members: [] });
  expect(await api.get('/tasks/a')).not.toHaveProperty('members');
  expect(await api.get('/cluster')).not.toHaveProperty('comparison');
});

test('compares a service once a handler uses it, without showing its key, until the difference is declared', async () => {
  const { one, two, folders, processes } = await pair([pager('new-s3cr3t'), pager('old-s3cr3t')]);
  await finds(one);
  await one.post('/alerts/topics/t/handlers', { id: 'h', kind: 'pagerduty2' });
  expect(JSON.stringify(await finds(one, 'owners differ in [pagerduty2] routing-key: '))).not.toContain('s3cr3t');
  await two.post('/config/pagerduty2/', { set: { 'routing-key': 'new-s3cr3t', url: 'http://127.0.0.1:9/other' } });
  await finds(one, 'owners differ in [pagerduty2] url: ');
  await processes[1].end('SIGTERM');
  await members.start(folders[1], [], { KAPACITOR_CLUSTER_INTENDED_DIFFERENCES_0: 'pagerduty2.url' });
  await finds(one);
});

test('problems.tick tells its receiver of a second difference, although the first is acknowledged', async () => {
  const { one, folders } = await pair(['', ''], {
    KAPACITOR_STATS_ENABLED: 'true',
    KAPACITOR_STATS_STATS_INTERVAL: '200ms',
    KAPACITOR_CLUSTER_DIFFERENCE_GRACE: '0s',
  });
  const path = join(folders[0].dir, 'told.log');
  await one.post('/alerts/topics/cluster/handlers', { id: 'h', kind: 'log', options: { path } });
  // Only a task with a handler raises this alert, and only on the members that run it.
  await one.post('/alerts/topics/t/handlers', { id: 'h', kind: 'post', options: { url: 'http://127.0.0.1:9/' } });
  const tick = readFileSync(join(import.meta.dirname, '../../../resources/monitoring/problems.tick'), 'utf8');
  const own = (await one.get('/cluster')).members.map(({ api }) => api).filter((api) => one.url.includes(api));
  await one.post('/tasks', { id: 'warnings', script: tick, members: own, status: 'enabled' });
  const told = async (count: number) => {
    const read = () => (existsSync(path) ? readFileSync(path, 'utf8').split('\n').slice(0, -1) : []);
    return (await until(read, ({ length }) => length >= count)).map((line) => JSON.parse(line));
  };
  await one.define({ id: 'a', script: script() });
  const [first] = await told(1);
  await one.post('/alerts/acknowledgements', { alerts: [{ topic: 'cluster', id: first.id }], author: 'ada' });
  await one.define({ id: 'b', script: script() });
  await told(2);
  await one.delete('/tasks/b');
  await told(3);
  await one.delete('/tasks/a');
  expect((await told(4)).map(({ id, level }) => `${id.split(': ')[1]} ${level}`)).toEqual([
    'a WARNING',
    'b WARNING',
    'b OK',
    'a OK',
  ]);
  expect(first.message).toMatch(/^1 task runs on fewer members than redundancy asks for: a /);
});

test('names a task with a handler in its script, wherever it runs, if members do not share it', async () => {
  const unshared = '[alert]\nshare-script-handlers = false';
  const { one, two } = await pair([unshared, unshared]);
  const task = { id: 'rule', script: `stream|from()|alert().crit(lambda: TRUE).post('http://127.0.0.1:9/')` };
  await one.define(task);
  await two.shows('/cluster', /nobody is told while one member is down: rule /);
  await two.define(task);
  await one.shows('/cluster', /each of several members sends every alert: rule /);
  expect((await one.get('/cluster')).comparison.differences).toEqual([]);
});

test('warns of a handler that cannot send, until its service is on', async () => {
  const { api } = await members.startNew();
  const warnings = async () => (await api.get('/cluster')).warnings.filter((text) => text.includes("can't send"));
  await api.post('/alerts/topics/t/handlers', { id: 'duty', kind: 'pagerduty2' });
  await api.post('/alerts/topics/t/handlers', { id: 'hook', kind: 'post', options: { url: 'no-url/s3cr3t' } });
  const off = '[pagerduty2] is not enabled in the configuration';
  const noUrl =
    "the handler hook of topic t can't send, because its url is not an address such as https://example.com/hook";
  expect(await warnings()).toEqual([`the handler duty of topic t can't send, because ${off}`, noUrl]);
  expect(await api.get('/cluster/handler-checks?kind=pagerduty2')).toEqual({
    problem: off,
    gaps: { 'routing-key': 'is empty' },
    globals: [],
  });
  expect(await api.get('/cluster/handler-checks?kind=group')).toEqual({ problem: null, gaps: {}, globals: [] });
  expect((await api.get('/cluster/handler-checks?kind=post&entry=mine')).problem).toContain('the endpoint "mine"');
  await api.post('/config/pagerduty2/', { set: { enabled: true, 'routing-key': 'k', url: 'http://127.0.0.1:9/' } });
  expect(await warnings()).toEqual([noUrl]);
  const template = '{{ if eq .Level "OK" }}fine{{ end }}';
  await api.post('/config/httppost', {
    add: { endpoint: 'mine', url: 'http://127.0.0.1:9/', 'alert-template': template },
  });
  expect((await api.get('/cluster/handler-checks?kind=post&entry=mine')).problem).toContain('eq .Level.String "OK"');
});
