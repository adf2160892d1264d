/** A plan's trial, on a stand-in for InfluxDB 3. `backtest-project.test.ts` has the queries of batch tasks. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { answerAsInfluxdb3 } from '../../../../member/io/testing/influxdb3.ts';
import { InfluxReader } from './influx-reader.ts';
import { runTrials } from './trial.ts';

const toMs = Date.UTC(2026, 2, 2);
const place = { db: 'd', rp: 'autogen' };
const pointsOf = (tags: object, fields: object, secondsAgo: readonly number[]) =>
  secondsAgo.map((ago) => ({ tags, fields, at: toMs - ago * 1_000 }));
const twoHosts = (secondsAgo: readonly number[]) => [
  ...pointsOf({ host: 'a', cpu: 'cpu-total' }, { idle: 4, steal: 1 }, secondsAgo),
  ...pointsOf({ host: 'b', cpu: 'cpu0' }, { idle: 5 }, secondsAgo),
];
const every = (seconds: number) => Array.from({ length: 90_000 / seconds }, (_, at) => at * seconds + 1);
/** `backup` had its points five hours ago. Two programs write to `exec`, one of them only each hour. */
const data = {
  cpu: twoHosts([10, 20, 30, 40, 50, 60]),
  backup: twoHosts([18_000]),
  exec: [
    ...pointsOf({ job: 'mail' }, { idle: 4 }, every(300)),
    ...pointsOf({ job: 'dump' }, { rare: 1 }, every(3_600)),
  ],
};

function seriesFor(statement: string) {
  const names = Object.keys(data).filter((name) => statement.includes(`"${name}"`) || statement.includes('/./'));
  const described = (columns, valuesOf) => names.map((name) => ({ name, columns, values: valuesOf(name) }));
  const fields = ['idle', 'steal', 'rare'];
  if (statement.startsWith('SHOW TAG'))
    return described(['tagKey'], (name) => Object.keys(data[name][0].tags).map((tag) => [tag]));
  if (statement.startsWith('SHOW FIELD'))
    return described(['fieldKey', 'fieldType'], () => fields.map((field) => [field, 'float']));
  const [from, to] = [...statement.matchAll(/time [<>]=? '([^']+)'/g)].map(([, time]) => Date.parse(time));
  const [, name] = /FROM "?d"?\."?autogen"?\."?(\w+)/.exec(statement);
  const limit = Number(/LIMIT (\d+)/.exec(statement)?.[1] ?? Infinity);
  const asked = statement.includes('> 50') ? [] : fields.filter((field) => statement.includes(field));
  const points = data[name].filter(
    (one) => one.at >= from && one.at < to && asked.some((field) => field in one.fields),
  );
  return Array.from(
    grouped(points, ({ tags }) => tags),
    ([tags, own]) => ({
      name,
      tags,
      columns: ['time', ...asked],
      values: own
        .slice(0, limit)
        .map((one) => [new Date(one.at).toISOString(), ...asked.map((field) => one.fields[field] ?? null)]),
    }),
  );
}

async function resultOf(job: object, token = 'right') {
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
  return result;
}

async function tried(job: object, token = 'right') {
  const result = await resultOf(job, token);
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
const withHistory = () => ({ ...rule(), script: `${rule().script}|eval(lambda: float("host")).as('v')|influxDBOut()` });
const dividing = where('1 / (int("idle") - 4) > 0');
const windowed = (period: string, field: string) =>
  rule(`|window().period(${period}).every(${period})|mean('idle')`, field);

test.each([
  ['a rule that works', rule(), null, /^good: It was tried on 12 recent points/],
  ['a measurement that is written only every few hours', rule('', 'idle', 'backup'), null, /^good: .* 2 recent/],
  ['a field that no point has', rule('', 'idel'), rule(), /^error: It has 12 errors for 12 recent points: .*idel/],
  ['the same with a login that sees digests', rule('', 'idel'), 'hidden', /^error/],
  ['a rule whose history fails', withHistory(), null, /^warning: No alert depends on eval3.*output is lost/],
  ['the same, if it did before', withHistory(), withHistory(), /^note: No alert depends on eval3/],
  ['a rule that was broken before', rule('', 'idel'), rule('', 'idel'), /^warning/],
  ['a field that a watched series lacks', rule('', 'steal'), rule(), /^warning: .*"steal" is missing all day .*host=b/],
  ['a new rule for the series that have its field', rule('', 'steal'), null, /^good: .* 6 recent/],
  ['a field that only other series have', rule(`.where(lambda: "host" == 'b')`, 'steal'), null, /^warning: .*steal/],
  ['a field that has not come all day', rule('', 'rare'), null, /^error/],
  ['new errors for some points', dividing, rule(), /^warning: It has 6 errors/],
  ['errors that the old version has too', dividing, dividing, /^good/],
  ['errors that a hidden version may have too', dividing, 'hidden', /^note: .*can't tell/],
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
  ['a filter on a field', where('"idle" > 50.0'), rule(), /^note: No recent point passes its filters/],
  ['a filter on the hour', where('hour("time") > 24'), rule(), /^note/],
  [
    'a tag behind a filter on a field',
    rule(`|where(lambda: "idle" > 4.5)|where(lambda: "host" == 'a')`),
    null,
    /^note/,
  ],
  ['a where node on a field', rule('|where(lambda: "idle" > 50.0)'), null, /^note: No recent point passes/],
  ['a field that is rarely written', where('isPresent("rare")'), null, /^note/],
  ['a filter that the old version has too', where(`"cpu" == 'x'`), where(`"cpu" == 'x'`), /^note/],
  ['a filter that is meant', rule(`.where(lambda: "cpu" == 'x')\n// check-ignore: selects-nothing\n`), null, /^note/],
  ['a database that InfluxDB lacks', { ...rule(), dbrps: [{ db: 'e', rp: 'autogen' }] }, null, /^skipped: .*not found/],
])('judges %s', async (_name, draft, deployed, verdict) => {
  expect(await tried({ tasks: [{ draft, deployed }] })).toMatch(verdict);
});

const query = (condition: string) => ({
  ...rule(),
  script: `batch|query('SELECT rare FROM "d"."autogen"."exec" ${condition}').period(5m).every(5m).groupBy('job')|alert()`,
});

test.each([
  ['an hourly field', rule('', 'rare', 'exec'), null, /^good/],
  ['a count of points', rule('|stats(1m)', 'emitted', 'exec'), null, /^good/],
  ['a typo behind a count', rule('|stats(1m)', 'emited', 'exec'), null, /^error/],
  ['the field beside it', rule('', 'idle', 'exec'), null, /^good/],
  ['an hourly field behind a default', rule(`|default().tag('dc', 'eu')`, 'rare', 'exec'), null, /^note/],
  ['an hourly series', rule(`.where(lambda: "job" == 'dump')`, 'rare', 'exec'), null, /^good/],
  ['one hour of the day', rule('.where(lambda: hour("time") == 9)', 'idle', 'exec'), null, /^good/],
  [
    'a misspelt hourly series',
    rule(`.where(lambda: "job" == 'dmup')`, 'rare', 'exec'),
    null,
    /^warning: .*'dump', 'mail'/,
  ],
  ['a query for an hourly field', query(''), null, /^good/],
  [
    'a query with a cron schedule',
    { ...rule(), script: query('').script.replace('.every(5m)', ".cron('0 0 * * *')") },
    null,
    /^note: .*cron schedule, and was not run/,
  ],
  ['a query for a value that has not come', query('WHERE rare > 50'), query(''), /^note/],
])('judges %s alike at any minute', async (_name, draft, deployed, verdict) => {
  for (const minutes of [0, 25, 58])
    expect(await tried({ tasks: [{ draft, deployed }], toMs: toMs - minutes * 60_000 })).toMatch(verdict);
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

test.each([
  ['rare', ['rare']],
  ['rrae', undefined],
])('tells whether InfluxDB lists the field %s, which no point of the day has', async (field, rareFields) => {
  const draft = where(`"idle" > 4.5 AND "${field}" > 0`);
  const result = await resultOf({ tasks: [{ draft, deployed: null }] });

  expect([result.neverFound, result.rareFields]).toEqual([[field], rareFields]);
});
