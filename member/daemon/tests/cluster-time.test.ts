/** A real member with a wrong clock uses the cluster's time (rule D45). The rules are tested in `cluster/cluster-time`. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const hourMs = 3_600_000;
const hoursAhead = (time: string): number => Math.abs(Math.round((Date.parse(time) - Date.now()) / hourMs));
const fastClock = `const { now } = Date; Date.now = () => now() + ${hourMs};`;

test('dates queries and points like the other members, until InfluxDB agrees with its own clock', async () => {
  const influx = { aheadMs: 0, queriedUntil: '' };
  const server = createServer((request, response) => {
    const query = new URL(request.url, 'http://influx').searchParams.get('q') ?? '';
    influx.queriedUntil = /time < '(.+?)'/.exec(query)?.[1] ?? influx.queriedUntil;
    response.setHeader('date', new Date(Date.now() + influx.aheadMs).toUTCString()).end('{"results":[{}]}');
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const [fast, ...others] = await Promise.all([0, 1, 2].map(() => members.folder()));
  await Promise.all([
    members.start(fast, [], {
      NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(fastClock)}`,
      KAPACITOR_INFLUXDB_0_ENABLED: 'true',
      KAPACITOR_INFLUXDB_0_DISABLE_SUBSCRIPTIONS: 'true',
      KAPACITOR_INFLUXDB_0_URLS_0: `http://127.0.0.1:${server.address().port}`,
    }),
    ...others.map((folder) => members.start(folder)),
  ]);
  const { api } = fast;
  for (const other of others)
    await api.post('/cluster/members', { rpc: (await other.api.get('/cluster')).members[0].rpc });
  const dbrps = [{ db: 'd', rp: 'r' }];
  await api.define({ id: 'points', dbrps, script: `stream|from()|httpOut('last')` });
  await api.define({
    id: 'query',
    type: 'batch',
    dbrps,
    script: `batch|query('SELECT v FROM "d"."r".m').period(1m).every(200ms)`,
  });

  for (const hours of [0, 1]) {
    influx.aheadMs = hours * hourMs;
    await until(
      async () => hoursAhead(influx.queriedUntil),
      (found) => found === hours,
    );
    await fetch(`http://127.0.0.1:${fast.ports.api}/write?db=d&rp=r`, { method: 'POST', body: 'm v=1' });
    const { series } = await api.get('/tasks/points/last');
    expect(hoursAhead(series[0].values[0][0])).toBe(hours);
  }
});
