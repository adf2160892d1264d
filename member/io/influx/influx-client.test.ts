import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import type { HttpSender, OutgoingRequest } from '../senders/http-sender.ts';
import { systemClock } from '../clock/system-clock.ts';
import { createInfluxClient } from './influx-client.ts';
import { influxAuthorization } from './influx-login.ts';
import { verifyToken } from '../logins/jwt.ts';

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
      authorization: () => undefined,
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
    ['POST', 'http://i:8086/query?q=SHOW+DATABASES&db=d&chunked=true', ''],
    ['POST', 'http://i:8086/query?q=CREATE+DATABASE+%22a+b%22', ''],
    ['POST', 'http://i:8086/query?q=SELECT+v+FROM+m&chunked=true', ''],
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
      { urls: ['http://down', 'http://up'], authorization: () => undefined, timeoutMs: null, tls },
      sender,
    );
    if (!made.ok) throw new Error(made.error);
    const client = made.value;
    const failure = () =>
      new Promise((done) => {
        if (kind === 'write') client.write({}, 'm v=1', done);
        else if (kind === 'select') client.select('SELECT 1', { line: () => undefined, done });
        else client.execute(`CREATE DATABASE d${hosts.length}`, done);
      });
    expect([...(await Promise.all([failure(), failure()])), await failure()]).toEqual([null, null, null]);
    expect(hosts).toEqual(['down', 'down', 'up', 'up', 'up']);
  },
);

test('writes are compressed, Flux goes to the API of InfluxDB 2, and both carry the login', () => {
  const sent: OutgoingRequest[] = [];
  const keep = (request) => new Promise(() => sent.push(request));
  const tls = { ca: '', cert: '', key: '', isInsecure: false };
  const settings = { urls: ['http://i'], authorization: () => 'Token t', compressesWrites: true, timeoutMs: null, tls };
  const client = createInfluxClient(settings, { send: (request) => void keep(request), exchange: keep }).value;
  client.write({ db: 'd' }, 'm v=1\n', () => undefined);
  client.select({ script: 'from()', nowNs: 0n, org: 'a b', orgId: '' }, {});
  expect(sent).toMatchObject([
    { headers: { Authorization: 'Token t', 'Content-Encoding': 'gzip' } },
    { url: 'http://i/api/v2/query?org=a+b', headers: { Authorization: 'Token t' } },
  ]);
  expect(String(gunzipSync(sent[0].body))).toBe('m v=1\n');
  expect(JSON.parse(sent[1].body)).toMatchObject({ type: 'flux', query: 'from()', now: '1970-01-01T00:00:00Z' });
});

test('a token wins over a JWT, which lasts ten minutes and wins over a password', () => {
  const login = (token: string, isJwt: boolean) =>
    influxAuthorization({ token, 'http-shared-secret': isJwt, username: 'ann', password: 'pw' }, 'sesame', 0);
  const userAt = (minute: number) =>
    verifyToken(login('', true).replace('Bearer ', ''), 'sesame', minute * 60_000).value;
  expect([login('t', true), userAt(10), userAt(11), login('', false)]).toEqual([
    'Token t',
    'ann',
    undefined,
    'Basic YW5uOnB3',
  ]);
});

test('writes wait for each other, but a query waits for none', async () => {
  const open = [];
  const sender = { exchange: ({ url }) => new Promise((answer) => open.push({ url, answer })) };
  const tls = { ca: '', cert: '', key: '', isInsecure: false };
  const client = createInfluxClient({ urls: ['http://i'], authorization: () => undefined, tls }, sender).value;
  const written = Array.from({ length: 40 }, () => new Promise((done) => client.write({}, 'm v=1', done)));
  void client.query('SHOW DATABASES');
  expect(open.map(({ url }) => new URL(url).pathname)).toEqual([...Array(16).fill('/write'), '/query']);
  open.pop();
  for (const [index, one] of written.entries()) {
    await expect.poll(() => open.length, { interval: 1 }).toBe(Math.min(index + 16, 40));
    open[index].answer({ kind: 'answer', status: 204, headers: {}, body: '' });
    expect(await one).toBeNull();
  }
});

const answerWith = (status) => ({ kind: 'answer', status, headers: {}, body: '' });
const refused = { kind: 'failed', reason: 'connection refused' };
const timedOut = { kind: 'failed', reason: 'timeout', cause: 'timeout' };

test.each([
  [[refused], false],
  [[answerWith(502)], false],
  [[answerWith(503)], false],
  [[refused, answerWith(504)], false],
  [[timedOut, refused], false],
  [[answerWith(500)], true],
  [[refused, answerWith(401)], true],
])('if the URLs answer %j, a query fails, and reachable is %s', async (outcomes, isReachable) => {
  const exchange = ({ url }) => Promise.resolve(outcomes[Number(new URL(url).port) - 1]);
  const sender = { exchange, send: (request, done) => void exchange(request).then(done) };
  const urls = outcomes.map((_, index) => `http://influx:${index + 1}`);
  const tls = { ca: '', cert: '', key: '', isInsecure: false };
  const client = createInfluxClient({ urls, authorization: () => undefined, timeoutMs: null, tls }, sender).value;

  expect(await new Promise((done) => client.select('SELECT v FROM m', { done }))).not.toBeNull();
  expect((await client.reach(1_000)).ok).toBe(isReachable);
});

test('tasks that start together share one CREATE DATABASE and its failure, and a later task sends its own', async () => {
  const now = vi.spyOn(systemClock, 'nowMs').mockReturnValue(0);
  onTestFinished(() => now.mockRestore());
  const sent: (string | null)[] = [];
  const exchange = async ({ url }) => {
    sent.push(new URL(url).searchParams.get('q'));
    if (sent.length === 1) return { kind: 'failed', reason: 'refused' };
    return { kind: 'answer', status: 200, headers: {}, body: '{"results":[]}' };
  };
  const tls = { ca: '', cert: '', key: '', isInsecure: false };
  const settings = { urls: ['http://i'], authorization: () => undefined, timeoutMs: null, tls };
  const client = createInfluxClient(settings, { exchange }).value;
  const create = (name) => new Promise((done) => client.execute(`CREATE DATABASE ${name}`, done));

  const refused = { message: 'refused', isTransient: true };
  expect(await Promise.all(['a', 'a', 'b'].map(create))).toEqual([refused, refused, null]);
  expect(await create('a')).toBeNull();
  expect(await create('b')).toBeNull();
  expect(sent).toEqual(['CREATE DATABASE a', 'CREATE DATABASE b', 'CREATE DATABASE a']);

  now.mockReturnValue(1_000);
  await create('b');
  expect(sent).toHaveLength(4);
});

test.each([
  ['marks the cut', true],
  ['leaves series out without a word', undefined],
])('a list is whole although max-row-limit %s', async (_, isMarked) => {
  const chunk = (name, partial) => JSON.stringify({ results: [{ series: [{ values: [[name]], partial }] }] });
  const exchange = async ({ url }) => {
    const body = url.includes('chunked=true')
      ? `${chunk('a', isMarked)}\n${chunk('telegraf')}\n`
      : chunk('a', isMarked);
    return { kind: 'answer', status: 200, headers: {}, body };
  };
  const tls = { ca: '', cert: '', key: '', isInsecure: false };
  const settings = { urls: ['http://i:8086'], authorization: () => undefined, timeoutMs: null, tls };

  const listed = await createInfluxClient(settings, { exchange }).value.query('SHOW DATABASES');
  expect(listed.value.flatMap(({ values }) => values)).toEqual([['a'], ['telegraf']]);
});
