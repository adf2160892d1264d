import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { present } from '../../member/base/errors/assert.ts';
import { fetchInfluxSource } from '../deploy/server/influx-access.ts';
import { retryingClient } from '../watch/api-transport.ts';
import { recentInInflux } from '../lab/data/influx-recent.ts';
import { readFromInflux } from './recent-data.ts';

let server: Server;
let options: Record<string, unknown>;
let statements: string[];

/** Starts one HTTP server that acts as both a member and an InfluxDB server. */
beforeEach(async () => {
  statements = [];
  server = createServer((request, response) => {
    const url = new URL(request.url ?? '', 'http://localhost');
    if (url.pathname !== '/query')
      return void response.end(JSON.stringify({ sections: { influxdb: { elements: [{ options }] } } }));
    statements.push(url.searchParams.get('q') ?? '');
    response.end('{"results":[{}]}');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  options = { enabled: true, default: true, name: 'default', urls: [`http://localhost:${port}`], username: '' };
});
afterEach(() => void server.close());

const read = async (detour = null, access = {}) => {
  const api = retryingClient(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  return readFromInflux(
    (await fetchInfluxSource(present(api.ok ? api.value : undefined, 'the address is wrong'))).value,
    access,
    async () => ({ ok: true, value: detour }),
    (ask) => recentInInflux(ask, 3_600),
  );
};

it('queries the InfluxDB that the members use, resolving its host from their point of view', async () => {
  expect(await read()).toEqual({ ok: true, value: [] });
  expect(statements).toEqual(['SHOW SUBSCRIPTIONS']);
});

it('says why the data cannot be read', async () => {
  options['username'] = 'kapacitor';
  expect(await read()).toMatchObject({ ok: false, error: expect.stringContaining('needs a login') });
  Object.assign(options, { username: '', token: true });
  expect(await read()).toMatchObject({ ok: false, error: expect.stringContaining('needs a login') });
  options['enabled'] = false;
  expect(await read()).toMatchObject({ ok: false, error: expect.stringContaining('do not say which InfluxDB') });
  expect(statements).toEqual([]);
});

it('takes the route of the connection', async () => {
  options['urls'] = ['http://influxdb.invalid:8086'];
  expect(await read({ host: '127.0.0.1', port: server.address().port })).toEqual({ ok: true, value: [] });
});

it('uses a login that the user has given', async () => {
  options['username'] = 'kapacitor';
  const logins = [];
  server.on('request', ({ url, headers }) => url.startsWith('/query') && logins.push(headers.authorization));
  await read(null, { variables: { INFLUX_USERNAME: 'a', INFLUX_PASSWORD: 'b@c' } });
  expect(logins).toEqual([`Basic ${btoa('a:b@c')}`]);
});
