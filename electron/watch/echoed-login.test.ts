/** A proxy answers with the login that it was sent. No client may pass it on. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { InfluxReader } from '../authoring/io/backtest/influx-reader.ts';
import { Connection } from '../../member/cli/client/connection.ts';
import { createInfluxClient } from '../../member/io/influx/influx-client.ts';
import { createHttpSender } from '../../member/io/senders/http-sender.ts';
import { httpCall } from './http-call.ts';
import { askInflux } from './subscriptions.ts';

/** Returns the proxy's URL, with a login. */
async function echoingProxy(status) {
  const server = createServer(({ headers }, response) => {
    response.writeHead(status).end(`no upstream for ${headers['proxy-authorization'] ?? headers.authorization}`);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return `http://ann:only-for-this-test@127.0.0.1:${server.address().port}`;
}

function senderWith(environment) {
  const sender = createHttpSender(environment);
  onTestFinished(() => sender.close());
  return sender;
}

function influxClient(url) {
  const tls = { isInsecure: false, ca: '', cert: '', key: '' };
  const settings = { urls: [url], authorization: () => undefined, timeoutMs: null, tls };
  return createInfluxClient(settings, senderWith({})).value;
}

const influxReaders = {
  "a member's statement": async (url) => (await influxClient(url).query('SHOW DATABASES')).error,
  "a task's query": (url) =>
    new Promise((resolve) => influxClient(url).select('SELECT v FROM m', { line: resolve, done: resolve })),
  'a backtest': (url) => {
    const reader = new InfluxReader(url, () => ({}));
    onTestFinished(() => reader.close());
    return reader.measurements({ db: 'd', rp: 'autogen' }, ['m']).catch(String);
  },
  'the app': async (url) => (await askInflux(url, 'SHOW DATABASES')).error,
};

test.for(Object.keys(influxReaders).flatMap((name) => [200, 401, 503].map((status) => [name, status])))(
  "masks InfluxDB's login for %s, in an answer with status %i",
  async ([name, status]) => {
    expect(await influxReaders[name](await echoingProxy(status))).toContain('no upstream for Basic ***');
  },
);

test("masks a member's login for the app and for the commands", async () => {
  const url = await echoingProxy(502);

  expect((await httpCall(url)).value.body).toBe('no upstream for Basic ***');
  await expect(new Connection({ url, userAgent: 'test' }).json('GET', '/tasks')).rejects.toThrow('for Basic ***');
});

test("masks the proxy's own login", async () => {
  const sender = senderWith({ HTTP_PROXY: await echoingProxy(407) });

  const outcome = await sender.exchange({
    method: 'GET',
    url: 'http://a.invalid/',
    headers: {},
    body: '',
    timeoutMs: null,
  });

  expect(outcome.body).toBe('no upstream for Basic ***');
});
