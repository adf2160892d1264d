import { expect, test } from 'vitest';
import type { HttpSender, OutgoingRequest } from '../outgoing/http-sender.ts';
import { createInfluxClient } from './influx-client.ts';

test('queries are sent in the URL, with an empty body', async () => {
  const sent: OutgoingRequest[] = [];
  const answer = { kind: 'answer', status: 200, headers: {}, body: '{"results":[]}' } as const;
  const sender: HttpSender = {
    send: (request) => void sent.push(request),
    exchange(request) {
      sent.push(request);
      return Promise.resolve(answer);
    },
    drained: () => Promise.resolve(),
    close: () => undefined,
  };
  const client = createInfluxClient(
    {
      urls: ['http://i:8086/'],
      username: '',
      password: '',
      timeoutMs: null,
      tls: { ca: '', cert: '', key: '', isInsecure: false },
    },
    sender,
  );
  if (!client.ok) throw new Error(client.error);
  await client.value.query('SHOW DATABASES', 'd');
  client.value.execute('CREATE DATABASE "a b"', () => undefined);
  client.value.select('SELECT v FROM m', { line: () => undefined, done: () => undefined });
  expect(sent.map(({ method, url, body }) => [method, url, body])).toEqual([
    ['POST', 'http://i:8086/query?db=d&q=SHOW+DATABASES', ''],
    ['POST', 'http://i:8086/query?db=&q=CREATE+DATABASE+%22a+b%22', ''],
    ['POST', 'http://i:8086/query?db=&q=SELECT+v+FROM+m&chunked=true', ''],
  ]);
});
