import { expect, test } from 'vitest';
import { emptyEvent, type HandlerSpec } from '../alerts/model/event.ts';
import { ok } from '../base/errors/result.ts';
import { utc } from '../base/time/time-zone.ts';
import { loadConfig } from '../config/config.ts';
import { exec } from './exec/exec.ts';
import { HandlerRunner } from './handlers.ts';
import type { HandlerPorts } from './ports.ts';

const file = `
data_dir = "/data"
[slack]
  enabled = true
  url = "http://chat/hook"
[pagerduty]
  enabled = true
  service-key = "key"
[smtp]
  enabled = true
  from = "kapacitor@example.com"
  to = ["ada@example.com"]
`;

const unused = (): never => {
  throw new Error('no request was expected here');
};

/** The obstacle of one failed attempt, or `none`. */
async function obstacleOf(kind: string, options: HandlerSpec['options'], ports: Partial<HandlerPorts>) {
  const loaded = loadConfig({ file, dataDirWithoutFile: '/data', environment: {}, flags: {} });
  if (!loaded.ok) throw new Error(loaded.error);

  const runner = new HandlerRunner(
    {
      http: unused,
      tcp: unused,
      append: unused,
      exec: unused,
      mail: unused,
      mqtt: unused,
      kafka: unused,
      snmp: unused,
      ...ports,
    },
    { config: loaded.value.config, endpoints: [], apiUrl: '', memberId: null, zone: utc, inbox: null },
  );
  const event = { ...emptyEvent, topic: 't', id: 'db', message: 'db is full', level: 'CRITICAL' } as const;
  const failure = await runner.run({ id: 'h', topic: 't', kind, options, match: '' }, event, null);
  return failure === null ? 'accepted' : (failure.obstacle ?? 'none');
}

const answering = (status: number, body = ''): Partial<HandlerPorts> => ({ http: async () => ok({ status, body }) });

test.for([
  ['address', [401, 403, 404, 405, 407, 410]],
  ['request', [400, 409, 413, 422]],
  ['none', [302, 408, 429, 500, 503]],
] as const)('D18: the obstacle of these statuses is %s: %j', async ([obstacle, statuses]) => {
  for (const status of statuses)
    expect(await obstacleOf('post', { url: 'http://hook/' }, answering(status))).toBe(obstacle);
});

test.for([
  [{ url: 'http://ada:secret@hook/' }, 401, 'login'],
  [{ url: 'http://hook/', headers: { Authorization: 'Basic YWRh' } }, 403, 'login'],
  [{ url: 'http://ada:secret@hook/' }, 404, 'address'],
  [{ url: 'http://hook/', headers: { Authorization: 'Bearer token' } }, 401, 'address'],
  [{ url: 'http://hook/for/ada@example.com' }, 401, 'address'],
] as const)('D18: only a refused password is a login: %j with %i', async ([options, status, obstacle]) => {
  expect(await obstacleOf('post', options, answering(status))).toBe(obstacle);
});

test.for([
  ['{"ok":false,"error":"invalid_auth"}', 'address'],
  ['{"ok":false,"error":"channel_not_found"}', 'request'],
  ['<form><input type="password"></form>', 'login'],
  ['Thanks, the relay has passed it on', 'none'],
] as const)('D18: the obstacle of a successful status with %s is %s', async ([body, obstacle]) => {
  expect(await obstacleOf('slack', {}, answering(200, body))).toBe(obstacle);
});

test('D18: a status with which a service throttles is no obstacle', async () => {
  expect(await obstacleOf('pagerduty', {}, answering(403))).toBe('none');
});

test('D18: a mail server that refuses the login gets no probes', async () => {
  expect(await obstacleOf('smtp', {}, { mail: async () => ok({ refusal: '535 wrong password' }) })).toBe('login');
});

test('D18: a program that has run may have paged, and one that is missing has not', async () => {
  const failed: HandlerPorts['exec'] = async () => ok({ failure: 'exit status 1', output: '' });
  const missing: HandlerPorts['exec'] = async () => ({
    ok: false,
    error: { kind: 'sender-refused', reason: 'ENOENT' },
  });

  expect(await obstacleOf('exec', { prog: 'page' }, { exec: failed })).toBe('none');
  expect(await obstacleOf('exec', { prog: 'page' }, { exec: missing })).toBe('login');
});

test.for([
  [{}, 'refused'],
  [{ scriptTopic: 'script:t:00000000:00000000' }, 'sender-refused'],
])("a program that fails as the handler %j is %s, so only a script's is tried by the next member", ([place, kind]) => {
  const { judge } = exec.prepare({
    id: 'h',
    topic: 't',
    kind: 'exec',
    options: { prog: 'page' },
    match: '',
    ...place,
  }).value;
  expect(judge({ failure: 'exit status 2', output: '' })).toEqual({
    kind,
    message: 'exec command failed: exit status 2',
  });
});
