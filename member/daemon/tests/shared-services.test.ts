/** Real members with `[cluster] share-services` (rule D48). Faults are tested by the oracle. */
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { belongingsOf } from '../belongings.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const on = { KAPACITOR_CLUSTER_SHARE_SERVICES: 'true' };

async function cluster(environments = [on, on], files = []) {
  const folders = await Promise.all(environments.map((_, at) => members.folder(files[at])));
  const processes = await Promise.all(folders.map((folder, at) => members.start(folder, [], environments[at])));
  const apis = folders.map(({ api }) => api);
  for (const { ports } of folders.slice(1)) await apis[0].post('/cluster/members', { rpc: `127.0.0.1:${ports.rpc}` });
  return { apis, folders, processes };
}

const readOption = (apis, path: string, option: string) =>
  Promise.all(apis.map(async (api) => JSON.parse((await api.ask('GET', `/config/${path}`)).text).options?.[option]));
const allHave = (apis, path: string, option: string, wanted: readonly string[]) =>
  until(
    () => readOption(apis, path, option),
    (values) => String(values) === String(wanted),
  );
const warns = (api, text: string) =>
  until(
    async () => (await api.get('/cluster')).warnings.join('\n'),
    (all) => all.includes(text),
  );
const setLogin = (api, username: string) =>
  api.post('/config/smtp/', { set: { username, password: `secret-of-${username}` } });

/** Accepts only the key in `state.key`, and answers once `state.gate` has resolved. */
async function startPager() {
  const state = { key: 'old', gate: Promise.resolve(), requests: 0, pages: [] };
  const answer = async (request, response) => {
    const { id } = await json(request);
    state.requests++;
    await state.gate;
    const isValid = request.url === `/${state.key}`;
    if (isValid) state.pages.push(id);
    response.writeHead(isValid ? 200 : 400).end();
  };
  const server = createServer((request, response) => void answer(request, response));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { state, url: `http://127.0.0.1:${server.address().port}` };
}

test('no page is lost when a key is revoked during an attempt, or its service is removed and added', async () => {
  const { apis, processes } = await cluster();
  const { state, url } = await startPager();
  const raise = (id: string) => Promise.all(apis.map((api) => api.write(`${id} v=1 1`)));
  await apis[0].post('/config/httppost', { add: { endpoint: 'pager', url: `${url}/old` } });
  await apis[0].post('/alerts/topics/t/handlers', { id: 'h', kind: 'post', options: { endpoint: 'pager' } });
  const script = `stream|from().groupByMeasurement()|alert().id('{{.Name}}').crit(lambda: TRUE).topic('t')`;
  for (const api of apis) await api.define({ id: 'a', script });

  let openGate;
  state.gate = new Promise((resolve) => (openGate = resolve));
  await raise('first');
  await until(() => state.requests > 0);
  await apis[1].post('/config/httppost/pager', { set: { url: `${url}/new` } });
  state.key = 'new';
  openGate();
  await until(() => state.pages.includes('first'));

  await apis[0].post('/config/httppost', { remove: ['pager'] });
  await raise('second');
  await until(() => processes.some((member) => member.log().match(/handler failed.*second/g)?.length > 1));
  await apis[0].post('/config/httppost', { add: { endpoint: 'pager', url: `${url}/new` } });
  await until(() => state.pages.includes('second'));
  for (const api of apis) expect(await api.get('/cluster/removed')).toEqual({ removed: [] });
});

test("a script that removes and adds on each member keeps each member's own values", async () => {
  const { apis } = await cluster();
  for (const [index, api] of apis.entries()) {
    await api.post('/config/mqtt', { remove: ['broker'] });
    await api.post('/config/mqtt', { add: { name: 'broker', default: true, 'client-id': `m${index}` } });
    await api.post('/config/slack', { add: { workspace: 'ops', channel: 'a' } });
  }
  await allHave(apis, 'mqtt/broker', 'client-id', ['m0', 'm1']);

  for (const workspace of ['ops', 'x'.repeat(5_000)]) {
    expect((await apis[1].ask('POST', '/config/slack', { add: { workspace, channel: 'b' } })).status).toBe(400);
  }
});

test("a member that lacks another file's element warns, and takes the other elements", async () => {
  const { apis } = await cluster([on, on], ['[[slack]]\nworkspace = "filed"\ndefault = true']);
  await apis[0].post('/config/slack/filed', { set: { channel: 'a' } });
  await apis[0].post('/config/slack', { add: { workspace: 'ops', channel: 'b' } });
  expect(await warns(apis[1], 'slack/filed')).toContain('its kapacitor.conf lacks them');
  await allHave(apis, 'slack/ops', 'channel', ['b', 'b']);
});

test('a save without the option outlasts the older entry, is set aside by a later one, and shows no secret', async () => {
  const { apis, folders, processes } = await cluster([on, {}]);
  await setLogin(apis[0], 'shared');
  for (const api of apis) await warns(api, `saved services don't reach 127.0.0.1:${folders[1].ports.api}`);
  await setLogin(apis[1], 'local');
  await processes[1].end('SIGTERM');
  const restarted = await members.start(folders[1], [], on);
  await warns(apis[1], 'saved while it did not share services: smtp');
  expect(await readOption(apis, 'smtp/', 'username')).toEqual(['shared', 'local']);

  await apis[0].post('/config/smtp/', { set: {} });
  await allHave(apis, 'smtp/', 'username', ['shared', 'shared']);
  await warns(apis[1], 'displaced');
  const folder = join(folders[1].dir, 'data/removed');
  const kept = readdirSync(folder).map((name) => JSON.parse(readFileSync(join(folder, name), 'utf8')).service.options);
  expect(kept).toEqual([{ username: 'local', password: 'secret-of-local' }]);

  const paths = [
    '/config',
    '/config/effective',
    '/cluster',
    '/cluster/events',
    '/cluster/removed',
    '/cluster/shared-tasks',
    '/debug/vars',
  ];
  const answers = await Promise.all(apis.flatMap((api) => paths.map((path) => api.get(path))));
  const logs = [...processes, restarted].map((member) => member.log());
  expect(JSON.stringify([answers, logs])).not.toContain('secret-of');
});

test('with the option, even an empty member has something to protect from invitations (rule D28)', () => {
  const config = { http: {}, cluster: { 'share-services': true } };
  expect(belongingsOf({ rows: () => [] }, config)).toBe('its [cluster] share-services is on');
});
