import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { Connection } from '../client/connection.ts';
import { logs } from './logs.ts';

test('prints a character that arrives in two pieces', async () => {
  const line = Buffer.from('duration=5µs\n');
  const cut = line.indexOf('µ') + 1;
  let open: ServerResponse | undefined;
  const server = createServer((_request, response) => {
    open = response;
    response.write(line.subarray(0, cut));
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  let printed = '';
  const out = (text: string): void => {
    if (printed === '') open?.end(line.subarray(cut));
    printed += text;
  };
  const connection = new Connection({ url, skipVerify: false, userAgent: 'test' });
  await logs.run({ connection, out, interrupted: new AbortController().signal }, []);
  expect(printed).toBe('duration=5µs\n');
});
