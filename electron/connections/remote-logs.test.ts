import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { MemberEndpoint } from '../watch/member-endpoint.ts';
import { RemoteLogs } from './remote-logs.ts';

async function reading() {
  const server = createServer();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const endpoint = new MemberEndpoint(`http://127.0.0.1:${server.address().port}`);
  const [logs, lines] = [new RemoteLogs(), []];
  const leave = logs.follow('*', ({ text }) => lines.push(text));
  onTestFinished(leave);
  const read = (member) => logs.read({ member, level: 'error' }, endpoint);
  const ended = read('a');
  const [request, response] = await once(server, 'request');
  return { logs, lines, leave, read, ended, request, response, closed: once(response, 'close') };
}

test.for([
  ['after a minute', 'time-limit', () => vi.advanceTimersByTime(60_000)],
  ['in a flood', 'line-limit', ({ response }) => response.write('lvl=error\n'.repeat(5_000))],
  ['on request', 'cancelled', ({ logs }) => logs.stopReading()],
  ['when the page has gone', 'cancelled', ({ leave }) => leave()],
  ['when another server is read', 'cancelled', ({ read }) => void read('b')],
  ['when the server hangs up', 'disconnected', ({ response }) => response.destroy()],
  ['without the permission', 'refused', ({ response }) => response.writeHead(403).flushHeaders()],
])("the reading of an original's log ends %s", async ([, why, cause]) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const one = await reading();
  cause(one);
  expect(await one.ended).toBe(why);
  await one.closed;
});

test('only the chosen levels are asked for, and the key of a webhook is masked', async () => {
  const { request, response, lines } = await reading();
  expect(request.url).toBe('/kapacitor/v1preview/logs?lvl=error%2B');
  response.write('lvl=error err="Post https://hooks.example.com/T0/xPnQJ4s9TzRkWc2LmV7bYh3D: EOF"\n');
  await expect.poll(() => lines).toEqual(['lvl=error err="Post https://hooks.example.com/T0/[REDACTED]: EOF"']);
});
