import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ok } from '../../member/base/errors/result.ts';
import { httpCall } from '../watch/http-call.ts';
import { MemberEndpoint } from '../watch/member-endpoint.ts';
import { openRelay } from './relay.ts';

async function relayTo(serve) {
  const member = createServer(serve);
  await once(member.listen(0, '127.0.0.1'), 'listening');
  const endpoint = new MemberEndpoint(`http://127.0.0.1:${member.address().port}`, {
    headers: { authorization: 'real' },
  });
  const change = vi.fn(async () => ({ status: 204, body: '' }));
  const { url, close, suspend } = await openRelay({ memberAt: () => ok({ name: 'a', endpoint }), change });
  onTestFinished(() => member.close().closeAllConnections());
  onTestFinished(close);
  return { url, change, suspend, open: (path = '') => new Promise((resolve) => void get(url + path, resolve)) };
}

test('only a program with the password is served, and the member sees the real login', async () => {
  const { url } = await relayTo((request, response) => response.end(request.headers.authorization));
  expect((await httpCall(url)).value.body).toBe('real');
  const refused = [
    await httpCall(new URL(url).origin),
    await httpCall(url.replace('lab:', 'lab:0')),
    await httpCall(url, { headers: { origin: 'https://example.com' } }),
    await httpCall(url, { headers: { 'sec-fetch-site': 'none' } }),
  ];
  expect(refused.map(({ value }) => value.status)).toEqual([401, 401, 401, 401]);
});

test('a stream arrives as it is written, and ends at the member when the program leaves', async () => {
  let closed: Promise<unknown> | undefined;
  const { open } = await relayTo((_request, response) => {
    closed = once(response, 'close');
    response.write('first line');
  });
  const stream = await open();
  expect(String(await once(stream, 'data'))).toBe('first line');
  stream.destroy();
  await closed;
});

test('a backup of 300 MB arrives whole', async () => {
  const megabyte = Buffer.alloc(1e6, 0xff);
  const { open } = await relayTo((_request, response) =>
    Readable.from(Array.from({ length: 300 }, () => megabyte)).pipe(response),
  );
  expect(await (await open()).reduce((bytes, chunk) => bytes + chunk.length, 0)).toBe(300e6);
});

test('a backup that the member breaks off does not look whole', async () => {
  const { open } = await relayTo((_request, response) => response.write('half', () => response.destroy()));
  await expect(buffer(await open())).rejects.toThrow('aborted');
});

test('a change is handed over, and never sent by the relay itself', async () => {
  const { url, change } = await relayTo(() => expect.unreachable('the member was called'));
  const post = async (path) => (await httpCall(url + path, { method: 'POST', body: 'é' })).value.status;
  expect([
    await post('/write'),
    await post('/kapacitor/v1/tasks?u=a&p=b'),
    await post('/kapacitor/v1/tasks?x'),
  ]).toEqual([403, 400, 204]);
  expect(change.mock.calls).toMatchObject([[{ member: 'a', path: '/tasks?x', body: 'é', command: null }]]);
});

const logs = '/kapacitor/v1preview/logs?task=cpu';

test('a log is drained although the program does not read, and the program is told what it has missed', async () => {
  const [line, count] = [`${'x'.repeat(999)}\n`, 50_000];
  let written: Promise<unknown> | undefined;
  const { open } = await relayTo((_request, response) => {
    written = once(response.end(line.repeat(count)), 'finish');
  });
  const stream = await open(logs);
  await written;
  const lines = String(await buffer(stream)).split(/(?<=\n)/);
  const skipped = lines.filter((one) => one !== line).map((one) => Number(/too slowly" count=(\d+)/.exec(one)[1]));
  expect(skipped).not.toEqual([]);
  expect(lines.length - skipped.length + skipped.reduce((a, b) => a + b)).toBe(count);
});

test('a suspend ends a log, a log without a first line and a backup, and later reads work', async () => {
  const closed: Promise<unknown>[] = [];
  const { open, suspend } = await relayTo((request, response) => {
    closed.push(once(response, 'close'));
    if (!request.url.endsWith('quiet')) response.write('first\n');
  });
  const [log, backup, quiet] = [await open(logs), await open(), open(`${logs}quiet`)];
  await expect.poll(() => closed.length).toBe(3);
  suspend();
  await expect(buffer(backup)).rejects.toThrow('aborted');
  await Promise.all(closed);
  expect(String(await buffer(log))).toContain('because this computer went to sleep');
  expect(String(await buffer(await quiet))).toContain('this computer went to sleep');
  expect(String(await once(await open(logs), 'data'))).toBe('first\n');
});
