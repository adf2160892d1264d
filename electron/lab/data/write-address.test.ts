import { once } from 'node:events';
import { createServer } from 'node:http';
import { gzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { ok } from '../../../member/base/errors/result.ts';
import { LabStore } from '../../authoring/io/lab-store/lab-store.ts';
import { httpCall } from '../../watch/http-call.ts';
import { Intake } from './intake.ts';
import { WriteAddress } from './write-address.ts';

/** Each member answers with its status, or with its promise. One without a status is frozen. */
async function labOf(statuses, { isOwner = true, holdsProduction = false, store } = {}) {
  const [got, points] = [[], new LabStore(Date.now)];
  const members = Object.entries(statuses).map(([name, status]) => ({
    name,
    async send(write) {
      got.push(write);
      return ok({ status: await Promise.resolve(status ?? new Promise(() => undefined)), body: 'why' });
    },
  }));
  const shared = { store: store ?? (async (name, input) => ok(await points[name](input))), influx: () => null };
  const intake = new Intake({
    ...shared,
    members: () => members,
    onWritten: () => undefined,
    onTrouble: expect.unreachable,
  });
  const address = new WriteAddress({
    ...shared,
    intake,
    secret: 'sesame',
    comesBack: (cluster, { rp }) => cluster === '' && rp === 'autogen',
    isOwnCall: async () => isOwner,
    holdsProduction: () => holdsProduction,
  });
  const server = createServer((request, response) => void address.serve(request, response)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const call = async (path, body, headers = {}, signal?: AbortSignal) => {
    const options = { method: body === undefined ? 'GET' : 'POST', body, headers, signal, timeoutMs: 60_000 };
    return (await httpCall(`http://127.0.0.1:${server.address().port}${path}`, options)).value;
  };
  return { got, call, server };
}

const zipped = { 'Content-Encoding': 'gzip' };
const [select, list] = ['/query?db=app&q=SELECT+v+FROM+m', '/query?q=SHOW+DATABASES'];

test.for([
  ['/write?db=app&precision=s', 'autogen'],
  ['/api/v2/write?bucket=app/week&org=x&precision=s', 'week'],
  ['/api/v3/write_lp?db=app', 'autogen'],
])('%s reaches the members and the queries', async ([path, rp]) => {
  const { got, call } = await labOf({ a: 204 });
  expect((await call(path, gzipSync('m v=1 1700000000'), zipped)).status).toBe(204);
  expect(got).toEqual([{ db: 'app', rp, lines: 'm v=1 1700000000000000000\n' }]);
  expect((await call(`${select}&rp=${rp}`)).body).toContain('[["2023-11-14T22:13:20Z",1]]');
});

test('all members get one time, and neither a frozen nor a cut-off one stops the write', async () => {
  const { got, call } = await labOf({ frozen: null, cut: 503, well: 204 });
  expect((await call('/write?db=app', 'm v=1')).status).toBe(204);
  expect(got).toEqual([got[0], got[0], got[0]]);
  expect(got[0].lines).toMatch(/^m v=1 \d{19}\n$/);
});

test('the members get no line twice that Telegraf has sent again while they were frozen', async () => {
  let thaw;
  const { got, call, server } = await labOf({ frozen: new Promise((resolve) => (thaw = resolve)) });
  const flush = (lines, signal) => call('/write?db=app', lines, { 'User-Agent': 'Telegraf/1.39.3' }, signal);

  const [sender, asked] = [new AbortController(), once(server, 'request')];
  void flush('m v=1 1\n', sender.signal);
  const [, response] = await asked;
  await expect.poll(() => got).toHaveLength(1);
  sender.abort();
  await once(response, 'close');

  thaw(204);
  for (const lines of ['m v=1 1\n', 'm v=2 2\n']) expect((await flush(lines)).status).toBe(204);
  expect(got.map(({ lines }) => lines)).toEqual(['m v=1 1\n', 'm v=2 2\n']);
});

test.for([
  ['no member runs', {}, 'm v=1', {}, 503],
  ['the only member is cut off', { cut: 503 }, 'm v=1', {}, 503],
  ['a line is invalid', { well: 204 }, 'm v=', {}, 400],
  ['the body is damaged', { well: 204 }, 'm v=1', zipped, 400],
  ['the body is too large', { well: 204 }, gzipSync(Buffer.alloc(70_000_000)), zipped, 413],
  ['a busy member writes back', { busy: null }, 'm v=1', { 'User-Agent': 'KapacitorInfluxDBClient' }, 204],
])('answers a write if %s', async ([, statuses, body, headers, status]) => {
  expect((await (await labOf(statuses)).call('/write?db=app', body, headers)).status).toBe(status);
});

const [stranger, foreign] = [{ isOwner: false }, { Host: 'host.docker.internal' }];

// The statuses are those of a ping, a write, SHOW DATABASES as POST and as GET, and a SELECT.
test.for([
  ['the owner', {}, {}, [204, 204, 200, 200, 200]],
  ['another user', stranger, {}, [204, 204, 200, 200, 401]],
  ["another user, with production's data", { ...stranger, holdsProduction: true }, {}, [204, 204, 401, 401, 401]],
  ['another host name', {}, foreign, [204, 204, 200, 403, 401]],
  ['the secret', stranger, { ...foreign, Authorization: `Basic ${btoa('lab:sesame')}` }, [204, 204, 200, 200, 200]],
  ["a page's script", {}, { Origin: 'https://example.com' }, [403, 403, 403, 403, 403]],
  ["a page's image", {}, { 'Sec-Fetch-Site': 'cross-site' }, [403, 403, 403, 403, 403]],
])('guards its routes for %s', async ([, options, headers, statuses]) => {
  const { call } = await labOf({ a: 204 }, options);
  const asked = [['/ping'], ['/write?db=app', 'm v=1'], [list, ''], [list], [select, '']];
  expect(await Promise.all(asked.map(async ([path, body]) => (await call(path, body, headers)).status))).toEqual(
    statuses,
  );
});

test('the store is told when the sender of a query leaves', async () => {
  const sender = new AbortController();
  let isEnded = false;
  const store = async (_name, _input, signal) => {
    sender.abort();
    await once(signal, 'abort');
    isEnded = true;
    return ok({ status: 200, body: '' });
  };
  await (await labOf({}, { store })).call(select, undefined, {}, sender.signal);
  await expect.poll(() => isEnded, { timeout: 30_000 }).toBe(true);
});

test("a task's write that would not come back reaches only the queries", async () => {
  const { got, call } = await labOf({ a: 204 });
  expect((await call('/write?db=app&cluster=standby', 'm v=1 1')).status).toBe(204);
  await call('/write?db=app&cluster=', 'm v=2 2');
  expect(got.map(({ lines }) => lines)).toEqual(['m v=2 2\n']);
  expect((await call(`${select}&epoch=n`)).body).toContain('[[1,1],[2,2]]');
});
