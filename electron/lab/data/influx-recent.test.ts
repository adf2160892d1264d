import { once } from 'node:events';
import { createServer } from 'node:http';
import { expect, onTestFinished, test } from 'vitest';
import { hasInfluxd, startInfluxd } from '../../../member/daemon/testing/influxd-process.ts';
import { answerAsInfluxdb2 } from '../../../member/io/testing/influxdb2.ts';
import { answerAsInfluxdb3 } from '../../../member/io/testing/influxdb3.ts';
import { withinRuleBudget } from '../../connections/rule-gate.ts';
import { recentInInflux, storedInInflux } from './influx-recent.ts';
import { askInflux } from '../../watch/subscriptions.ts';

test.skipIf(!hasInfluxd)('influxd: reads what its subscribers received recently, with the same types', async () => {
  const influxd = await startInfluxd();
  try {
    const now = BigInt(Date.now()) * 1_000_000n;
    const lines = [
      String.raw`disk\ io,host=a\ b,path=/x\=y free=1,name="a \"quoted\" \\ text",ok=true,reads=7i ${now - 2_000_000_123n}`,
      `m v=1.5 ${now - 1_000_000_000n}`,
    ];
    await influxd.query('CREATE DATABASE telegraf');
    await influxd.query('CREATE DATABASE other');
    await influxd.query(`CREATE SUBSCRIPTION "k" ON "telegraf"."autogen" DESTINATIONS ALL 'http://127.0.0.1:1'`);
    const old = `m v=1 ${now - 400_000_000_000n}`;
    expect(await influxd.write('telegraf', [...lines, old].join('\n'))).toBe(204);
    expect(await influxd.write('other', 'm v=1')).toBe(204);
    const ask = (statement) => askInflux(influxd.url, statement);
    expect((await recentInInflux(ask, 300, ['disk io'])).value).toMatchObject([{ lines: `${lines[0]}\n` }]);
    expect((await storedInInflux(ask)).value).toMatchObject([
      { name: 'disk io', tags: ['host', 'path'], fields: ['float', 'string', 'bool', 'int'].map((type) => ({ type })) },
      { db: 'telegraf', rp: 'autogen', name: 'm', tags: [], fields: [{ name: 'v' }] },
    ]);
    expect(await recentInInflux(ask, 300)).toEqual({
      ok: true,
      value: [{ db: 'telegraf', rp: 'autogen', lines: `${lines.join('\n')}\n` }],
    });

    // InfluxDB 2 has the same query engine, and no subscriptions.
    expect(await influxd.write('other', 'a,host=x v=1\na,rack=y w=1\nb,zone=z v=1')).toBe(204);
    const askAsVersion2 = (statement) =>
      /^SHOW (SUBSCRIPTIONS|TAG)/.test(statement) ? { ok: false, error: 'not implemented' } : ask(statement);
    expect((await storedInInflux(askAsVersion2)).value.filter(({ db }) => db === 'other')).toMatchObject([
      { name: 'a', tags: ['host', 'rack'] },
      { name: 'b', tags: ['zone'] },
      { name: 'm', tags: [] },
    ]);
    expect(await storedInInflux(askAsVersion2, ['a'])).toEqual(await storedInInflux(askAsVersion2));
  } finally {
    await influxd.dispose();
  }
});

function seriesFor(statement) {
  const cpu = (columns, row, tags) => [{ name: 'cpu', tags, columns, values: [row] }];
  if (statement.startsWith('SHOW FIELD')) return cpu(['fieldKey', 'fieldType'], ['v', 'integer']);
  if (statement.startsWith('SHOW TAG')) return cpu(['tagKey'], ['host']);
  return cpu(['time', 'v'], ['1970-01-01T00:00:01Z', 7], { host: 'a' });
}

test.for([
  [2, 'week', (...call) => answerAsInfluxdb2({ buckets: ['d/week', '_tasks/autogen'], seriesFor }, ...call)],
  [3, 'autogen', (...call) => answerAsInfluxdb3({ version: '3.9.0', database: 'd', seriesFor }, ...call)],
  [3, 'week', (...call) => answerAsInfluxdb3({ version: '3.9.0', database: 'd/week', seriesFor }, ...call)],
])('reads from InfluxDB %i, which has no subscriptions', async ([, rp, answer]) => {
  const server = createServer((request, response) => answer(request, '', response)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const ask = (statement) => askInflux(`http://127.0.0.1:${server.address().port}`, statement);

  expect((await storedInInflux(ask)).value).toEqual([
    { db: 'd', rp, name: 'cpu', tags: ['host'], fields: [{ name: 'v', type: 'int' }] },
  ]);
  expect((await recentInInflux(ask, 300)).value).toEqual([{ db: 'd', rp, lines: 'cpu,host=a v=7i 1000000000\n' }]);
});

test.for([
  ["a rule's page, which always gets its own", ['m199'], ['host']],
  ['New rule', undefined, []],
])('on InfluxDB 2, tags are read within a time range and the budget for %s', async ([, own, lastTags]) => {
  const selects = [];
  const names = Array.from({ length: 200 }, (_, index) => `m${index}`);
  const ask = withinRuleBudget(async (statement) => {
    if (statement === 'SHOW SUBSCRIPTIONS') return { ok: false, error: 'not implemented' };
    if (statement.startsWith('SHOW FIELD'))
      return { ok: true, value: names.map((name) => ({ name, values: [['v', 'float']] })) };
    if (statement.startsWith('SHOW')) return { ok: true, value: [{ values: [['d']] }] };

    selects.push(statement);
    return { ok: true, value: [{ name: /"(m\d+)"/.exec(statement)[1], columns: ['time', 'host', 'v'], values: [] }] };
  });

  const { value } = await storedInInflux(ask, own);
  expect([value.length, value.at(-1).tags, selects.length]).toEqual([200, lastTags, 60]);
  expect((await ask('SELECT * FROM m WHERE time > now() - 1m')).error).toMatch(/more than 60 queries/);
  expect((await ask('SELECT * FROM m')).error).toMatch(/only a SELECT with a time range/);
});

test('an answer in chunks is whole, and one that is cut says so', async () => {
  const chunk = (field, partial) =>
    JSON.stringify({ results: [{ series: [{ name: 'm', columns: ['k'], values: [[field]], partial }], partial }] });
  const server = createServer(({ url }, response) =>
    response.end(url.includes('chunked=true&q=whole') ? `${chunk('a', true)}\n${chunk('b')}\n` : chunk('a', true)),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const ask = (statement) => askInflux(`http://127.0.0.1:${server.address().port}`, statement);

  expect((await ask('whole')).value).toMatchObject([{ values: [['a'], ['b']] }]);
  expect((await ask('cut')).error).toMatch(/has cut its answer to cut short/);
});

test("a database that InfluxQL can't name hides no other", async () => {
  const ask = async (statement) => {
    if (statement === 'SHOW SUBSCRIPTIONS') return { ok: false, error: 'error in InfluxQL statement: parsing error' };
    if (statement === 'SHOW DATABASES') return { ok: true, value: [{ values: [['old/autogen'], ['telegraf']] }] };
    if (statement.includes('"old"')) return { ok: false, error: 'database not found: old' };
    return { ok: true, value: statement.startsWith('SHOW FIELD') ? [{ name: 'cpu', values: [['v', 'float']] }] : [] };
  };

  expect((await storedInInflux(ask)).value).toMatchObject([{ db: 'telegraf', name: 'cpu' }]);
  expect(await recentInInflux(ask, 300)).toEqual({ ok: true, value: [] });
});
