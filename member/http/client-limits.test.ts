import { connect, Socket } from 'node:net';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { createLog } from '../io/log/log.ts';
import { openApiServer, type ApiServer } from './api-server.ts';
import { ClientLimits } from './client-limits.ts';
import { json, noContent } from './exchange.ts';
import { createRouter } from './router.ts';

describe('a client that has begun a request', () => {
  const cut: string[] = [];
  beforeEach(() => void vi.useFakeTimers());
  afterEach(() => {
    vi.useRealTimers();
    cut.splice(0);
  });

  function client(name: string): { socket: Socket; bring(bytes: number): void } {
    const socket = new Socket();
    let bytes = 0;
    Object.defineProperty(socket, 'bytesRead', { get: () => bytes });
    socket.destroy = () => {
      cut.push(name);
      return socket;
    };
    return { socket, bring: (more) => void (bytes += more) };
  }

  test('is disconnected if it sends almost nothing, but never while it makes progress', () => {
    const limits = new ClientLimits(30_000);
    const [slow, honest] = [client('slow'), client('honest')];
    for (const { socket } of [slow, honest]) limits.expect(socket);
    for (let i = 0; i < 10_000; i++) {
      slow.bring(1);
      honest.bring(1_000);
      vi.advanceTimersByTime(20_000);
    }
    expect(cut).toEqual(['slow']);
  });

  test('may be idle once its request is complete', () => {
    const limits = new ClientLimits(30_000);
    const { socket } = client('idle');
    limits.expect(socket);
    limits.release(socket);
    vi.advanceTimersByTime(600_000);
    expect([cut, vi.getTimerCount()]).toEqual([[], 0]);
  });
});

const servers: ApiServer[] = [];
afterEach(async () => {
  for (const server of servers.splice(0)) await server.close(0);
});

const big = 'x'.repeat(30_000_000);

interface Scene {
  /** Called when the response from the `/stream` route has ended. */
  readonly onStreamEnd?: () => void;
  /** Called for each accepted write. */
  readonly onWrite?: () => void;
  readonly patienceMs?: number;
  /**
   * The final message for the `/quiet` route. The route sends a first message, then waits for this promise.
   */
  readonly lastWord?: Promise<string>;
}

async function start({ onStreamEnd, onWrite, patienceMs = 50, lastWord }: Scene = {}): Promise<number> {
  const router = createRouter([
    { method: 'POST', pattern: '/echo', handle: async (exchange) => json({ size: (await exchange.body()).length }) },
    { method: 'GET', pattern: '/ping', handle: () => noContent },
    {
      method: 'GET',
      pattern: '/stream',
      isPlain: true,
      handle: () => ({
        kind: 'stream',
        write: async (response) => {
          response.write(big);
          await new Promise((resolve) => response.once('close', resolve));
          onStreamEnd?.();
        },
      }),
    },
    {
      method: 'GET',
      pattern: '/quiet',
      isPlain: true,
      handle: () => ({
        kind: 'stream',
        write: async (response) => {
          response.write('first word, ');
          response.end(await lastWord);
        },
      }),
    },
  ]);
  const opened = await openApiServer(
    { host: '127.0.0.1', port: 0 },
    {
      router: () => router,
      fastWrite: () => () => {
        onWrite?.();
        return undefined;
      },
      ready: Promise.resolve(),
      version: '1.5.4',
      logger: createLog({
        sink: { write: () => undefined, close: async () => undefined },
        level: 'error',
        now: () => 0,
      }),
      now: () => Date.now(),
      isAccessLogged: false,
      isPprofEnabled: false,
      origins: { allowedOrigins: ['*'], hosts: [] },
      patienceMs,
    },
  );
  if (!opened.ok) throw new Error(opened.error);
  servers.push(opened.value);
  await new Promise((resolve) => setImmediate(resolve));
  return opened.value.address.port;
}

/** Sends a string and then goes silent. Resolves with the response once the server has closed the connection. */
function leave(port: number, text: string): Promise<string> {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => void socket.write(text));
    let answer = '';
    socket.on('data', (chunk) => (answer += chunk.toString()));
    socket.on('error', () => undefined);
    socket.on('close', () => resolve(answer));
  });
}

test.each([
  ['nothing at all', ''],
  ['the head of a write', 'POST /write?db=d HTTP/1.1\r\nHost: h\r\n'],
  ['the head of another request', 'GET /ping HTTP/1.1\r\nHost: h\r\n'],
  ['the body of a write', 'POST /write?db=d HTTP/1.1\r\nHost: h\r\nContent-Length: 9\r\n\r\nm v'],
  ['the body of another request', 'POST /echo HTTP/1.1\r\nHost: h\r\nContent-Length: 9\r\n\r\nabc'],
  ['a chunked body', 'POST /echo HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nab'],
])('a client that stops within %s is disconnected', async (_name, text) => {
  expect(await leave(await start(), text)).not.toContain(' 20');
});

test('a client that stops reading a stream is disconnected', async () => {
  const onStreamEnd = vi.fn();
  const port = await start({ onStreamEnd });
  const socket = connect(port, '127.0.0.1', () => void socket.write('GET /stream HTTP/1.1\r\nHost: h\r\n\r\n'));
  socket.pause();
  socket.on('error', () => undefined);
  await vi.waitFor(() => expect(onStreamEnd).toHaveBeenCalled(), { timeout: 10_000 });
});

test('a stream stays open if its reader keeps up, however long nothing is sent', async () => {
  let speak!: (word: string) => void;
  const lastWord = new Promise<string>((resolve) => (speak = resolve));
  const port = await start({ lastWord });
  const answer = await fetch(`http://127.0.0.1:${port}/quiet`);
  // Let three timeout periods pass. Each call sends an incomplete request and returns when the server times it out.
  for (let i = 0; i < 3; i++) await leave(port, 'GET /ping HTTP/1.1\r\n');
  speak('last word');
  expect(await answer.text()).toBe('first word, last word');
});

test('a writer that does not read its answers is disconnected, and its further writes are refused', async () => {
  let taken = 0;
  const port = await start({ onWrite: () => taken++ });
  const sent = 400_000;
  await new Promise<void>((resolve) => {
    const socket = connect(port, '127.0.0.1', () => {
      const write = 'POST /write?db=d HTTP/1.1\r\nHost: h\r\nContent-Length: 0\r\n\r\n';
      for (let i = 0; i < 100; i++) socket.write(write.repeat(sent / 100));
    });
    socket.pause();
    socket.on('error', () => resolve());
  });
  expect(taken).toBeLessThan(sent);
});

describe('a body that is too large is refused before it is stored', () => {
  test('when it is compressed', async () => {
    // Build the body from 200 small parts. A single large buffer would count towards the memory measured below.
    const megabyte = gzipSync(Buffer.alloc(1_000_000));
    const before = process.memoryUsage().arrayBuffers;
    const port = await start({ patienceMs: 30_000 });
    const answer = await fetch(`http://127.0.0.1:${port}/echo`, {
      method: 'POST',
      headers: { 'Content-Encoding': 'gzip' },
      body: new Uint8Array(Buffer.concat(Array.from({ length: 200 }, () => megabyte))),
    });
    expect([answer.status, await answer.text()]).toEqual([413, expect.stringContaining('larger than 67108864 bytes')]);
    expect(process.memoryUsage().arrayBuffers - before).toBeLessThan(100_000_000);
  });

  test('when Content-Length announces its size', async () => {
    const answer = await leave(await start(), 'POST /echo HTTP/1.1\r\nHost: h\r\nContent-Length: 99999999999\r\n\r\nx');
    expect(answer).toMatch(/^HTTP\/1\.1 413 [^]*Connection: close/);
  });
});
