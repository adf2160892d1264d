import type { IncomingMessage } from 'node:http';
import { connect } from 'node:net';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { createLog } from '../io/log/log.ts';
import { callAsOtherUser, canBeOtherUser, runAsOtherUser } from '../io/testing/other-user.ts';
import { until } from '../io/testing/until.ts';
import { openApiServer, type ApiServer } from './api-server.ts';
import { json, noContent } from './exchange.ts';
import { OwnerGate } from './owner-gate.ts';
import { createRouter } from './router.ts';

const secret = 'the secret';
const withSecret = { Authorization: `Basic ${Buffer.from(`lab:${secret}`).toString('base64')}` };
const found: Promise<boolean>[] = [];
class WatchedGate extends OwnerGate {
  override isOwner(request: IncomingMessage): Promise<boolean> {
    const isOwner = super.isOwner(request);
    found.push(isOwner);
    return isOwner;
  }
}

let server: ApiServer;
let base = '';
let begin: () => void = () => undefined;
beforeEach(async () => {
  found.length = 0;
  const router = createRouter([
    { method: 'POST', pattern: '/kapacitor/v1/write', isForEverybody: true, handle: () => noContent },
    { method: 'GET', pattern: '/kapacitor/v1/tasks', handle: () => json({ tasks: [] }) },
  ]);
  const opened = await openApiServer(
    { host: '127.0.0.1', port: 0 },
    {
      router: () => router,
      version: '1.5.4',
      logger: createLog({
        sink: { write: () => undefined, close: () => Promise.resolve() },
        level: 'info',
        now: () => 0,
      }),
      now: () => Date.now(),
      isAccessLogged: false,
      isPprofEnabled: false,
      origins: { allowedOrigins: [], hosts: [] },
      ownerGate: new WatchedGate(secret),
      ready: new Promise((resolve) => (begin = resolve)),
    },
  );
  if (!opened.ok) throw new Error(opened.error);
  server = opened.value;
  base = `http://127.0.0.1:${server.address.port}/kapacitor/v1`;
});
afterEach(() => server.close(0));

test.runIf(process.platform === 'linux')(
  'on Linux the owner needs no password, and is checked once per connection',
  async () => {
    begin();
    const connection = connect(server.address.port, '127.0.0.1');
    let answers = '';
    connection.setEncoding('utf8').on('data', (text: string) => (answers += text));
    const ask = 'GET /kapacitor/v1/tasks HTTP/1.1\r\nHost: localhost\r\n\r\n';
    connection.write(ask + ask);
    await until(() => answers.match(/HTTP\/1.1 200 OK/g)?.length === 2);
    connection.destroy();
    expect(found).toHaveLength(2);
    expect(found[0]).toBe(found[1]);
  },
);

test('a wrong secret counts as none, and the right one works everywhere', async () => {
  begin();
  const gate = new OwnerGate(secret);
  const request = (authorization?: string): IncomingMessage =>
    ({ headers: { authorization }, socket: {} }) as IncomingMessage;
  expect(await gate.isOwner(request(withSecret.Authorization))).toBe(true);
  expect(await gate.isOwner(request(`${withSecret.Authorization}x`))).toBe(false);
  expect(await gate.isOwner(request())).toBe(false);
});

describe.runIf(canBeOtherUser)('another user of this computer (needs root)', () => {
  test('can write points, but gets nothing else without the secret', async () => {
    begin();
    expect(await callAsOtherUser(`${base}/write?db=d`, { method: 'POST', body: 'm v=1' })).toMatchObject({
      status: 204,
    });
    for (const path of ['/tasks', '/nothing']) {
      const refused = await callAsOtherUser(`${base}${path}`);
      expect(refused).toEqual({ status: 401, body: expect.stringContaining('owner-secret') as string });
    }
    expect(await callAsOtherUser(`${base}/tasks`, { headers: withSecret })).toMatchObject({ status: 200 });
  });

  test('is not trusted after disconnecting, although the kernel then lists the connection as root’s', async () => {
    const send = `
      const socket = require('node:net').connect(${server.address.port}, '127.0.0.1', () =>
        socket.write('GET /kapacitor/v1/tasks HTTP/1.1\\r\\nHost: localhost\\r\\n\\r\\n', () => process.exit(0)));`;
    await runAsOtherUser(process.execPath, ['-e', send]);
    begin();
    await until(() => found.length === 1);
    expect(await found[0]).toBe(false);
  });
});
