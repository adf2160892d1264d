import { once } from 'node:events';
import { connect } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { freePorts } from '../../../member/io/testing/free-ports.ts';
import type { InboxDelivery } from '../../watch/alert-log.ts';
import { inboxFaultOf, type InboxFault } from '../../contract/inbox-faults.ts';
import { withInbox } from '../scenarios/allowed-commands.ts';
import { Inbox } from './inbox.ts';

let inbox: Inbox;
let told: InboxDelivery[] = [];
let faults: Record<string, InboxFault> = {};
beforeEach(async () => {
  const [port = 0] = await freePorts(1);
  told = [];
  faults = {};
  const opened = await Inbox.open({
    port,
    store: null,
    secret: 's',
    faultOf: (member) => faults[member] ?? null,
    onDelivery: (delivery) => told.push(delivery),
  });
  if (!opened.ok) throw new Error(opened.error);
  inbox = opened.value;
});
afterEach(() => inbox.close());

const alert = {
  id: 'cpu_high:web-03',
  time: '2026-11-25T14:32:09Z',
  level: 'CRITICAL',
  message: 'm',
  details: '',
  duration: 0,
  data: { series: [] },
};
const post = (path: string, body: unknown, headers: Record<string, string> = {}) =>
  fetch(`${inbox.url}${path}`, {
    method: 'POST',
    body: typeof body === 'string' ? body : JSON.stringify(body),
    headers,
  });

test.each(['', '/pager', '/write', '/ping', '/posts', '/deliveries', '/t/other'])(
  "a lesson's handler delivers to {inbox}%s, under its own topic",
  async (path) => {
    const file = `{ topic: mine, id: pager, kind: post, options: { url: '{inbox}${path}' } }`;
    const { status } = await fetch(parse(withInbox(file, inbox.url)).options.url, {
      method: 'POST',
      body: JSON.stringify(alert),
    });
    expect([status, told]).toMatchObject([200, [{ topic: 'mine', path: path || '/' }]]);
  },
);

describe('an inbox that fails for one member', () => {
  const from = (member: string) => post('/t/cpu-alerts', alert, { 'X-Kapacitor-Member': member });

  test.each([
    ['down', 'no answer'],
    ['503', [503, null]],
    ['429', [429, '3']],
  ])('%s: accepts alerts only from the others', async (mode, expected) => {
    faults = { a: inboxFaultOf(mode) };
    const answer = await from('a').then(
      ({ status, headers }) => [status, headers.get('retry-after')],
      () => 'no answer',
    );
    expect([answer, (await from('b')).status, told.map(({ member }) => member)]).toEqual([expected, 200, ['b']]);
  });

  test('slow: has the alert at once, but answers the others first', async () => {
    faults = { a: inboxFaultOf('slow', 60_000) };
    const late = from('a').then(
      () => 'a',
      () => 'closed',
    );
    await expect.poll(() => told.length).toBe(1);
    expect(await Promise.race([late, from('b').then(() => 'b')])).toBe('b');
  });
});

describe('inbox', () => {
  test('groups deliveries by event, with their senders and times', async () => {
    expect((await post('/t/cpu-alerts', alert, { 'X-Kapacitor-Member': 'm-1' })).status).toBe(200);
    await post('/t/cpu-alerts', alert);
    await post('/t/main%3Acpu_inline', { ...alert, level: 'OK' });
    const { deliveries } = (await (await fetch(`${inbox.url}/deliveries`)).json()) as { deliveries: unknown[] };
    const by = (member: string | null, path: string) => ({
      member,
      path,
      at: expect.stringMatching(/^\d{4}-.*Z$/) as string,
    });
    expect(deliveries).toEqual([
      {
        topic: 'cpu-alerts',
        id: 'cpu_high:web-03',
        time: '2026-11-25T14:32:09Z',
        level: 'CRITICAL',
        count: 2,
        by: [by('m-1', '/t/cpu-alerts'), by(null, '/t/cpu-alerts')],
      },
      {
        topic: 'main:cpu_inline',
        id: 'cpu_high:web-03',
        time: '2026-11-25T14:32:09Z',
        level: 'OK',
        count: 1,
        by: [by(null, '/t/main%3Acpu_inline')],
      },
    ]);
    expect(told.map(({ topic, member }) => [topic, member])).toEqual([
      ['cpu-alerts', 'm-1'],
      ['cpu-alerts', null],
      ['main:cpu_inline', null],
    ]);
    expect(inbox.count).toBe(3);
  });

  test('says which kind of handler an alert was meant for, and accepts points from httpPost nodes without storing them', async () => {
    await post('/t/cpu', alert, { 'X-Kapacitor-Handler': 'slack' });
    expect((await post('/posts', { series: [] })).status).toBe(200);
    const { deliveries } = (await (await fetch(`${inbox.url}/deliveries`)).json()) as { deliveries: unknown[] };
    expect(deliveries).toMatchObject([{ topic: 'cpu', by: [{ handler: 'slack' }] }]);
    expect(inbox.count).toBe(1);
  });

  test('refuses anything that is not an alert, and does not count it', async () => {
    const refused = [
      await post('/t/x', '{'),
      await post('/t/x', { id: 'a' }),
      await post('/t/x', { ...alert, level: 'BAD' }),
      await post('/elsewhere', alert),
    ];
    expect(refused.map(({ status }) => status)).toEqual([400, 400, 400, 404]);
    expect((await post('/t/x', 'x'.repeat(5_000_000))).status).toBe(413);
    expect(inbox.count).toBe(0);
  });

  test('a member that dies while it posts an alert does no harm', async () => {
    const { host, hostname, port } = new URL(inbox.url);
    const socket = connect(Number(port), hostname);
    socket.end(`POST /t/x HTTP/1.1\r\nHost: ${host}\r\nContent-Length: 100\r\n\r\n{`);
    socket.resume();
    await once(socket, 'close');
    expect((await post('/t/x', alert)).status).toBe(200);
    expect(inbox.count).toBe(1);
  });

  test('D26: web pages can neither read nor post alerts', async () => {
    expect((await post('/t/x', alert, { Origin: 'http://evil.example' })).status).toBe(403);
    expect(inbox.count).toBe(0);
  });

  test('the error for a port in use includes the port number', async () => {
    const port = Number(new URL(inbox.url).port);
    expect(await Inbox.open({ port, store: null, secret: 's', onDelivery: () => undefined })).toEqual({
      ok: false,
      error: expect.stringContaining(`127.0.0.1:${port}`) as string,
    });
  });
});
