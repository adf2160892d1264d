/** A plan's trial, on a stand-in for InfluxDB 3. `backtest-project.test.ts` has the queries of batch tasks. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { answerAsInfluxdb3 } from '../testing/influxdb3.ts';
import { InfluxReader } from './influx-reader.ts';
import { runTrials } from './trial.ts';

const toMs = Date.UTC(2026, 2, 2);
const place = { db: 'd', rp: 'autogen' };
/** `cpu` has a point every 10 s for the last minute, and `backup` had one five hours ago. */
const times = { cpu: [60, 50, 40, 30, 20, 10].map((ago) => toMs - ago * 1_000), backup: [toMs - 18_000_000] };

function seriesFor(statement: string) {
  const names = Object.keys(times).filter((name) => statement.includes(`"${name}"`) || statement.includes('/./'));
  const described = (columns, values) => names.map((name) => ({ name, columns, values }));
  if (statement.startsWith('SHOW TAG')) return described(['tagKey'], [['cpu'], ['host']]);
  if (statement.startsWith('SHOW FIELD'))
    return described(
      ['fieldKey', 'fieldType'],
      ['idle', 'steal', 'rare'].map((field) => [field, 'float']),
    );
  const [from, to] = [...statement.matchAll(/time [<>]=? '([^']+)'/g)].map(([, time]) => Date.parse(time));
  const [, name] = /FROM "d"\."autogen"\."(\w+)"/.exec(statement);
  const own = times[name].filter((at) => at >= from && at < to).map((at) => new Date(at).toISOString());
  return (own.length === 0 ? [] : ['a', 'b']).map((host) => ({
    name,
    tags: { host, cpu: host === 'a' ? 'cpu-total' : 'cpu0' },
    columns: ['time', 'idle', 'steal'],
    values: own.map((time) => [time, 4, host === 'a' ? 1 : null]),
  }));
}

async function tried(job: object, token = 'right') {
  const server = createServer((request, response) => {
    if (request.headers.authorization !== 'Token right') response.writeHead(401).end('{"error":"unauthorized"}');
    else
      void text(request).then((body) =>
        answerAsInfluxdb3({ version: '3.9.0', database: 'd', seriesFor }, request, body, response),
      );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const influx = new InfluxReader(`http://:${token}@127.0.0.1:${server.address().port}`, () => ({}));
  onTestFinished(() => {
    influx.close();
    server.close();
  });
  const [result] = await runTrials({ toMs, tasks: [], matches: [], places: [place], ...job }, influx);
  return 'cause' in result
    ? `skipped: ${result.cause}`
    : `${result.isWarning ? 'warning' : result.result}: ${result.text}`;
}

const rule = (between = '', field = 'idle', measurement = 'cpu') => ({
  task: 't',
  script: `stream|from().measurement('${measurement}')${between}|alert().crit(lambda: "${field}" < 10.0)`,
  vars: {},
  dbrps: [place],
});
const where = (condition: string) => rule(`.where(lambda: ${condition})`);
const windowed = (period: string, field: string) =>
  rule(`|window().period(${period}).every(${period})|mean('idle')`, field);

test.each([
  ['a rule that works', rule(), null, /^good: It was tried on 12 recent points/],
  ['a measurement that is written only every few hours', rule('', 'idle', 'backup'), null, /^good: .* 2 recent/],
  ['a field that no point has', rule('', 'idel'), rule(), /^error: It has 12 errors for 12 recent points: .*idel/],
  ['the same with a login that sees digests', rule('', 'idel'), 'hidden', /^error/],
  ['a rule that was broken before', rule('', 'idel'), rule('', 'idel'), /^warning/],
  ['a field that some points lack', rule('', 'steal'), rule(), /^warning: It has \d+ errors .*steal/],
  ['errors that the old version has too', rule('', 'steal'), rule('', 'steal'), /^good/],
  ['errors that a hidden version may have too', rule('', 'steal'), 'hidden', /^note: .*can't tell/],
  ['a typo after a short window', windowed('10s', 'maen'), windowed('10s', 'mean'), /^error: .*maen/],
  ['a typo after a long window', windowed('1h', 'maen'), windowed('1h', 'mean'), /^error: .*maen/],
  ['a long window', windowed('1h', 'mean'), null, /^good/],
  ['a misspelt measurement', rule('', 'idle', 'cpus'), null, /^warning: .*"cpus". Did you mean "cpu"/],
  ['a measurement that is not collected yet', rule('', 'idle', 'sensors'), null, /^skipped: InfluxDB has no points/],
  ['a short name that only resembles another', rule('', 'idle', 'cat'), null, /^skipped/],
  ['another measurement without data', rule('', 'idle', 'sensors'), rule(), /^warning: .*old version selects 12/],
  [
    'a tag value that no point has',
    where(`"idle" < 50.0 AND "cpu" == 'total'`),
    null,
    /^warning: Its filter "cpu" == 'total' selects none of the recent points. The tag "cpu" has the values 'cpu-total', 'cpu0'\./,
  ],
  [
    'the same in a where node',
    rule(`|where(lambda: "host" =~ /^db/)`),
    'hidden',
    /^warning: .*"host" has the values 'a', 'b'/,
  ],
  [
    'tags that never occur together',
    where(`"host" == 'b' AND "cpu" == 'cpu-total'`),
    null,
    /^warning: .*"host".*"cpu" has/,
  ],
  ['a misspelt name in isPresent', where('isPresent("idel")'), null, /^warning: .*Did you mean "idle"/],
  ['a tag that the script sets', rule(`|default().tag('dc', 'eu')|where(lambda: "dc" == 'eu')`), null, /^good/],
  ['a filter on a field', where('"idle" > 50.0'), null, /^skipped: no recent point passes its filters/],
  ['a where node on a field', rule('|where(lambda: "idle" > 50.0)'), null, /^skipped: no recent point passes/],
  ['a field that is rarely written', where('isPresent("rare")'), null, /^skipped/],
  ['a filter that the old version has too', where(`"cpu" == 'x'`), where(`"cpu" == 'x'`), /^skipped/],
  [
    'a filter that is meant',
    rule(`.where(lambda: "cpu" == 'x')\n// check-ignore: selects-nothing\n`),
    null,
    /^skipped/,
  ],
  ['a database that InfluxDB lacks', { ...rule(), dbrps: [{ db: 'e', rp: 'autogen' }] }, null, /^skipped: .*not found/],
])('judges %s', async (_name, draft, deployed, verdict) => {
  expect(await tried({ tasks: [{ draft, deployed }] })).toMatch(verdict);
});

test('says that InfluxDB has refused the login', async () => {
  expect(await tried({ tasks: [{ draft: rule(), deployed: null }] }, 'wrong')).toMatch(/^skipped: .*status 401/);
});

test.each([
  [`"host" == 'a'`, 'note: It no longer gets the alerts of host=b, which the recent points have.'],
  [`"host" != 'c'`, 'good: Its match was tried on 4 recent series.'],
  [`"rack" == 'r1'`, 'skipped: no recent point has the tag "rack"'],
])('tries the match %s', async (match, verdict) => {
  expect(await tried({ matches: [['', match]] })).toBe(verdict);
});
