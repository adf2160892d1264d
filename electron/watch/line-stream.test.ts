import { once } from 'node:events';
import { createServer, get, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { LineStream } from './line-stream.ts';

test('reads every line of a server that dies, also one that arrived in two parts', async () => {
  const server = createServer((_request, response) => void server.emit('asked', response)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const asked = once(server, 'asked');
  const lines: string[] = [];
  let first = (): void => undefined;
  const isBegun = new Promise<void>((resolve) => (first = resolve));
  const isOver = new Promise<void>((resolve) => {
    const stream = new LineStream({
      ask: (answer) => get({ port, host: '127.0.0.1', agent: false }, answer),
      onLines(read) {
        lines.push(...read);
        first();
      },
      onConnected(isConnected) {
        if (isConnected) return;
        stream.close();
        resolve();
      },
    });
  });
  const [response] = (await asked) as [ServerResponse];
  response.write('one\ntw');
  await isBegun;
  response.write('o\n');
  response.write('three\n', () => response.destroy());
  await isOver;
  expect(lines).toEqual(['one', 'two', 'three']);
  server.close();
});
