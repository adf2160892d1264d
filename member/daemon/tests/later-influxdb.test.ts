/**
 * A real member that queries and writes to InfluxDB 2 or 3. Both are stand-ins: they want a token, have no
 * subscriptions, and offer the routes of InfluxDB 1. Only version 2 runs Flux.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { expect, onTestFinished, test } from 'vitest';
import { answerAsInfluxdb3 } from '../../shell/testing/influxdb3.ts';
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

async function standIn(version: '2.7.0' | '3.6.0' | '3.9.0') {
  const written: string[] = [];
  const serve = async (request, response) => {
    const { pathname, searchParams } = new URL(request.url, 'http://localhost');
    const body = await buffer(request);
    const answer = (status: number, text = '', type = 'application/json') =>
      response.writeHead(status, { 'Content-Type': type, 'X-Influxdb-Version': version }).end(text);
    if (request.headers.authorization !== 'Token secret') return answer(401, '{"error":"unauthorized access"}');
    const seriesFor = () => [series, { ...series, tags: { host: 'b' } }];
    if (version !== '2.7.0' && pathname !== '/write')
      return answerAsInfluxdb3({ version, database: 'd/r', seriesFor }, request, String(body), response);
    if (pathname === '/ping') return answer(204);
    if (pathname === '/api/v2/query') return answer(200, table, 'text/csv');
    if (pathname === '/write') {
      written.push(String(request.headers['content-encoding'] === 'gzip' ? gunzipSync(body) : body));
      return answer(204);
    }
    if (pathname !== '/query') return answer(404, '{"error":"not found"}');
    const query = searchParams.get('q') ?? new URLSearchParams(String(body)).get('q');
    const result = query.startsWith('SELECT') ? { series: [series] } : { error: 'not implemented' };
    return answer(200, JSON.stringify({ results: [{ statement_id: 0, ...result }] }));
  };
  const server = createServer((request, response) => void serve(request, response)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  return { url: `http://127.0.0.1:${server.address().port}`, written };
}

test.for([
  ['2.7.0', `query('SELECT v FROM "d"."r".cpu').period(1m)`],
  ['2.7.0', `queryFlux('from(bucket: "d/r") |> range(start: -1m)')`],
  ['3.6.0', `query('SELECT v FROM "d"."r".cpu').period(1m)`],
  ['3.9.0', `query('SELECT v FROM "d"."r".cpu').period(1m)`],
] as const)('with InfluxDB %s, %s raises an alert and writes back', async ([version, query]) => {
  const { url, written } = await standIn(version);
  const { api } = await members.startNew(
    `[[influxdb]]\nenabled = true\nname = "later"\nurls = ["${url}"]\ntoken = "secret"\ndisable-subscriptions = true`,
  );
  const alert = `alert().crit(lambda: "v" > 90).topic('hot')`;
  const script = `batch|${query}.every(200ms)|${alert}|influxDBOut().database('out').flushInterval(100ms)`;
  await api.define({ id: 't', type: 'batch', script });
  await api.shows('/alerts/topics/hot/events', /"level": "CRITICAL"/);
  await expect.poll(() => written[0]).toMatch(/^cpu,host=a v=99 1767323045000000000\n/);
});
