import { connect, Socket } from 'node:net';
import { gzipSync } from 'node:zlib';
import { afterEach, expect, test, vi } from 'vitest';
import type { LineSink } from '../io/log/line-sink.ts';
import { createLog } from '../io/log/log.ts';
import { until } from '../io/testing/until.ts';
import { openApiServer, type ApiServer } from './api-server.ts';
import { json } from './exchange.ts';
import type { OriginSettings } from './origin-check.ts';
import { createRouter } from './router.ts';
import type { LaneOutcome } from './write-lane.ts';

const servers: ApiServer[] = [];
afterEach(async () => {
  vi.restoreAllMocks();
  for (const server of servers.splice(0)) await server.close(0);
});

const sink: LineSink = { write: () => undefined, close: () => Promise.resolve() };

interface Scene {
  readonly port: number;
  /** The query and body of each write. Writes that took the fast path are marked. */
  readonly writes: string[];
  readonly server: ApiServer;
}

async function scene(
  outcome: (body: string) => LaneOutcome = () => undefined,
  origins?: OriginSettings,
): Promise<Scene> {
  const writes: string[] = [];
  const router = createRouter([
    { method: 'GET', pattern: '/hello', handle: () => json({ hello: true }) },
    {
      method: 'POST',
      pattern: '/write',
      handle: async (exchange) => {
        writes.push(`full ${exchange.query.get('db')} ${(await exchange.body()).toString()}`);
        return { kind: 'text', status: 400, text: 'refused\n' };
      },
    },
  ]);
  const opened = await openApiServer(
    { host: '127.0.0.1', port: 0 },
    {
      router: () => router,
      fastWrite: () => (query, body) => {
        const taken = outcome(body.toString());
        if (taken !== 'declined') writes.push(`lane ${query.get('db')} ${body.toString()}`);
        return taken;
      },
      ready: Promise.resolve(),
      version: '1.5.4',
      logger: createLog({ sink, level: 'error', now: () => 0 }),
      now: () => Date.now(),
      isAccessLogged: false,
      isPprofEnabled: false,
      origins: origins ?? { allowedOrigins: ['*'], hosts: [] },
    },
  );
  if (!opened.ok) throw new Error(opened.error);
  servers.push(opened.value);
  // The server does not become ready until the next turn of the event loop.
  await new Promise((resolve) => setImmediate(resolve));
  return { port: opened.value.address.port, writes, server: opened.value };
}

const write = (db: string, body: string, ...headers: readonly string[]): string =>
  [`POST /write?db=${db} HTTP/1.1`, 'Host: 127.0.0.1', `Content-Length: ${body.length}`, ...headers, '', body].join(
    '\r\n',
  );
const hello = 'GET /hello HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n';

/** Sends the chunks in sequence and collects status codes until `answers` responses have arrived. */
function talk(port: number, pieces: readonly string[], answers: number): Promise<readonly string[]> {
  return new Promise((resolve, reject) => {
    const socket = connect(port, '127.0.0.1');
    let text = '';
    const statuses = (): readonly string[] => [...text.matchAll(/HTTP\/1\.1 (\d+)/g)].map((match) => match[1] ?? '');
    socket.on('data', (chunk) => {
      text += chunk.toString();
      if (statuses().length < answers) return;
      socket.destroy();
      resolve(statuses());
    });
    socket.on('error', reject);
    socket.on('connect', () => {
      const send = (index: number): void => {
        const piece = pieces[index];
        if (piece !== undefined) socket.write(piece, () => setImmediate(send, index + 1));
      };
      send(0);
    });
  });
}

test('writes on one connection are accepted in order, even if several arrive in one chunk', async () => {
  const { port, writes } = await scene();
  expect(await talk(port, [write('a', 'm v=1') + write('b', 'm v=2'), write('c', '')], 3)).toEqual([
    '204',
    '204',
    '204',
  ]);
  expect(writes).toEqual(['lane a m v=1', 'lane b m v=2', 'lane c ']);
});

test('results of a write are sent before its answer, and writes in one chunk get their answers in one chunk', async () => {
  const sent = vi.spyOn(Socket.prototype, 'write');
  const setOff = vi.fn();
  const { port } = await scene((body) => {
    process.nextTick(setOff, body);
    return undefined;
  });
  expect(await talk(port, [write('a', 'one') + write('a', 'two')], 2)).toEqual(['204', '204']);
  const answers = sent.mock.invocationCallOrder.filter((_, call) =>
    String(sent.mock.calls[call]?.[0]).includes(' 204 '),
  );
  expect(setOff.mock.calls).toEqual([['one'], ['two']]);
  expect(answers).toHaveLength(1);
  expect(answers[0]).toBeGreaterThan(setOff.mock.invocationCallOrder[1] ?? Infinity);
});

test('each answer has its own request ID, which looks like a UUID', async () => {
  const { port } = await scene();
  const socket = connect(port, '127.0.0.1').end(write('a', 'm v=1').repeat(3));
  const answers = Buffer.concat(await socket.toArray()).toString();
  const ids = answers.match(/^Request-Id: [0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/gm);
  expect(new Set(ids).size).toBe(3);
});

test('a write may be split in any way', async () => {
  const { port, writes } = await scene();
  const text = write('a', 'm v=1') + write('b', 'm v=22');
  for (const size of [1, 7, 40]) {
    const pieces = Array.from({ length: Math.ceil(text.length / size) }, (_, i) =>
      text.slice(i * size, (i + 1) * size),
    );
    expect(await talk(port, pieces, 2)).toEqual(['204', '204']);
  }
  expect(writes).toEqual(Array.from({ length: 3 }, () => ['lane a m v=1', 'lane b m v=22']).flat());
});

test('anything but a plain write goes to the full server with all its bytes, and the connection stays there', async () => {
  const { port, writes } = await scene();
  const statuses = await talk(port, [write('a', 'm v=1') + hello + write('b', 'm v=2')], 3);
  expect(statuses).toEqual(['204', '200', '400']);
  expect(writes).toEqual(['lane a m v=1', 'full b m v=2']);
});

test('if the fast path declines a write, the full server answers it once', async () => {
  const { port, writes } = await scene((body) => (body.includes('bad') ? 'declined' : undefined));
  expect(await talk(port, [write('a', 'bad'), write('b', 'm v=1')], 2)).toEqual(['400', '400']);
  expect(writes).toEqual(['full a bad', 'full b m v=1']);
});

test('refuses a write from a web page, but not one from a writer that uses an alias (rule D26)', async () => {
  const { port, writes } = await scene(undefined, { allowedOrigins: [], hosts: [] });
  expect(await talk(port, [write('a', 'm v=1').replace('127.0.0.1', 'alias.example')], 1)).toEqual(['204']);
  expect(await talk(port, [write('b', 'm v=1', 'Origin: http://evil.example')], 1)).toEqual(['403']);
  expect(writes).toEqual(['lane a m v=1']);
});

test('a delayed writer gets its answer after its write has been processed, and loses nothing that it sent meanwhile', async () => {
  const waiting: (() => void)[] = [];
  const { port, writes } = await scene((body) =>
    body === 'slow' ? new Promise<void>((resolve) => waiting.push(resolve)) : undefined,
  );
  const answered = talk(port, [write('a', 'slow'), write('b', 'm v=1')], 2);
  await until(() => waiting.length > 0);
  expect(writes).toEqual(['lane a slow']);
  waiting[0]?.();
  expect(await answered).toEqual(['204', '204']);
  expect(writes).toEqual(['lane a slow', 'lane b m v=1']);
});

test("closing ends the fast path's idle connections", async () => {
  const { port, server } = await scene();
  const socket = connect(port, '127.0.0.1');
  await new Promise<void>((resolve) => socket.on('data', () => resolve()) && socket.write(write('a', 'm v=1')));
  const closed = new Promise((resolve) => socket.once('close', resolve));
  await server.close(5_000);
  await closed;
  expect(socket.destroyed).toBe(true);
});

test('a small gzipped write takes the fast path, and a damaged one goes to the full server', async () => {
  const { port, writes } = await scene();
  const zipped = gzipSync('m v=1');
  const packed = (body) => Buffer.from(write('a', body.toString('latin1'), 'Content-Encoding: gzip'), 'latin1');

  expect(await talk(port, [packed(zipped), packed(zipped.subarray(0, -1))], 2)).toEqual(['204', '400']);
  expect(writes).toEqual(['lane a m v=1']);
});
