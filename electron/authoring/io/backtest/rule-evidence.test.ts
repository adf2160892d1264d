/** What a plan's trial says about each alert node. */
import { afterAll, expect, test } from 'vitest';
import { startMemoryInflux } from './testing/memory-influx.ts';
import { runTrials } from './trial.ts';

const toMs = Date.UTC(2026, 2, 2);
const lines: string[] = [];
for (let ago = 1_800; ago > 0; ago -= 10) {
  const points = ['capacity,dc=x v=100', `primary,host=${ago > 900 ? 'a' : 'b'} lag=1`];
  for (const host of ['a', 'b', 'c']) {
    points.push(`load,host=${host},dc=x v=20`, `login,host=${host} failures=0`, `quorum,host=${host} members=3`);
    points.push(`room,host=${host} v=${host === 'a' ? 99 : 20}`);
  }
  points.push(`disk,host=a used_percent=${80 - ago / 100}`);
  if (ago % 600 === 0) points.push('deploy,host=a n=1', 'crash,host=b n=1');
  if (ago % 60 === 0)
    points.push('job,name=backup,result=ok took=5', `pod,app=shop,pod=p${Math.floor(ago / 600)} v=20`);
  points.push(ago % 20 === 0 ? 'split,host=a x=1' : 'split,host=a y=1');
  if (ago > 300) points.push('late,host=a v=1');
  for (const path of ['/', '/var', '/data']) points.push(`fs,host=a,path=${path} used_percent=40`);
  if (ago === 900) points.push('daily,host=a v=1');
  if (ago <= 30) points.push(...Array.from({ length: 30 }, (_, index) => `m${index},host=a v=1`));

  lines.push(...points.map((point) => `${point} ${toMs - ago * 1_000}000000\n`));
}
const influx = await startMemoryInflux(lines.join(''), toMs);
afterAll(influx.close);

const version = (script: string) => ({ task: 't', script, dbrps: [{ db: 'telegraf', rp: 'autogen' }], vars: {} });
const tryAll = (tasks, work?) => runTrials({ toMs, tasks, matches: [], places: [] }, influx.reader, work);
async function tried(draft: string, deployed?: string) {
  const [result] = await tryAll([
    { draft: version(draft), deployed: deployed === undefined ? null : version(deployed) },
  ]);
  return { ...result, said: result.alerts.map(({ fault, grade, text }) => `${fault ?? grade}: ${text}`).join('\n') };
}

const from = (name: string, tags = '') => `stream|from().measurement('${name}').groupBy(${tags})`;
const alert = (condition: string, more = '.stateChangesOnly()') =>
  `|alert().crit(lambda: ${condition})${more}.topic('t')`;
const query = (select: string, schedule = '.every(1m)') =>
  `batch|query('SELECT ${select} AS v FROM telegraf.autogen.load').period(5m)${schedule}.groupBy('host')`;
const hosts = from('load', "'host'");
const high = alert('"v" > 90');
const minute = '|window().period(1m).every(1m)';
const works = 'shown: watches 3 groups, goes CRITICAL when "v" is 91 for dc=x,host=a, and recovers.';
const joined = (tags: string) =>
  `var l = ${from('login', "'host'")}\n${from('load', tags)}|join(l).as('a', 'b')${alert('"a.v" > 90')}`;

test.for([
  [hosts + high, works],
  [query('mean(v)') + high, works],
  [joined("'host'"), works],
  [`${hosts}|stateCount(lambda: "v" > 90)${alert('"state_count" > 5 * 60')}`, works],
  [`${hosts}|movingAverage('v', 50).as('v')${high}`, works],
  [query('max(v)', ".cron('0 * * * *')") + high, /^shown: goes CRITICAL when "v" is 91/],
  [`${hosts}|stateDuration(lambda: "v" > 90).unit(1m)${alert('"state_duration" > 180')}`, works],
  [query('mean(v)', '.period(1h).every(10s)') + high, works],
  [`${from('disk')}|window().period(1h).every(1m)|max('used_percent').as('v')${high}`, /^shown: .* is 91 /],
  [from('room', "'host'") + high, /^shown: .* for host=b/],
  [`${hosts}|deadman(0.0, 1m)`, /^shown: .*the points of dc=x,host=a stop/],
  [
    `${from('load')}${minute}|mean('v').as('v')${high}`,
    /^changed: .*91 for every series.* mixes 3 series by "host", and one alone fires it at 254/,
  ],
  [
    `${from('fs', "'host'")}${minute}|mean('used_percent').as('v')${high}`,
    /^changed: .* mixes 3 series by "path", and one alone doesn't fire it, even at 100/,
  ],
  [
    `${from('fs', "'host'")}${minute}|max('used_percent').as('v')${high}`,
    /^shown: .* mixes 3 series by "path", and one alone fires it\./,
  ],
  [hosts + alert('"v" / 1000.0 > 50.0'), /^shown: .*"v" is 5[0-4]\d{3} for/],
  [
    query('mean(v)', '.period(1m).every(1m)').replace('load', 'late') + high,
    /^not-shown: .*no rows now: the newest point is 5 min old.*\.offset\(6m\)/,
  ],
  [query('mean(v)', '.period(1m).every(1m).offset(6m)').replace('load', 'late') + high, /^shown/],
  [hosts + alert('sigma("v") > 3.0'), /^shown: .*after steady values/],
  [from('load') + high, /^not-shown: .*other series end that alert/],
  [from('load', "'hostname'") + high, /^not-shown: mixes 3 series/],
  [`${hosts}|where(lambda: "v" > 90)${alert('TRUE')}`, /^not-shown: .*no OK afterwards: normal points end at where2/],
  [hosts + alert('"v" < 90'), /^not-shown: already fires/],
  [hosts + alert('"v" > 90 AND "v" < 80'), /^not-shown: fires for none/],
  [hosts + alert('"w" > 90', '.warn(lambda: "v" > 80)'), /^not-shown: fails in alert2: .*"w"/],
  [hosts + alert('count() % 4 == 0 OR "v" > 90'), /^not-shown: also fires without an incident/],
  [
    `${from('split')}|default().field('x', 0.0).field('y', 0.0)${alert('"x" > 5 AND "y" > 5')}`,
    /^not-shown: fires for none/,
  ],
  [`${from('split')}|where(lambda: isPresent("x"))${alert('"x" > 5')}`, /^shown/],
  [`${from('daily')}|deadman(0.0, 1h)`, /^not-shown: depends on how often points come/],
  [from('daily') + high, /^shown/],
  [`${hosts}|alert()`, /^not-shown: has no condition/],
  [`${hosts}|window().period(900d).every(1s)|count('v')${alert('"count" < 0')}`, /^not-shown: needs more work/],
  [query('holt_winters(mean(v), 2, 0)', ".cron('0 * * * *')") + high, /^not-shown: can't run on simulated points/],
])('says of the new rule %s: %s', async ([script, said]) => {
  expect((await tried(script)).said).toMatch(said);
});

test.for([
  [from('load', "'hostname'") + high, hosts + high, /^empty-group: watches 1 group instead of 3, .*"hostname"/],
  [from('load', "'hostname'") + high, from('load', "'hostname'") + high, /^not-shown: mixes/],
  [joined("'host', 'dc'"), joined("'host'"), /^empty-join: gets nothing/],
  [joined("'host', 'dc'"), joined("'host', 'dc'"), /^not-shown: .*ends at join/],
  [joined("'host'").replace('|join', '|shift(1d)|join'), joined("'host'"), /^(not-)?shown/],
  [hosts + alert('"v" > 900'), hosts + high, /^changed: .* is 901 .* The old version .* is 91 /],
  [
    `${hosts}|where(lambda: "host" != 'a')${high}`,
    hosts + high,
    /^changed: watches 2 groups instead of 3, .*recovers.$/,
  ],
])('says of the edit to %s from %s: %s', async ([draft, deployed, said]) => {
  expect((await tried(draft, deployed)).said).toMatch(said);
});

test('pairs alerts by topic and ID, and not by position', async () => {
  const each = `${hosts}${high}\n`;
  const fleet = `${from('load')}${minute}|max('v')${alert('"max" > 500', ".id('fleet')")}\n`;
  expect((await tried(each + fleet, fleet + each)).alerts).toMatchObject([{ grade: 'shown' }, { grade: 'shown' }]);
});

test.for([
  [hosts + alert('"w" > 1'), hosts + high, 'regression'],
  [hosts + alert('"w" > 1'), hosts + alert('"w" > 2'), 'inherited'],
  [`${hosts}|where(lambda: "dc" == 'X')${high}`, hosts + high, undefined],
  [`${hosts}${high}\n${hosts}|where(lambda: "dc" == 'X')${high}`, `${hosts}${high}\n${hosts}${high}`, undefined],
  [query('mean(w)') + high, query('mean(v)') + high, undefined],
  [query('mean(v)') + alert('"w" > 1'), query('mean(v)') + high, 'regression'],
  [query('mean(w)') + high, query('max(w)') + high, 'inherited'],
])('the fault of %s after %s is: %s', async ([draft, deployed, history]) => {
  expect((await tried(draft, deployed)).history).toBe(history);
});

test.for(
  Object.entries({
    'a mean of the fleet': `${from('load')}${minute}|mean('v')${alert('"mean" > 90')}`,
    'a maximum of the fleet': `${from('load')}${minute}|max('v')${alert('"max" > 90')}`,
    'each event': from('login') + alert('"failures" > 3', '.noRecoveries()'),
    'each filtered event': `${from('login')}|where(lambda: "failures" > 3)${alert('TRUE', '')}`,
    'the same value from all': from('quorum') + alert('"members" < 2'),
    'one writer at a time': from('primary') + alert('"lag" > 30'),
    'replaced pods': from('pod', "'app'") + high,
    'a coincidence': `var d = ${from('deploy', "'host'")}\n${from('crash', "'host'")}|join(d).as('c', 'd').tolerance(5m)${alert('"c.n" > 0', '')}`,
    'two bad sides': `var l = ${from('login', "'host'")}|where(lambda: "failures" > 3)\n${hosts}|where(lambda: "v" > 90)|join(l).as('a', 'b')${alert('TRUE', '')}`,
    'a join on one tag': `var c = ${from('capacity', "'dc'")}\n${from('load', "'dc', 'host'")}|join(c).as('l', 'c').on('dc')${alert('"l.v" > 0.9 * "c.v"')}`,
    'a week ago': `var now = ${hosts}\nnow|shift(7d)|join(now).as('old', 'new')${alert('"new.v" > 2.0 * "old.v"')}`,
    'a tag that only failures have': from('login', "'reason'") + alert('"failures" > 3', '.noRecoveries()'),
    'a tag with a default': `${from('load', "'zone'")}|default().tag('zone', 'main')${minute}|max('v')${alert('"max" > 90')}`,
    'a failure in a tag': from('job', "'name'") + alert(`"result" == 'failed'`),
    'a low reset': hosts + alert('"v" > 90', '.critReset(lambda: "v" < 10).stateChangesOnly()'),
    'only while busy': `${hosts}|where(lambda: "v" > 50)${high}`,
  }),
)('does not block a correct rule that looks wrong: %s', async ([, script]) => {
  for (const { result, said } of [await tried(script), await tried(`${script}.message('new')`, script)]) {
    expect(result).toMatch(/^(good|note)$/);
    expect(said).toMatch(/^(shown|not-shown|changed: .* A group mixes)/);
  }
});

test('sends no made-up point anywhere', async () => {
  const before = influx.statements.length;
  const { said } = await tried(
    `${hosts}${high}.post('${influx.url}/query')|httpPost('${influx.url}/query')|influxDBOut()`,
  );
  expect(said).toBe(works);
  expect(influx.statements.slice(before).filter((statement) => !/^(SELECT|SHOW) /.test(statement))).toEqual([]);
});

test("stops drilling when the plan's budget is used up, and blocks nothing", async () => {
  const tasks = Array.from({ length: 10 }, () => ({ draft: version(hosts + high), deployed: null }));
  const results = await tryAll(tasks, 50_000);
  expect(results[0]).toMatchObject({ result: 'good', alerts: [{ grade: 'shown' }] });
  expect(results[9]).toMatchObject({ result: 'good', alerts: [{ grade: 'not-shown' }] });
});

test("sends at most 100 queries for a template's tasks, whatever they read", async () => {
  const before = influx.statements.length;
  const tasks = Array.from({ length: 30 }, (_, index) => ({
    draft: version(from(`m${index}`) + high),
    deployed: null,
    template: 'limit',
  }));
  const results = await tryAll(tasks);

  expect(influx.statements.length - before).toBeLessThanOrEqual(100);
  expect([results[11], results[29]]).toMatchObject([{ result: 'good' }, { isOverBudget: true }]);
});

test("a template's rejected query is a regression if the old one works", async () => {
  const rejected = version(query('maen(v)') + high);
  const working = version(query('mean(v)') + high);
  const results = await tryAll([
    { draft: rejected, deployed: working, template: 'limit' },
    { draft: rejected, deployed: rejected, template: 'limit' },
    { draft: rejected, deployed: working },
  ]);

  const skipped = { cause: expect.stringContaining('maen') };
  expect(results).toMatchObject([{ result: 'error', history: 'regression' }, skipped, skipped]);
});

const newQueryTask = (name: string) => ({
  draft: version(query('max(v)').replace('load', name) + high),
  deployed: null,
});

test("keeps a task's result if no query is left for its drill", async () => {
  const before = influx.statements.length;
  const tasks = Array.from({ length: 30 }, (_, index) => ({ ...newQueryTask(`m${index}`), template: 'limit' }));
  const [first] = await tryAll(tasks);

  expect(influx.statements.length - before).toBeLessThanOrEqual(100);
  expect(first).toMatchObject({ result: 'good', alerts: [{ text: expect.stringContaining('too many queries') }] });
});

test('reads for templates and drills last, so that their timeouts cost no changed task its trial', async () => {
  const before = influx.statements.length;
  await tryAll([{ ...newQueryTask('m0'), template: 'limit' }, newQueryTask('m1'), newQueryTask('m2')]);

  const purposes = influx.statements
    .slice(before)
    .map((text) => (text.endsWith('LIMIT 12') ? 'drill' : /m\d/.exec(text)[0]));
  // After its drill's read, each query runs once more, as its schedule would run it now.
  expect(purposes.filter((purpose, index) => purpose !== purposes[index - 1])).toEqual(
    'm1 m2 m0 drill m1 drill m2 drill m0'.split(' '),
  );
});

test('errors behind quiet() have their cause', async () => {
  const { text } = await tried(`${hosts}|where(lambda: "missing" > 2.0).quiet()${high}`);
  expect(text).toMatch(/errors for \d+ recent points: .*missing/);
});

test('an hourly rule with sigma behind a mean is shown for many series', async () => {
  const points = [];
  for (let ago = 7_200; ago > 0; ago -= 10)
    for (let core = 0; core < 27; core++)
      points.push(
        `load,host=h${core % 3},core=${core} v=${20 + ((ago / 10 + core) % 11)} ${toMs - ago * 1_000}000000\n`,
      );
  const cores = await startMemoryInflux(points.join(''), toMs);

  const hourly = `${query('mean(v)', '.period(1h).every(1h)')}|mean('v').as('v')|eval(lambda: sigma("v")).as('odd').keep()`;
  const tasks = [{ draft: version(hourly + alert('"v" > 85 OR "odd" > 6')), deployed: null }];
  const [{ alerts }] = await runTrials({ toMs, tasks, matches: [], places: [] }, cores.reader).finally(cores.close);
  expect(alerts[0].text).toMatch(/goes CRITICAL/);
});
