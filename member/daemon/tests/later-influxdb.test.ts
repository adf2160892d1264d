/**
 * A real member that queries and writes to InfluxDB 2 or 3. Both are stand-ins: they want a token, have no
 * subscriptions, and offer the routes of InfluxDB 1. Only version 2 runs Flux.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { answerAsInfluxdb2 } from '../../io/testing/influxdb2.ts';
import { answerAsInfluxdb3 } from '../../io/testing/influxdb3.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const time = '2026-01-02T03:04:05Z';
const series = { name: 'cpu', tags: { host: 'a' }, columns: ['time', 'v'], values: [[time, 99]] };
const table = [
  '#datatype,string,long,dateTime:RFC3339,double,string,string',
  '#group,false,false,false,false,true,true',
  '#default,_result,,,,,',
  ',result,table,_time,v,_measurement,host',
  `,,0,${time},99,cpu,a`,
  '',
].join('\r\n');

async function standIn(version: '2.9.1' | '3.6.0' | '3.9.0') {
  const written: string[] = [];
  const serve = async (request, response) => {
    const { pathname } = new URL(request.url, 'http://localhost');
    const body = await buffer(request);
    const answer = (status: number, text = '', type = 'application/json') =>
      response.writeHead(status, { 'Content-Type': type, 'X-Influxdb-Version': version }).end(text);
    if (request.headers.authorization !== 'Token secret') return answer(401, '{"error":"unauthorized access"}');
    if (pathname === '/api/v2/query') return answer(200, table, 'text/csv');

    const text = String(request.headers['content-encoding'] === 'gzip' ? gunzipSync(body) : body);
    const seriesFor = () => [series, { ...series, tags: { host: 'b' } }];
    const store = (line) => written.push(line);
    if (version === '2.9.1') return answerAsInfluxdb2({ buckets: ['d/r'], seriesFor, store }, request, text, response);
    if (pathname !== '/write')
      return answerAsInfluxdb3({ version, database: 'd/r', hasReadToken: true, seriesFor }, request, text, response);

    text.split('\n').forEach(store);
    return answer(204);
  };
  const server = createServer((request, response) => void serve(request, response)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${server.address().port}`, written };
}

const section = (url) => `[[influxdb]]\nenabled = true\nname = "later"\nurls = ["${url}"]\ntoken = "secret"`;

test.for([
  ['2.9.1', `query('SELECT v FROM "d"."r".cpu').period(1m)`],
  ['2.9.1', `queryFlux('from(bucket: "d/r") |> range(start: -1m)')`],
  ['3.6.0', `query('SELECT v FROM "d"."r".cpu').period(1m)`],
  ['3.9.0', `query('SELECT v FROM "d"."r".cpu').period(1m)`],
] as const)('with InfluxDB %s, %s raises an alert and writes back', async ([version, query]) => {
  const { url, written } = await standIn(version);
  const { api } = await members.startNew(`${section(url)}\ndisable-subscriptions = true`);
  const alert = `alert().crit(lambda: "v" > 90).topic('hot')`;
  const script = `batch|${query}.every(200ms)|${alert}|influxDBOut().database('out').flushInterval(100ms)`;
  await api.define({ id: 't', type: 'batch', script });
  await api.shows('/alerts/topics/hot/events', /"level": "CRITICAL"/);
  await expect.poll(() => written[0]).toBe('cpu,host=a v=99 1767323045000000000');
});

test('points keep their time in InfluxDB 2, whatever the precision', async () => {
  const { url, written } = await standIn('2.9.1');
  const { api } = await members.startNew(`${section(url)}\ndisable-subscriptions = true`);
  const outputs = ['h', 'm', 's', 'ms', 'us', 'ns'].map(
    (unit) => `points|influxDBOut().database('out').measurement('${unit}').precision('${unit}').flushInterval(100ms)`,
  );
  const query = `var points = batch|query('SELECT v FROM "d"."r".cpu').period(1m).every(200ms)`;

  await api.define({ id: 't', type: 'batch', script: [query, ...outputs].join('\n') });

  const storedTimes = () =>
    Object.fromEntries(written.map((line) => [line.split(',')[0], new Date(line.split(' ')[2] / 1e6).toJSON()]));
  const exact = '2026-01-02T03:04:05.000Z';
  await expect.poll(storedTimes).toEqual({
    h: '2026-01-02T03:00:00.000Z',
    m: '2026-01-02T03:04:00.000Z',
    s: exact,
    ms: exact,
    us: exact,
    ns: exact,
  });
});

test.for(['2.9.1', '3.9.0'] as const)(
  'says that InfluxDB %s has no subscriptions, with a read token',
  async (version) => {
    const { url } = await standIn(version);
    const { member } = await members.startNew(section(url));

    await expect.poll(() => member.log()).toContain('InfluxDB has no subscriptions');
    expect(member.log()).not.toContain('cannot link subscriptions');
  },
);
