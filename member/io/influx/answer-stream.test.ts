import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, expect, test, vi } from 'vitest';
import { createHttpSender } from '../senders/http-sender.ts';
import { until } from '../testing/until.ts';
import { streamAnswer } from './answer-stream.ts';
import { createInfluxClient, type InfluxClient } from './influx-client.ts';

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function clientOf(answer: (response: ServerResponse) => void): Promise<InfluxClient> {
  const server = createServer((request, response) => {
    request.resume();
    answer(response);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const sender = createHttpSender();
  cleanups.push(
    () => server.close(),
    () => server.closeAllConnections(),
    () => sender.close(),
  );
  const { port } = server.address() as AddressInfo;
  const tls = { ca: '', cert: '', key: '', isInsecure: false };
  const settings = { urls: [`http://127.0.0.1:${port}`], authorization: () => undefined, timeoutMs: null, tls };
  const client = createInfluxClient(settings, sender);
  if (!client.ok) throw new Error(client.error);
  return client.value;
}

test('complete lines arrive one by one, however the data is split', async () => {
  const client = await clientOf((response) => {
    response.write('{"a":1}\n{"b"');
    setImmediate(() => response.end(':"é"}\n\n{"c":3}'));
  });
  const lines: string[] = [];
  const error = await new Promise((resolve) =>
    client.select('SELECT 1', { line: (text) => lines.push(text), done: resolve }),
  );
  expect(error).toBeNull();
  expect(lines).toEqual(['{"a":1}', '{"b":"é"}', '{"c":3}']);
});

test('separates documents that InfluxDB 3 writes back to back, wherever a piece ends', () => {
  const documents = ['{"results":[{"a":"}{\\"results\\":}{"}]}', '{"results":[]}', '{"error":"x"}'];
  const text = documents.join('');
  for (let size = 1; size <= text.length; size++) {
    const lines: string[] = [];
    const send = ({ onBody }, done) => {
      for (let at = 0; at < text.length; at += size) onBody(text.slice(at, at + size));
      done({ kind: 'answer', status: 200, body: '', headers: {} });
    };
    const receiver = { line: (line) => lines.push(line), done: () => undefined };
    streamAnswer({
      sender: { send },
      attempts: 1,
      request: () => ({ url: 'http://influx/query', headers: {} }),
      lines: receiver,
      format: 'json',
    });
    expect(lines).toEqual(documents);
  }
});

test.each([
  [{}, null],
  [{ 'X-Influxdb-Version': '1.8.10' }, 'failed to decode JSON: EOF'],
])('an empty JSON answer with the headers %j ends with %s', async (headers, expected) => {
  const all = { 'Content-Type': 'application/json', ...headers };
  const client = await clientOf((response) => response.writeHead(200, all).end());
  const error = await new Promise((resolve) => client.select('SELECT 1', { line: () => undefined, done: resolve }));
  expect(error).toBe(expected);
});

test.each([
  [200, '', 'failed to decode JSON: EOF'],
  [204, '', 'invalid response: code 204: body: '],
  [400, '{"x":1}\n', 'invalid response: code 400: body: {"x":1}'],
  [500, '{"error":"boom"}', 'boom'],
])('status %i with %j gives an error', async (status, body, expected) => {
  const client = await clientOf((response) => response.writeHead(status).end(body));
  const error = await new Promise((resolve) => client.select('SELECT 1', { line: () => undefined, done: resolve }));
  expect(error).toBe(expected);
});

test('while the reader has no room, stops reading from InfluxDB; the rest arrives later without loss', async () => {
  const line = `{"text":"${'x'.repeat(10_000)}"}\n`;
  const count = 5_000;
  let written = 0;
  const client = await clientOf((response) => {
    const more = (): void => {
      while (written < count) {
        written++;
        if (!response.write(line)) return void response.once('drain', more);
      }
      response.end();
    };
    more();
  });
  let hasRoom = false;
  let taken = 0;
  const done = vi.fn();
  client.select('SELECT 1', { line: () => taken++, done, hasRoom: () => hasRoom });
  // Wait until the server's writes stall. The response is 50 MB, but the network buffers hold only a few megabytes.
  let before = -1;
  await vi.waitUntil(
    () => {
      const isStill = taken > 0 && written === before;
      before = written;
      return isStill;
    },
    { timeout: 10_000, interval: 200 },
  );
  expect(taken).toBeLessThan(20);
  expect(written).toBeLessThan(count / 2);
  hasRoom = true;
  await vi.waitUntil(() => done.mock.calls.length > 0, { timeout: 20_000 });
  expect(done).toHaveBeenCalledWith(null);
  expect(taken).toBe(count);
});

test('cancelling a query while the reader has no room closes the connection', async () => {
  let isClosed = false;
  const client = await clientOf((response) => {
    response.on('close', () => {
      isClosed = true;
    });
    response.write('{"a":1}\n');
  });
  let taken = 0;
  const cancel = client.select('SELECT 1', { line: () => taken++, done: () => undefined, hasRoom: () => false });
  await until(() => taken === 1);
  cancel();
  await until(() => isClosed);
  expect(taken).toBe(1);
});

test('cancelling a query while its short answer is read throws nothing', async () => {
  const uncaught = vi.fn();
  process.on('uncaughtException', uncaught);
  cleanups.push(() => process.off('uncaughtException', uncaught));
  // The headers and body arrive in one packet, so the response is complete before its first line is processed.
  const client = await clientOf((response) => void response.end('{"a":1}\n'));
  const lines: string[] = [];
  for (let run = 0; run < 3; run++) {
    await new Promise<void>((resolve) => {
      const cancel = client.select('SELECT 1', {
        line(text) {
          lines.push(text);
          cancel();
          setImmediate(() => setImmediate(resolve));
        },
        done: () => undefined,
      });
    });
  }
  expect(uncaught).not.toHaveBeenCalled();
  expect(lines).toEqual(['{"a":1}', '{"a":1}', '{"a":1}']);
});
