import { expect, test } from 'vitest';
import { windowReach } from './window-reach.ts';

const hosts = ['db-main', 'db-test', 'web-01'].map((host) => ({
  host,
  env: 'prod',
  rack: host === 'web-01' ? 'r2' : 'r1',
}));
const recent = {
  described: async (_place, name) => (name === 'new' ? [] : [{ name, tags: ['host', 'env', 'rack'] }]),
  series: async () => hosts,
};
const rule = (task: string, source: string, topic = 'infra') => ({
  task,
  script: `${source}|alert().id('{{ .TaskName }}:{{ index .Tags "host" }}').topic('${topic}')`,
  vars: {},
  dbrps: [{ db: 'd', rp: 'r' }],
});
const from = `stream|from().measurement('m').groupBy('host')`;
const disk = rule('disk', `${from}|where(lambda: "used" > 90.0)`);
const web = rule('web', `${from}|where(lambda: "host" =~ /^web/)`, 'sites');
const mean = rule('mean', `${from}|window().period(1m).every(1m)|mean('v')`);
const total = rule('total', `batch|query('SELECT sum(v) FROM d.r.m').period(1m).every(1m)`);
const routes = [{ topic: 'sites', id: 'racks', kind: 'group', options: { by: ['rack'], topic: 'pager' } }];

async function said(match: object, more = [], job = {}, isRead = true): Promise<string> {
  const windows = [{ topic: '', id: '', task: '', tags: {}, ...match }];
  const [found] = await windowReach(
    { windows, rules: [disk, web, ...more], routes, foreignTasks: [], ...job },
    isRead ? recent : undefined,
  );
  return found
    .map(({ rule: name = 'note', isUnproven, text }) => `${name}${isUnproven ? '?' : ''}: ${text}`)
    .join('\n');
}

test.each([
  [{ tags: { host: 'db*' } }, [], /^note: It selects alerts of disk. Their host is one of these 2: db-main, db-test.$/],
  [{ id: 'disk:web-*' }, [], /^note: It selects alerts of disk. Their host is web-01.$/],
  [{ task: 'disk' }, [], /^note: .*3: db-main, db-test, web-01.$/],
  [{ topic: 'pager', tags: { rack: 'r2' } }, [], /^note: It selects alerts of sites\/racks. Their rack is r2.$/],
  [
    { tags: { team: 'a' }, task: 'e' },
    [rule('e', `${from}|eval(lambda: 'a', lambda: 1).as('team', 'v').tags('team')`)],
    /^note: .*$/,
  ],
  [{ task: 'disks' }, [], /^selects-nothing: .*Did you mean disk/],
  [{ task: 'disk', topic: 'sites' }, [], /^selects-nothing: .*none of disk has the topic sites/],
  [{ id: 'disk' }, [], /^selects-nothing: .*the id disk/],
  [{ tags: { hostname: 'db-main' } }, [], /^selects-nothing: .*no tag "hostname"/],
  [{ tags: { host: 'db-main' }, topic: 'pager' }, [], /^selects-nothing: .*no tag "host"/],
  [{ tags: { host: 'db-main', rack: 'r2' } }, [], /^selects-nothing: .*at once/],
  [{ 'tags-in': { host: ['db-main', 'db-tset'] } }, [], /selects-nothing: host=db-tset matches no series/],
  [{ tags: { host: 'db1' } }, [rule('n', `stream|from().measurement('new')`)], /selects-nothing: host=db1/],
  [{ topic: 'infra' }, [], /selects-everything: .*whole topic infra/],
  [{ tags: { host: '*' } }, [], /selects-everything: /],
  [{ tags: { env: 'prod' } }, [], /selects-everything: .*every host/],
  [{ tags: { rack: 'r1' } }, [mean], /missing-tag\?: The alerts of mean have no tag "rack"/],
  [{ tags: { host: 'db-main' } }, [total], /missing-tag\?: The alerts of total/],
])('judges the match %j', async (match, more, verdict) => {
  expect(await said(match, more)).toMatch(verdict);
});

test('judges only names without InfluxDB', async () => {
  expect(await said({ tags: { host: 'x' } }, [], {}, false)).toMatch(
    /^note: It may select alerts of disk, web. .*not known.$/,
  );
  expect(await said({ id: 'dsik:*' }, [], {}, false)).toMatch(/^selects-nothing: /);
});

test("stops no window that may be for another project's task", async () => {
  expect(await said({ task: 'theirs' }, [], { foreignTasks: ['theirs'] })).toMatch(
    /no file here: theirs.\nselects-nothing\?/,
  );
});
