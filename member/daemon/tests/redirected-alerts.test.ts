/**
 * Tests a member whose lab intercepts all alerts: everything that the member's tasks would send goes to the lab's
 * inbox.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { ToMember } from '../../api/private-channel.ts';
import { standIn, type StandIn } from '../../io/autoscale/testing/stand-in.ts';
import { until } from '../../io/testing/until.ts';
import type { MemberFolder } from '../testing/member-process.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

async function receiver(): Promise<StandIn> {
  const server = await standIn(() => ({ body: '{}' }));
  onTestFinished(() => server.close());
  return server;
}

/**
 * Defines a task with inline handlers, plus handlers for its topic. Without the redirect, they would send to the `real`
 * server or write files.
 */
async function defineAlerts({ api, dir }: MemberFolder, real: StandIn): Promise<void> {
  const run = { kind: 'exec', options: { prog: '/bin/touch', args: [join(dir, 'exec-ran')] } };
  await api.post('/alerts/topics/cpu/handlers', { id: 'run', ...run });
  await api.post('/alerts/topics/cpu/handlers', { id: 'ops', kind: 'slack', options: { channel: '#ops' } });
  await api.post('/alerts/topics/cpu/handlers', { id: 'queue', kind: 'kafka', options: { cluster: 'elsewhere' } });
  await api.define({
    id: 'hot',
    script: `stream
    |from()
        .measurement('cpu')
    |alert()
        .id('e')
        .crit(lambda: "v" > 1)
        .topic('cpu')
        .post('${real.url}/alerts')
        .log('${join(dir, 'alerts.log')}')
    |httpPost()
        .endpoint('elsewhere')
`,
  });
}

/** Each redirected request's path, and the kind of handler that sent it. */
const asked = ({ asked: requests }: StandIn): readonly string[] =>
  requests.map(({ path, headers }) => `${path} ${String(headers['x-kapacitor-handler'])}`).sort();

const everything = [
  '/posts undefined',
  '/t/cpu exec',
  '/t/cpu kafka',
  '/t/cpu slack',
  '/t/main%3Ahot%3Aalert2 log',
  '/t/script%3Ahot post',
];

test('with redirect-to, alerts and posted points reach only the inbox', async () => {
  const [inbox, real] = [await receiver(), await receiver()];
  const { folder, api } = await members.startNew(`[alert]\nredirect-to = "${inbox.url}"`);
  await defineAlerts(folder, real);
  await api.write('cpu v=2 1000000000');
  await until(
    () => Promise.resolve(asked(inbox)),
    (paths) => paths.length >= everything.length,
  );
  expect([asked(inbox), real.asked]).toEqual([everything, []]);
  expect(['exec-ran', 'alerts.log'].filter((name) => existsSync(join(folder.dir, name)))).toEqual([]);
  expect((await api.get('/cluster/receivers?topic=cpu')).places).toEqual({ inbox: 5 });
  expect((await api.get('/cluster/receivers')).places).toEqual({ inbox: 5 });
});

test('receivers include those behind a publish and in scripts, and say where they are', async () => {
  const { api } = await members.startNew();
  const rule = (id: string, end: string) =>
    api.define({ id, script: `stream|from()|alert().crit(lambda: TRUE)${end}` });
  await api.post('/alerts/topics/cpu/handlers', { id: 'on', kind: 'publish', options: { topics: ['ops'] } });
  await api.post('/alerts/topics/ops/handlers', {
    id: 'pager',
    kind: 'post',
    options: { url: 'http://pager.example.com/s3cr3t' },
  });
  await rule('both', ".topic('cpu').slack()");
  await rule('alone', ".post('http://localhost:19080/t/a').tcp('127.0.0.1:19081')");
  await rule('logged', ".log('/dev/null')");
  const listed = (topic: string) => api.get(`/cluster/receivers?topic=${topic}&inbox=http://127.0.0.1:19080`);
  expect(await listed('cpu')).toEqual({
    receivers: [
      { topic: 'ops', handler: 'pager', kind: 'post', entry: '', place: 'outside', usable: true },
      { topic: 'script:both', handler: 'slack-0', kind: 'slack', entry: '', place: 'unknown', usable: false },
    ],
    places: { outside: 1, unknown: 1 },
    scripts: ['main:logged:alert2'],
  });
  expect((await listed('script:alone')).places).toEqual({ inbox: 1, here: 1 });
  expect((await api.get('/cluster/topics')).topics.map(({ topic }) => topic)).toContain('script:alone');
});

test('the lab can redirect the alerts of a running member', async () => {
  const [inbox, real] = [await receiver(), await receiver()];
  const { folder, api, member } = await members.startNew();
  const order: ToMember = { kind: 'redirect-alerts', inbox: inbox.url, onlyOutside: false };
  member.process.send(order);
  await defineAlerts(folder, real);
  await api.write('cpu v=2 1000000000');
  await until(
    () => Promise.resolve(asked(inbox)),
    (paths) => paths.length >= everything.length,
  );
  expect([asked(inbox), real.asked]).toEqual([everything, []]);
});

test('each alert arrives exactly once while the lab turns the redirection on and off under load', async () => {
  const [inbox, outside] = [await receiver(), await receiver()];
  const folder = await members.folder();
  // The proxy stands in for everything outside this machine.
  const member = await members.start(folder, [], { HTTP_PROXY: outside.url, NO_PROXY: '' });
  const { api } = folder;
  await api.post('/alerts/topics/cpu/handlers', {
    id: 'pager',
    kind: 'post',
    options: { url: 'http://pager.example.com/alerts' },
  });
  await api.define({
    id: 'hot',
    script: `stream
    |from()
        .measurement('cpu')
        .groupBy('host')
    |alert()
        .id('{{ index .Tags "host" }}')
        .crit(lambda: "v" > 1)
        .topic('cpu')
`,
  });
  let isOn = false;
  const flip = (): void => {
    isOn = !isOn;
    const order: ToMember = { kind: 'redirect-alerts', inbox: isOn ? inbox.url : '', onlyOutside: true };
    member.process.send(order);
  };
  const [rounds, perRound] = [30, 20];
  for (let round = 0; round < rounds; round++) {
    flip();
    const hosts = Array.from({ length: perRound }, (_, host) => `h${round}-${host}`);
    await api.write(hosts.map((host) => `cpu,host=${host} v=2 1000000000`).join('\n'));
  }
  const arrived = (): readonly string[] => [...inbox.asked, ...outside.asked].map(({ body }) => JSON.parse(body).id);
  await until(
    () => {
      flip();
      return Promise.resolve(arrived());
    },
    (events) => events.length >= rounds * perRound,
  );
  expect([arrived().length, new Set(arrived()).size]).toEqual([rounds * perRound, rounds * perRound]);
  expect(Math.min(inbox.asked.length, outside.asked.length)).toBeGreaterThan(0);
  expect(new Set(outside.asked.map(({ path }) => path))).toEqual(new Set(['http://pager.example.com/alerts']));
});
