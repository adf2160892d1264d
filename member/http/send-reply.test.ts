import { once } from 'node:events';
import { createServer, get, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { setImmediate } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { prettyJson } from '../io/documents/go-json.ts';
import { json, type PlainReply } from './exchange.ts';
import { send } from './send-reply.ts';

async function ask(reply: PlainReply, isGzipped = false) {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const request = get({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, agent: false });
  const [, response] = (await once(server, 'request')) as [IncomingMessage, ServerResponse];
  const outcome = send(response, [], reply, { isGzipped }).then(
    () => 'sent',
    (error: unknown) => String(error),
  );
  const [answer] = (await once(request, 'response')) as [IncomingMessage];
  return { answer, response, outcome };
}

const inPieces = (pieces: Iterable<string>): PlainReply => ({ kind: 'pieces', status: 200, pieces, heldItems: 0 });

test.each([
  [10, false],
  [10, true],
  [20_000, false],
  [20_000, true],
])('a list of %i items arrives whole; with gzip: %s', async (length, isGzipped) => {
  const value = { items: Array.from({ length }, (_, index) => ({ index, text: '<ä😀>' })), last: true };
  const { answer } = await ask(json(value), isGzipped);
  const body = await buffer(answer);
  expect(String(isGzipped ? gunzipSync(body) : body) === prettyJson(value)).toBe(true);
  expect(answer.headers['content-length']).toBe(length === 10 ? String(body.length) : undefined);
});

test('other work goes on while slow pieces are made', async () => {
  let [nowMs, hasOtherRun] = [0, false];
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  function* slow(): Iterable<string> {
    void setImmediate().then(() => (hasOtherRun = true));
    nowMs += 50;
    yield 'others have run: ';
    yield String(hasOtherRun);
  }
  const { answer } = await ask(inPieces(slow()));
  expect(String(await buffer(answer))).toBe('others have run: true');
});

test('an endless answer waits for its client, and ends when the client leaves', async () => {
  let made = 0;
  function* endless(): Iterable<string> {
    for (; ; made++) yield 'x'.repeat(100_000);
  }
  const { answer, response, outcome } = await ask(inPieces(endless()));
  for (let turn = 0; turn < 1_000; turn++) await setImmediate();
  expect(made).toBeLessThan(500);
  expect(response.writableLength).toBeLessThan(1_000_000);
  answer.destroy();
  expect(await outcome).toBe('sent');
});

test('an answer that fails halfway does not look whole', async () => {
  let hasBegun = false;
  function* failing(): Iterable<string> {
    const waits = (): boolean => !hasBegun;
    while (waits()) yield 'x'.repeat(100_000);
    throw new Error('boom');
  }
  const { answer, outcome } = await ask(inPieces(failing()));
  hasBegun = true;
  await expect(buffer(answer)).rejects.toThrow('aborted');
  expect(await outcome).toBe('Error: boom');
});
