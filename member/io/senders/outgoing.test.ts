import { mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import { createServer as createTcpServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { ok } from '../../base/errors/result.ts';
import { until } from '../testing/until.ts';
import { runCommand } from './command-runner.ts';
import { createFileAppender } from './file-appender.ts';
import { createHttpSender, type OutgoingOutcome } from './http-sender.ts';
import { sendTcp } from './tcp-sender.ts';

const cleanups: (() => void | Promise<void>)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

function folder(): string {
  const path = mkdtempSync(join(tmpdir(), 'outgoing-'));
  cleanups.push(() => rmSync(path, { recursive: true, force: true }));
  return path;
}

async function httpServer(handler: Parameters<typeof createServer>[1]): Promise<{ url: string; server: Server }> {
  const server = createServer(handler);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  cleanups.push(
    () => server.closeAllConnections(),
    () => new Promise((resolve) => server.close(() => resolve())),
  );
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, server };
}

function sender(): ReturnType<typeof createHttpSender> {
  const made = createHttpSender();
  cleanups.push(() => made.close());
  return made;
}

const post = (url: string, timeoutMs: number | null = 2_000) => ({
  method: 'POST',
  url,
  headers: { 'X-A': 'b' },
  body: 'é',
  timeoutMs,
});

test('posts reuse their connection and return status and body', async () => {
  const ports = new Set<number | undefined>();
  const { url } = await httpServer((request, response) => {
    ports.add(request.socket.remotePort);
    request.resume();
    response.writeHead(201).end(JSON.stringify([request.headers['x-a'], request.headers['content-length']]));
  });
  const http = sender();
  const first = await http.exchange(post(url));
  await http.exchange(post(url));
  expect(first).toMatchObject({ kind: 'answer', status: 201, body: '["b","2"]' });
  expect(ports.size).toBe(1);
});

test.each(['Zürich', '東京'])('sends the header value %s as UTF-8', async (team) => {
  const { url } = await httpServer((request, response) => {
    request.resume();
    response.end(Buffer.from(String(request.headers['x-team']), 'latin1'));
  });
  for (const body of ['é', Buffer.from('é'), ''])
    expect(await sender().exchange({ ...post(url), headers: { 'X-Team': team }, body })).toMatchObject({ body: team });
});

test('if a server does not answer in time, the request fails once', async () => {
  // The time runs out only once the server has the request. Before that, the cause would be another.
  const { url } = await httpServer(() => void vi.advanceTimersByTime(50));
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const outcomes: OutgoingOutcome[] = [];
  await new Promise<void>((resolve) => {
    sender().send(post(url, 50), (outcome) => {
      outcomes.push(outcome);
      resolve();
    });
  });
  expect(outcomes).toEqual([{ kind: 'failed', reason: `POST ${url}: timeout of 50 ms exceeded`, cause: 'timeout' }]);
});

test.each(['not a url', 'ftp://x/', 'http://127.0.0.1:1/'])('%s is a failure', async (url) => {
  expect((await sender().exchange(post(url))).kind).toBe('failed');
});

test('a reused connection that the server has closed causes no error', async () => {
  const { url, server } = await httpServer((request, response) => {
    request.resume();
    response.end('ok');
  });
  const http = sender();
  await http.exchange(post(url));
  server.closeAllConnections();
  expect(await http.exchange(post(url))).toMatchObject({ kind: 'answer', status: 200 });
});

test('several reused connections that the server closes at the same time cause no error', async () => {
  const used = new WeakSet();
  const { url } = await httpServer((request, response) => {
    request.resume();
    if (used.has(request.socket)) return void request.socket.destroy();
    used.add(request.socket);
    // Respond a moment later, so that the first three requests overlap and each opens its own connection.
    request.on('end', () => setImmediate(() => response.end('ok')));
  });
  const http = sender();
  await Promise.all([1, 2, 3].map(() => http.exchange(post(url))));
  expect(await http.exchange(post(url))).toMatchObject({ kind: 'answer', status: 200 });
});

test('tcp: the complete text arrives, and the connection is closed', async () => {
  const received = new Promise<string>((resolve) => {
    const server = createTcpServer((socket) => {
      let text = '';
      socket.on('data', (chunk) => (text += chunk.toString()));
      socket.on('end', () => resolve(text));
    });
    server.listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      const message = { address: `127.0.0.1:${port}`, text: '{"id":"x"}\n\n', timeoutMs: 2_000 };
      void sendTcp(message).then((sent) => expect(sent.ok).toBe(true));
    });
    cleanups.push(() => void server.close());
  });
  expect(await received).toBe('{"id":"x"}\n\n');
});

test('tcp: a receiver that resets the connection has not got the text, and one that keeps it open has', async () => {
  const sendTo = async (onData) => {
    const server = createTcpServer({ allowHalfOpen: true }, (socket) => {
      cleanups.push(() => void socket.destroy());
      socket.once('data', () => onData(socket));
    });
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    cleanups.push(() => void server.close());
    return sendTcp({ address: `127.0.0.1:${(server.address() as AddressInfo).port}`, text: 'a\n', timeoutMs: 20_000 });
  };

  // The wait for a reset is short, so it must not depend on this machine's speed.
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const reset = await sendTo((socket) => socket.resetAndDestroy());
  vi.useRealTimers();

  expect(reset).toMatchObject({ error: { kind: 'unavailable' } });
  expect(await sendTo(() => undefined)).toEqual(ok(''));
});

test('tcp: a missing listener and a malformed address give errors', async () => {
  const outcome = async (address: string): Promise<string> => {
    const sent = await sendTcp({ address, text: 'x', timeoutMs: 2_000 });
    return sent.ok ? '' : sent.error.reason;
  };
  expect(await outcome('127.0.0.1:1')).toContain('ECONNREFUSED');
  for (const address of ['nowhere', '127.0.0.1:65536'])
    expect(await outcome(address)).toBe(`address ${address}: must be host:port, with a port of at most 65535`);
});

test('files: lines keep their order, and the mode applies when the file is created', async () => {
  const path = join(folder(), 'alerts.log');
  const append = createFileAppender();
  const outcomes = await Promise.all(['a\n', 'b\n', 'c\n'].map((body) => append({ path, body, mode: 0o600 })));
  expect([outcomes, readFileSync(path, 'utf8'), statSync(path).mode & 0o777]).toEqual([
    [ok(null), ok(null), ok(null)],
    'a\nb\nc\n',
    0o600,
  ]);
});

test('files: a missing folder gives an error', async () => {
  const append = createFileAppender();
  const result = await append({ path: join(folder(), 'missing', 'x'), body: 'a', mode: 0o600 });
  expect(result.ok ? '' : result.error).toContain('ENOENT');
});

test.each<[string, string, number | null, unknown]>([
  [
    'reads its input and succeeds',
    'read x; echo "got $x"',
    null,
    { ok: true, value: { failure: '', output: 'got hello\n' } },
  ],
  [
    'fails',
    'echo out; echo broken >&2; exit 3',
    null,
    { ok: true, value: { failure: 'exit status 3', output: 'out\nbroken\n' } },
  ],
  ['is killed', 'kill -9 $$', null, { ok: true, value: { failure: 'signal: killed', output: '' } }],
  ['takes too long', 'exec sleep 5', 50, { ok: true, value: { failure: 'took longer than 50 ms', output: '' } }],
])('a program that %s', async (_name, script, limitMs, expected) => {
  expect(await runCommand({ program: '/bin/sh', args: ['-c', script], input: 'hello\n', limitMs })).toEqual(expected);
});

test('a program is done when it exits, and the job that it has started runs on and may print', async () => {
  const [go, done] = ['go', 'done'].map((name) => join(folder(), name));
  const script = 'mkfifo "$0"; echo started; (read x < "$0"; echo late && echo "$x" > "$1") &';

  const result = await runCommand({ program: '/bin/sh', args: ['-c', script, go, done], input: '', limitMs: null });
  expect(result).toEqual(ok({ failure: '', output: 'started\n' }));

  await writeFile(go, 'alive\n');
  await vi.waitFor(() => expect(readFileSync(done, 'utf8')).toBe('alive\n'), { timeout: 10_000 });
});

test('a missing program gives an error', async () => {
  const result = await runCommand({ program: '/no/such', args: [], input: '', limitMs: null });
  expect(result).toMatchObject({ error: { kind: 'sender-refused', reason: expect.stringContaining('ENOENT') } });
});

test.each([
  ['no name', '', [], 'cannot be empty'],
  ['a file in the place of a folder in its path', '/etc/passwd/x', [], 'ENOTDIR'],
  ['a zero byte in an argument', '/bin/sh', ['a\0b'], 'null bytes'],
])('a program with %s gives an error and does not end the member', async (_name, program, args, expected) => {
  const result = await runCommand({ program, args, input: '', limitMs: null });
  expect(result.ok ? '' : result.error.reason).toContain(expected);
});

test('drained() waits for open requests and their follow-up requests, but no longer than the limit', async () => {
  const waiting: (() => void)[] = [];
  const { url } = await httpServer((request, response) => {
    request.resume();
    waiting.push(() => response.end('ok'));
    if (waiting.length === 1) waiting[0]?.();
  });
  const http = sender();
  let isFollowed = false;
  http.send(post(url, null), () => http.send(post(url, null), () => (isFollowed = true)));
  // Call `drained` while only the first request is in flight. It must also wait for the follow-up request.
  const all = http.drained(20_000);
  await until(() => waiting.length === 2);
  await http.drained(50);
  expect(isFollowed).toBe(false);
  waiting[1]?.();
  await all;
  expect(isFollowed).toBe(true);
});

test.each([307, 308])('follows status %i with the body, and keeps credentials from other servers', async (status) => {
  const seen: unknown[] = [];
  const serve = (next: (path: string) => string | undefined) =>
    httpServer((request, response) => {
      const { authorization, 'x-api-key': key, 'x-a': plain, 'content-length': length } = request.headers;
      seen.push([request.method, request.url, authorization, key, request.headers['x-credential'], plain, length]);
      const location = next(request.url ?? '');
      request.resume();
      response.writeHead(location === undefined ? 200 : status, location === undefined ? {} : { location }).end();
    });
  const other = await serve(() => undefined);
  const { url } = await serve((path) => (path === '/old' ? '/new' : `${other.url}/last`));
  const request = {
    ...post(`${url.replace('//', '//u:p@')}/old`),
    headers: { 'X-A': 'b', 'X-Api-Key': 'k', 'X-Credential': 'c' },
  };
  expect(await sender().exchange(request)).toMatchObject({ status: 200 });
  expect(seen).toEqual([
    ['POST', '/old', 'Basic dTpw', 'k', 'c', 'b', '2'],
    ['POST', '/new', 'Basic dTpw', 'k', 'c', 'b', '2'],
    ['POST', '/last', undefined, undefined, undefined, 'b', '2'],
  ]);
});

test('a loop of redirects ends, and a 302 is not followed', async () => {
  const { url } = await httpServer((request, response) => {
    request.resume();
    response.writeHead(Number(request.url?.slice(1)), { location: '/307' }).end();
  });
  expect(await sender().exchange(post(`${url}/307`))).toMatchObject({
    reason: `POST ${url}/307: stopped after 10 redirects`,
  });
  expect(await sender().exchange(post(`${url}/302`))).toMatchObject({ status: 302 });
});
