/** A project's test and a real standalone member must agree on every request of every handler. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { stringify } from 'yaml';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { randomBelow, seededRandom } from '../../../../member/base/cores/random.ts';
import { standIn } from '../../../../member/io/autoscale/testing/stand-in.ts';
import { readProject } from '../project/read-project.ts';
import { runnableProject } from '../project/runnable-project.ts';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { until } from '../../../../member/io/testing/until.ts';
import { readProjectTest } from '../../script-tests/project-test.ts';
import { useMembers } from '../../../../member/daemon/testing/use-members.ts';
import { playProject } from './run-project-test.ts';

const members = useMembers();
const samples = join(import.meta.dirname, '../../../../resources/samples');
const labInbox = 'http://127.0.0.1:19080';
const sample = (path: string): string => readFileSync(join(samples, path), 'utf8');
const handler = (topic: string, id: string, more: object = {}, options: object = {}) => ({
  [`handlers/${topic}-${id}.yaml`]: stringify({
    topic,
    id,
    kind: 'post',
    options: { url: `\${URL}/${topic}/${id}`, ...options },
    ...more,
  }),
});
/** For the alerts whose times depend on the member's clock. */
const timeless = { body: '{{ .ID }} {{ .Level }} {{ .Message }}' };

/** Each handler's bodies, by the alert's ID. Only those have a certain order. The default details also name the member. */
function byHandler(sent: readonly (readonly [handler: string, body: string])[]): Record<string, string[]> {
  const all: Record<string, string[]> = {};
  for (const [name, body] of sent)
    (all[`${name} ${/^\{"id":"[^"]*"|^\S+/.exec(body)?.[0]}`] ??= []).push(body.replace(/ServerInfo.*?\}/, ''));
  return all;
}

/** Returns the number of requests. */
async function agrees(
  files: Record<string, string>,
  lines: string,
  settings: { silences?: object[]; rest?: string } = {},
) {
  const receiver = await standIn(() => ({ body: '' }));
  onTestFinished(() => receiver.close());
  const dir = projectFolder(files);
  const content = { project: runnableProject(dir, {}).value, writes: [{ place: null, lines }], answers: {} };
  const bodies: [string, string][] = [];
  const played = await playProject(readProjectTest(stringify({ ...settings, handlers: {} })).value, content);
  for (const { handler: name, shown } of played.value.sent) bodies.push([`/${name}`, shown().split('\n').at(-1)]);

  const { api } = await members.startNew();
  const defined = readProject(dir, { variables: { URL: receiver.url } }).files.flatMap(
    ({ definition }) => definition ?? [],
  );
  for (const { name, body } of defined)
    if (name.kind === 'handler') await api.post(`/alerts/topics/${name.topic}/handlers`, body);
  for (const { name, body } of defined)
    if (name.kind === 'task')
      await api.post('/tasks', { id: name.id, script: body.script.replace(labInbox, receiver.url), status: 'enabled' });
  for (const silence of settings.silences ?? [])
    await api.post('/alerts/silences', { ...silence, reason: 'r', author: 'a' });
  for (const points of groupedByTime(lines)) await api.write(points.join('\n'), { db: 'telegraf', rp: 'autogen' });
  await until(
    () => receiver.asked,
    ({ length }) => length >= bodies.length,
  );
  await until(
    () => api.get('/cluster/topics'),
    ({ backlogs = [] }) => backlogs.every(({ waiting }) => waiting === 0),
  );
  expect(byHandler(receiver.asked.map(({ path, body }) => [path, body.trimEnd()]))).toEqual(byHandler(bodies));
  return bodies.length;
}

function groupedByTime(lines: string): readonly (readonly string[])[] {
  const points = lines.split('\n').filter((line) => /^[^#]/.test(line));
  return [...grouped(points, (line) => line.slice(line.lastIndexOf(' '))).values()];
}

test.for([
  ['threshold/script.tick', 'threshold/data.lp'],
  ['error-rate/script.tick', 'error-rate/data.lp'],
  ['relative-change/script.tick', 'relative-change/data.lp'],
  ['cpu_high.tick', 'web-03-runs-hot.lp'],
])('on the sample %s', async ([path, data]) => {
  const script = sample(path);
  const files = {
    'tasks/sample.tick': /^dbrp /m.test(script) ? script : `dbrp "telegraf"."autogen"\n${script}`,
    ...handler(/\.topic\('(.*)'\)/.exec(script)[1], 'all'),
  };
  expect(await agrees(files, sample(data))).toBeGreaterThan(1);
});

test('on the sample with a handler in its script', async () => {
  const script = sample('cpu_inline.tick').replace('/t/cpu-inline', '/main:sample/post');
  const files = { 'tasks/sample.tick': `dbrp "telegraf"."autogen"\n${script}` };
  expect(await agrees(files, sample('web-03-runs-hot.lp'))).toBeGreaterThan(1);
});

test('on the sample of a dead rack, with a shorter wait', async () => {
  const files = {
    'tasks/ping.tick': sample('dead-rack/script.tick'),
    'handlers/group.yaml': sample('dead-rack/group.yaml').replace('30s', '3s'),
    ...handler('racks', 'pager', {}, timeless),
  };
  const lines = sample('dead-rack/data.lp').replaceAll('\n', ' 1772445600000000000\n');
  expect(await agrees(files, lines, { rest: '1m' })).toBe(1);
});

/** A member needs real pauses for this one. The samples' own test shows that it sends these alerts. */
test('on the sample of a deadman', async () => {
  const dir = projectFolder({ 'tasks/deadman.tick': sample('deadman/script.tick'), ...handler('alive', 'all') });
  const writes = [{ place: null, lines: sample('deadman/data.lp') }];
  const played = await playProject(readProjectTest('handlers: {}').value, {
    project: runnableProject(dir, {}).value,
    writes,
    answers: {},
  });
  const expected = JSON.parse(sample('deadman/expected-alerts.json'));
  expect(played.value.sent).toMatchObject(expected.map(({ id, level, message }) => ({ id, level, message })));
});

const matches = [
  '',
  'level() == CRITICAL',
  'changed() == TRUE',
  `"host" != 'b'`,
  'level() >= WARNING AND "v" > 3.5',
  "taskName() == 't1'",
];
const steps = ['', "|window().period(20s).every(10s).align()|max('v').as('v')", '|stateCount(lambda: "v" > 2.0)'];
const traits = ['', '.stateChangesOnly()', '.stateChangesOnly()', '.noRecoveries()', '.stateChangesOnly(30s)'];
const seeds = Array.from({ length: Number(process.env['AGREEMENT_SEEDS'] ?? 6) }, (_, at) => at + 1);

test.for(seeds)('on random project %i', async (seed) => {
  const random = seededRandom(seed);
  const pick = <T>(all: readonly T[]): T => all[randomBelow(random, all.length)];
  const following = () => ({ 'until-ok': pick([true, false]) });
  const script = (at: number): string => `dbrp "telegraf"."autogen"
    stream|from().measurement('m${at % 2}').groupBy('host')${pick(steps)}
    |alert().id('t${at}:{{ index .Tags "host" }}').warn(lambda: "v" > 2.0).crit(lambda: "v" > 4.0).details('')
    ${pick(traits)}${at === 0 ? ".inhibit('c', 'host')" : pick(['', ".category('c')"])}.topic('${pick(['a', 'b'])}')`;
  const files = {
    ...Object.fromEntries([0, 1, 2, 3].map((at) => [`tasks/t${at}.tick`, script(at)])),
    ...handler('a', 'forward', { kind: 'publish', match: pick(matches), options: { topics: ['c'], ...following() } }),
    ...Object.assign(
      {},
      ...['a', 'b', 'c'].flatMap((topic) => [
        handler(topic, 'all'),
        handler(topic, 'some', { match: pick(matches) }, following()),
      ]),
    ),
  };
  const lines = Array.from({ length: 30 }, (_, at) =>
    ['m0,host=a', 'm0,host=b', 'm1,host=a', 'm1,host=b'].map(
      (series) => `${series} v=${pick([1, 1, 3, 4, 5])} ${1_772_445_600 + 5 * at}000000000\n`,
    ),
  );
  const silences = pick([[], [{ match: { tags: { host: 'a' }, topic: pick(['a', 'b', 'c']) }, for: '1h' }]]);
  expect(await agrees(files, lines.flat().join(''), { silences })).toBeGreaterThan(10);
});
