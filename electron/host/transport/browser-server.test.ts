import { once } from 'node:events';
import { mkdtempSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { WebSocket } from 'ws';
import { callAsOtherUser, canBeOtherUser } from '../../../member/io/testing/other-user.ts';
import { until } from '../../../member/io/testing/until.ts';
import { BrowserServer } from './browser-server.ts';
import { fileInside } from './page-files.ts';
import type { WireServer } from './wire-server.ts';

let folder = '';
let server: BrowserServer;
const received: string[] = [];
let sendToPage: (text: string) => void;
const echo: WireServer = {
  connect: (send) => {
    sendToPage = send;
    return {
      receive: (text) => {
        received.push(text);
        if (text === 'bad') return false;
        send(`echo ${text}`);
        return true;
      },
      close: () => received.push('closed'),
    };
  },
};
beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'browser-test-'));
  mkdirSync(join(folder, 'page', 'assets'), { recursive: true });
  writeFileSync(join(folder, 'page', 'index.html'), '<title>page</title>');
  writeFileSync(join(folder, 'page', 'assets', 'a.js'), '1');
  writeFileSync(join(folder, 'secret'), 'secret');
  received.length = 0;
  const opened = await BrowserServer.open({
    folder: join(folder, 'page'),
    wire: echo,
    home: join(folder, 'home'),
    port: 0,
  });
  if (!opened.ok) throw new Error(opened.error);
  server = opened.value;
});
afterEach(async () => {
  await server.close();
  rmSync(folder, { recursive: true, force: true });
});

interface Got {
  status: number;
  body: string;
  headers: Record<string, string | string[] | undefined>;
}
function get(path: string, headers: Record<string, string> = {}, method = 'GET', body = ''): Promise<Got> {
  return new Promise((resolve, reject) => {
    const asked = request(server.origin, { path, headers, method }, (response) => {
      let text = '';
      response.setEncoding('utf8').on('data', (chunk: string) => (text += chunk));
      response.on('end', () => resolve({ status: response.statusCode ?? 0, body: text, headers: response.headers }));
    });
    asked.on('error', reject);
    asked.end(body);
  });
}
/** Opens a session as the page does. `held` is the page's secret or one-time token. */
const ask = (held: string, headers: Record<string, string> = { Origin: server.origin }): Promise<Got> =>
  get('/session', headers, 'POST', held);
const session = async (): Promise<string> => (await ask(new URL(server.newLink()).hash.slice(1))).body.trim();
/** Returns 0 if the socket opened, otherwise the HTTP status. */
function socketStatus(secret: string, headers: Record<string, string>): Promise<number> {
  return new Promise((resolve) => {
    const socket = new WebSocket(`${server.origin.replace('http', 'ws')}/wire?${secret}`, { headers });
    socket.on('open', () => {
      socket.close();
      resolve(0);
    });
    socket.on('unexpected-response', (_request, response) => resolve(response.statusCode ?? -1));
    socket.on('error', () => undefined);
  });
}

describe('browser host', () => {
  test('the page gets its secret in exchange for a link and can reuse it; other pages get none', async () => {
    const token = new URL(server.newLink()).hash.slice(1);
    expect((await ask(token, { Origin: 'http://127.0.0.1:1' })).status).toBe(403);
    const first = await ask(token);
    expect([first.status, first.body]).toEqual([200, expect.stringMatching(/^[\w-]{43}\n$/)]);
    expect(await ask(first.body.trim())).toMatchObject({ status: 200, body: first.body });
    expect((await ask(token)).body).not.toBe(first.body);
    const page = await get('/');
    expect([page.status, page.body, page.headers['set-cookie']]).toEqual([200, '<title>page</title>', undefined]);
    expect(page.headers['content-security-policy']).toContain("default-src 'none'; script-src 'self'");
  });

  test.runIf(canBeOtherUser)('another user gets the secret only with an unused link (needs root)', async () => {
    const call = (body: string) =>
      callAsOtherUser(`${server.origin}/session`, { method: 'POST', body, headers: { Origin: server.origin } });
    expect(await call('')).toEqual({ status: 403, body: expect.stringContaining('Open the link') as string });
    const token = new URL(server.newLink()).hash.slice(1);
    expect(await call(token)).toMatchObject({ status: 200 });
    expect(await call(token)).toMatchObject({ status: 403 });
  });

  test('a request that names another host gets status 421, whatever else it contains', async () => {
    for (const Host of ['localhost', '127.0.0.1', 'evil.example', `localhost:${new URL(server.origin).port}`]) {
      expect((await get('/', { Host })).status).toBe(421);
    }
    expect((await get('/', {}, 'POST')).status).toBe(405);
  });

  test("files outside the page's folder can't be read", async () => {
    expect((await get('/assets/a.js')).status).toBe(200);
    for (const path of [
      '/../secret',
      '/..%2fsecret',
      '/assets/../../secret',
      '/%2e%2e/secret',
      '/a%00.js',
      '/%zz',
      '/none.js',
    ]) {
      expect([path, (await get(path)).status]).toEqual([path, 404]);
    }
    expect(fileInside('/page', '/')).toBe('/page/index.html');
    expect(fileInside('/page', '/../page2/x')).toBeNull();
  });

  test("the socket requires this host, this origin and the page's secret", async () => {
    const secret = await session();
    const { origin } = server;
    expect(await socketStatus(secret, { Origin: origin })).toBe(0);
    expect(await socketStatus(secret, {})).toBe(403);
    expect(await socketStatus(secret, { Origin: 'http://evil.example' })).toBe(403);
    expect(await socketStatus('', { Origin: origin })).toBe(403);
    expect(await socketStatus(secret, { Origin: origin, Host: 'evil.example' })).toBe(421);
  });

  test('carries text messages both ways, and closes the socket on anything that is not a message', async () => {
    const socket = new WebSocket(`${server.origin.replace('http', 'ws')}/wire?${await session()}`, {
      headers: { Origin: server.origin },
    });
    const heard: string[] = [];
    const code = await new Promise<number>((resolve) => {
      socket.on('open', () => socket.send('one'));
      socket.on('message', (data: Buffer) => {
        heard.push(data.toString());
        socket.send('bad');
      });
      socket.on('close', resolve);
    });
    await until(() => received.includes('closed'));
    expect([heard, code, received]).toEqual([['echo one'], 1008, ['one', 'bad', 'closed']]);
  });
});

describe('a page with a backlog', () => {
  const megabytes = 64;
  afterEach(() => void vi.useRealTimers());

  /** Connects a page and sends it a large burst of data, as the host does with a busy lab's film. */
  async function floodedPage(): Promise<WebSocket> {
    const url = `${server.origin.replace('http', 'ws')}/wire?${await session()}`;
    const socket = new WebSocket(url, { headers: { Origin: server.origin } });
    await once(socket, 'open');
    for (let sent = 0; sent < megabytes; sent++) sendToPage('x'.repeat(1024 * 1024));
    return socket;
  }

  test('gets everything if it catches up', async () => {
    const socket = await floodedPage();
    let count = 0;
    socket.on('message', () => ++count === megabytes && socket.close());
    await once(socket, 'close');
    expect(count).toBe(megabytes);
  });

  test('is disconnected if it is still behind after a minute', async () => {
    vi.useFakeTimers({ toFake: ['performance'] });
    const socket = await floodedPage();
    vi.advanceTimersByTime(60_001);
    sendToPage('more');
    const [code] = await once(socket, 'close');
    expect(code).toBe(1006);
  });
});
