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

test.each(['query', 'write', 'select'])(
  '%s tries the next URL after a 5xx, also when several fail together',
  async (kind) => {
    const hosts: string[] = [];
    const exchange = async ({ url, onBody }: OutgoingRequest) => {
      const { hostname } = new URL(url);
      hosts.push(hostname);
      const status = hostname === 'down' ? 503 : 200;
      if (status === 200) await onBody?.('{"results":[]}');
      return { kind: 'answer', status, headers: {}, body: '{"results":[]}' } as const;
    };
    const sender = { exchange, send: (request, done) => void exchange(request).then(done) } as HttpSender;
    const tls = { ca: '', cert: '', key: '', isInsecure: false };
    const made = createInfluxClient(
      { urls: ['http://down', 'http://up'], username: '', password: '', timeoutMs: null, tls },
      sender,
    );
    if (!made.ok) throw new Error(made.error);
    const client = made.value;
    const failure = () =>
      new Promise((done) => {
        if (kind === 'write') client.write({}, 'm v=1', done);
        else if (kind === 'select') client.select('SELECT 1', { line: () => undefined, done });
        else client.execute('SHOW DATABASES', done);
      });
    expect([...(await Promise.all([failure(), failure()])), await failure()]).toEqual([null, null, null]);
    expect(hosts).toEqual(['down', 'down', 'up', 'up', 'up']);
  },
);
