/** Backtests on stand-ins for InfluxDB 2 and 3. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { describe, expect, onTestFinished, test } from 'vitest';
import { answerAsInfluxdb2 } from '../../../../member/io/testing/influxdb2.ts';
import { answerAsInfluxdb3 } from '../../../../member/io/testing/influxdb3.ts';
import { RuleViews } from '../rule-view/rule-views.ts';
import { backtest, estimate } from './backtest.ts';
import { InfluxReader } from './influx-reader.ts';

const fromMs = Date.UTC(2026, 2, 2);
/** Only the third minute of ten has a point, so most answers are empty. */
const pointAt = '2026-03-02T00:02:30Z';

function seriesFor(statement: string) {
  if (statement.startsWith('SHOW FIELD'))
    return [{ name: 'cpu', columns: ['fieldKey', 'fieldType'], values: [['v', 'float']] }];
  if (statement.startsWith('SHOW TAG')) return [{ name: 'cpu', columns: ['tagKey'], values: [['host']] }];
  const [from = 0, to = Infinity] = [...statement.matchAll(/time [<>]=? '([^']+)'/g)].map(([, time]) =>
    Date.parse(time),
  );
  if (!(from <= Date.parse(pointAt) && Date.parse(pointAt) < to)) return [];
  if (statement.startsWith('SELECT count')) return [{ name: 'cpu', columns: ['time', 'count_v'], values: [[0, 2]] }];
  return ['a', 'b'].map((host) => ({ name: 'cpu', tags: { host }, columns: ['time', 'v'], values: [[pointAt, 99.5]] }));
}

async function readerAt(answer, silenceLimitMs?: number) {
  const server = createServer(
    (request, response) => void text(request).then((body) => answer(request, body, response)),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const influx = new InfluxReader(`http://127.0.0.1:${server.address().port}`, () => ({}), silenceLimitMs);
  onTestFinished(() => {
    influx.close();
    server.close();
  });
  return influx;
}

const alert = `|alert().id('{{ index .Tags "host" }}').crit(lambda: "v" > 90.0)`;
const stream = `stream|from().measurement('cpu').groupBy('host')${alert}`;
const batch = (rp: string) =>
  `batch|query('SELECT v FROM "d"."${rp}"."cpu"').period(1m).every(1m).align().groupBy('host')${alert}`;

function jobOf(script: string, rp = 'autogen') {
  const draft = { task: 't', script, dbrps: [{ db: 'd', rp }], vars: {} };
  return { influx: '', skipVerify: false, fromMs, toMs: fromMs + 600_000, draft, deployed: null };
}

async function pagesOf(job, influx: InfluxReader) {
  const pages: string[] = [];
  for await (const { changes = [] } of backtest(job, influx))
    pages.push(...changes.map(({ id, level }) => `${id} ${level}`));
  return pages;
}

describe.each([
  { version: '3.6.0', database: 'd', rp: 'autogen' },
  { version: '3.6.0', database: 'd/week', rp: 'week' },
  { version: '3.9.0', database: 'd', rp: 'autogen' },
  { version: '3.9.0', database: 'd/week', rp: 'week' },
  { version: '3.9.0', database: 'd', rp: 'autogen', refusesPing: true },
  { version: '3.9.0', database: 'd', rp: 'autogen', isHosted: true },
  { version: '3.9.0', database: 'd/week', rp: 'week', isHosted: true },
])('InfluxDB %j', ({ rp, ...server }) => {
  const reader = () => readerAt((...call) => answerAsInfluxdb3({ ...server, seriesFor }, ...call));

  test.each([stream, batch(rp)])('gives both pages of %s', async (script) => {
    expect(await pagesOf(jobOf(script, rp), await reader())).toEqual(['a CRITICAL', 'b CRITICAL']);
  });

  test('gives an estimate', async () => {
    expect((await estimate(jobOf(stream, rp), await reader())).points).toBeGreaterThan(0);
  });
});

describe.each([
  ['no default bucket', undefined],
  ['a default bucket with other tags', [{ name: 'cpu', columns: ['tagKey'], values: [['rack']] }]],
])('InfluxDB 2 with %s', (_, defaultTagKeys) => {
  const server = { buckets: ['d/week'], defaultTagKeys, seriesFor };
  const reader = () => readerAt((...call) => answerAsInfluxdb2(server, ...call));

  test.each([stream, batch('week')])('gives both pages of %s', async (script) => {
    expect(await pagesOf(jobOf(script, 'week'), await reader())).toEqual(['a CRITICAL', 'b CRITICAL']);
  });

  test('finds the tags of the bucket that is read', async () => {
    const influx = await reader();

    expect(await influx.measurements({ db: 'd', rp: 'week' }, ['cpu'])).toMatchObject([{ tags: ['host'] }]);
  });
});

test.each([stream, batch('autogen')])('an answer that is not understood is an error for %s', async (script) => {
  const influx = await readerAt((request, body, response) =>
    body.includes('SELECT')
      ? response.writeHead(200, { 'Content-Type': 'application/json' }).end('[{"host":"a","v":99.5}]')
      : answerAsInfluxdb3({ version: '3.9.0', database: 'd', seriesFor }, request, body, response),
  );
  await expect(pagesOf(jobOf(script), influx)).rejects.toThrow(/not from InfluxDB|failed to decode JSON/);
});

test('gives up on an InfluxDB that never answers', async () => {
  const influx = await readerAt(() => undefined, 50);
  await expect(pagesOf(jobOf(stream), influx)).rejects.toThrow('no answer for 0.05 s');
});

test("a rule's view reads InfluxDB 2 only within a time range", async () => {
  const selects = [];
  const noting = (statement) => (selects.push(statement), seriesFor(statement));
  const influx = await readerAt((...call) => answerAsInfluxdb2({ buckets: ['d/autogen'], seriesFor: noting }, ...call));

  const job = { ...jobOf(stream), saved: null, lengthMs: 600_000, isLive: false, reads: 'missing', agreed: [] };
  expect((await new RuleViews().answer(job, influx)).sight.groupCount).toBe(2);
  expect(selects.filter((statement) => statement.startsWith('SELECT') && !statement.includes('time >='))).toEqual([]);
});
