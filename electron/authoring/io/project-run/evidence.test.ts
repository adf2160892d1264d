import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { runnableProject } from '../project/runnable-project.ts';
import { hasPassed, runTestsIn } from '../script-tests/test-folder.ts';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { withExpectedAlerts, withSentMessages } from '../../script-tests/update-test.ts';
import { untested } from './coverage.ts';
import { runProjectTest } from './run-project-test.ts';

const start = Date.parse('2026-03-02T10:00:00Z') / 1_000;
const at = (second: number): string => new Date(1_000 * (start + second)).toISOString().replace('.000', '');
const point = (second: number, v: number, series = 'ping,host=a'): string =>
  `${series} v=${v} ${start + second}000000000\n`;
const branch = ({ crit = '"v" > 5.0', above = '', topic = 't', measurement = 'ping' } = {}): string =>
  `stream|from().measurement('${measurement}').groupBy('host')${above}
  |alert().id('{{ index .Tags "host" }}').crit(lambda: ${crit}).stateChangesOnly().topic('${topic}')\n`;
const rule = (parts = {}) => ({ 'tasks/ping.tick': branch(parts) });
const handler = (id: string, more: object = {}) => ({
  [`handlers/${id}.yaml`]: stringify({ topic: 't', id, kind: 'post', options: { url: 'http://a/' }, ...more }),
});
const collector = (kind: string, options: object, topic = 'raw') => ({
  ...rule({ topic: 'raw' }),
  ...handler(topic, { topic, kind, options: { topic: 't', ...options } }),
});
const usual = { ...rule(), ...handler('pager'), 'tests/d.lp': point(0, 9) + point(60, 1) };
const both = [{ level: 'CRITICAL' }, { level: 'OK' }];
const expecting = (messages: readonly object[]) => ({ handlers: { 't/pager': messages } });

async function finished(dir: string, isStrict = false) {
  const all = [];
  for await (const one of runTestsIn(dir, () => undefined, { runProjectTest, isStrict })) all.push(one);
  return all;
}

const folderWith = (settings: object, files: object): string =>
  projectFolder({ ...usual, 'tests/t.test.yml': stringify({ data: 'd.lp', ...settings }), ...files });

/** `passed` or `failed`, then the error and the warnings. */
async function verdict(settings: object, files: object = {}, isStrict = false): Promise<string> {
  const [{ result, warnings }] = await finished(folderWith(settings, files), isStrict);
  return [hasPassed(result) ? 'passed' : 'failed', ...(result.ok ? [] : [result.error]), ...warnings].join('; ');
}

describe('a test that has tried nothing fails', () => {
  test.for(['', '000', '000000'])('with times in seconds and %j', async (zeros) => {
    const files = { 'tests/d.lp': `# at ${start}\n${point(0, 1)}ping,host=a v=1 ${start + 60}${zeros}\n` };
    const reason = /^failed; it expects nothing, but no time passes in its data; d.lp: line 3: times must be in nano/;
    expect(await verdict(expecting([]), files)).toMatch(reason);
    expect(await verdict({ script: '../tasks/ping.tick', alerts: [] }, files)).toMatch(reason);
  });

  test('but round nanoseconds may count from 1970', async () => {
    const files = { 'tests/d.lp': 'ping,host=a v=1 1500000000\nping,host=a v=1 1200000000000\n' };
    expect(await verdict(expecting([]), files)).toBe('passed');
  });

  test.for([
    [collector('group', { wait: '2m' }), `raw:raw at ${at(120)}`],
    [collector('aggregate', { id: 'sum', interval: 300e9 }), 'sum at '],
    [{ ...collector('group', { topic: 'racks' }), ...collector('group', {}, 'racks') }, `racks:racks at ${at(60)}`],
  ] as const)('if it ends while a page is on its way through %j', async ([handlers, page]) => {
    const files = { ...handlers, 'tests/d.lp': point(0, 9) };
    expect(await verdict(expecting([]), files)).toContain(
      `failed; the test ends while a message is waiting: t/pager sends CRITICAL for ${page}`,
    );
  });

  test('but not for a reminder, a silenced alert, or a page that the match drops', async () => {
    const files = { ...collector('group', { remind: '5m' }), 'tests/d.lp': point(0, 9) };
    const silences = [{ match: { tags: { host: 'a' } }, for: '10s' }];
    expect(await verdict({ ...expecting([both[0]]), rest: '1m' }, files)).toBe('passed');
    expect(await verdict({ ...expecting([]), silences }, files)).toBe('passed');
    expect(await verdict(expecting([]), { ...files, ...handler('pager', { match: 'level() == INFO' }) })).toBe(
      'passed',
    );
  });

  test.for([
    [{ body: '{"text": "{{ .Message }}",}' }, 'failed'],
    [{ body: 'text={{ .ID }}', headers: { 'Content-Type': 'application/json' } }, 'failed'],
    [{ body: '{"team": ${TEAM}}' }, 'passed'],
    [{ body: '{"index": {}}\n{"id": "{{ .ID }}"}\n' }, 'passed'],
    [{ body: '[{{ .Level }}] {{ .ID }}' }, 'passed'],
  ])('with a request that is meant as JSON, and is none: %j has %s', async ([options, outcome]) => {
    expect(await verdict(expecting(both), handler('pager', { options: { url: 'http://a/', ...options } }))).toMatch(
      outcome === 'passed' ? /^passed$/ : /^failed; the handler t\/pager sends a request that is not valid JSON/,
    );
  });

  test.for([
    [[{ level: 'OK', id: 'a' }, { level: 'CRITICAL' }]],
    [[{ level: 'OK' }, { level: 'CRITICAL', time: at(0) }]],
    [
      [
        { level: 'OK', id: 'a', time: at(0) },
        { level: 'CRITICAL', id: 'a', time: at(0) },
      ],
    ],
  ])('with messages in the wrong order: %j', async ([messages]) => {
    const files = { 'tests/d.lp': point(0, 9) + point(0, 1) };
    expect(await verdict(expecting(messages), files)).toBe('failed');
    expect(await verdict(expecting(messages.toReversed()), files)).toBe('passed');
  });

  test.for(['a.tests.yml', 'a_test.yaml', 'a.yml', 'a.test.yml.txt'])('if its file is called %s', async (name) => {
    const dir = projectFolder({ ...usual, [`tests/${name}`]: stringify({ data: 'd.lp', ...expecting(both) }) });
    expect((await finished(dir)).map(({ result }) => result.error)).toEqual([
      'it is not run, because its name does not end with .test.yml',
    ]);
  });
});

test.for([
  [expecting([{ ...both[0], message: null }, both[1]]), {}, 'a key "message" has no value, so it accepts anything'],
  [{ script: '../tasks/ping.tick', alerts: [] }, rule({ topic: '' }), 'alert2 has fired, but it has no topic'],
  [expecting([]), rule({ above: '|window().period(5m).every(5m)' }), 'window2 of the task ping has passed nothing on'],
  [
    { script: '../tasks/ping.tick', alerts: [] },
    rule({ above: '|window().period(5m).every(5m)' }),
    'window2 has passed',
  ],
  [expecting([]), { ...rule({ crit: '"w" > 5.0' }), 'tests/d.lp': point(0, 9) }, 'alert2 of the task ping has failed'],
  [
    expecting([]),
    { 'tasks/b.tick': branch({ measurement: 'b' }), 'tests/d.lp': point(0, 1, 'b') + point(0, 9, 'pnig') },
    'Did you mean ping?',
  ],
  [
    expecting([both[0]]),
    { ...collector('group', {}), 'tests/d.lp': point(0, 9) + point(60, 9, 'ping,host=b') },
    'a message is waiting',
  ],
])('a doubtful test has a warning, and fails if strict: %j %j', async ([settings, files, warning]) => {
  const lenient = await verdict(settings, files);
  expect(lenient).toMatch(/^passed; /);
  expect(lenient).toContain(warning);
  expect(await verdict(settings, files, true)).toMatch(/^failed; it has a warning, which --strict does not allow; /);
  expect(await verdict({ ...settings, strict: false }, files, true)).toBe(lenient);
});

describe('a right test passes', () => {
  const alerts = both.map((one, index) => ({ ...one, id: 'a', time: at(60 * index) }));

  test('if the script names its database only in from() or in a query', async () => {
    const settings = { script: '../tasks/ping.tick', alerts };
    const stream = branch().replace('from()', "from().database('telegraf').retentionPolicy('autogen')");
    expect(await verdict(settings, { 'tasks/ping.tick': stream })).toBe('passed');
    const files = {
      'tasks/ping.tick': `batch|query('SELECT v FROM d.r.ping').period(1m).every(1m)|alert().id('a').crit(lambda: "v" > 5.0).topic('t')`,
      'tests/b.json': JSON.stringify({ name: 'ping', tmax: at(60), points: [{ time: at(0), fields: { v: 9 } }] }),
    };
    expect(await verdict({ ...settings, data: 'b.json', alerts: [alerts[0]] }, files)).toBe('passed');
  });

  test('if only a later entry names the ID', async () => {
    const files = { 'tests/d.lp': point(0, 9) + point(1, 1) + point(2, 9) };
    expect(await verdict(expecting([...both, { level: 'CRITICAL', id: 'a' }]), files)).toBe('passed');
  });

  test('in the zone that it names, and says if the zone may be the cause', async () => {
    const files = rule({ crit: '"v" > 5.0 AND hour("time") == 19' });
    for (const settings of [expecting(both), { script: '../tasks/ping.tick', alerts }]) {
      expect(await verdict({ ...settings, zone: 'Asia/Tokyo' }, files)).toBe('passed');
      expect(await verdict({ ...settings, zone: 'UTC' }, files)).toBe('failed');
      expect(await verdict({ ...settings, zone: 'Tokyo' }, files)).toContain('a time zone such as Europe/Berlin');
      expect(await verdict(settings, rule({ crit: 'hour("time") > 24' }))).toMatch(
        /^failed; .*this computer's time zone/,
      );
    }
  });

  const script = 'script: ../tasks/ping.tick\ndata: d.lp\n';
  test.for([
    'data: d.lp\nhandlers:\n  t/pager: &all\n    - { level: CRITICAL }\n  t/chat: *all\n',
    'data: d.lp\nhandlers:\n  t/pager:\n    - &gone { level: INFO, id: &id a }\n    - { level: OK, id: *id }\n  t/chat: [*gone]\n',
    '{"data": "d.lp", "handlers": {"t/pager": [{"level": "INFO"}], "t/chat": []}}',
    'data: d.lp\nhandlers:\n  t/pager:\n  - level: CRITICAL\n    id: a\n  - level: OK\n    id: a\n  - level: CRITICAL\n    id: b\n',
    `${script}alerts:\n  - &one { time: ${at(0)}, level: CRITICAL, id: a }\n  - *one\n`,
    `${script}alerts: [{ time: ${at(1)}, level: INFO, id: &name a }]\ntask: *name\n`,
    `${script}alerts: []\n`,
  ])('after an update of %j', async (text) => {
    const data = point(-9, 9, 'ping,host=b') + point(-5, 1, 'ping,host=b') + usual['tests/d.lp'];
    const dir = projectFolder({ ...usual, ...handler('chat'), 'tests/d.lp': data, 'tests/t.test.yml': text });
    const [{ file, result, isOfProject }] = await finished(dir);
    expect([result.ok, hasPassed(result)]).toEqual([true, false]);
    writeFileSync(file, (isOfProject ? withSentMessages : withExpectedAlerts)(text, result.value));
    expect((await finished(dir))[0].result).toMatchObject({ value: { missing: [], unexpected: [] } });
  });
});

test.for(['CRITICAL', 'WARNING'])('an update keeps what a %s message expects of the request', async (level) => {
  const text = `data: d.lp\nhandlers:\n  t/pager:\n    - { level: ${level}, request: dba }\n    - { level: OK, time: ${at(1)} } # why\n`;
  const dir = projectFolder({ ...usual, 'tests/t.test.yml': text });
  const file = join(dir, 'tests/t.test.yml');
  writeFileSync(file, withSentMessages(text, (await finished(dir))[0].result.value));
  const { missing } = (await finished(dir))[0].result.value;
  expect(missing.map(({ reason }) => reason)).toEqual([expect.stringContaining('its request lacks "dba"')]);
  expect(readFileSync(file, 'utf8')).toContain('# why');
});

describe('coverage', () => {
  async function gaps(settings: object, files: object) {
    const dir = folderWith(settings, files);
    const [{ result, exercised }] = await finished(dir);
    expect(result).toMatchObject({ value: { missing: [], unexpected: [] } });
    return untested(runnableProject(dir, {}).value, [exercised]);
  }
  const none = { neverFire: [], neverRecover: [], handlers: [], disabled: [] };

  test('counts each alert node, and only if an expectation sees its alert', async () => {
    const files = { 'tasks/ping.tick': branch() + branch({ topic: 'unheard' }) + branch({ crit: '"v" > 99.0' }) };
    const neverFire = ['ping (alert4, line 4)', 'ping (alert6, line 6)'];
    expect(await gaps(expecting(both), files)).toEqual({ ...none, neverFire });
    const pager = handler('pager', { match: 'level() == CRITICAL' });
    expect(await gaps(expecting([both[0]]), pager)).toEqual({ ...none, neverRecover: ['ping'] });
  });

  test.for([
    collector('group', {}),
    collector('aggregate', { id: 'sum', interval: 20e9 }),
    { ...collector('group', { topic: 'racks', wait: '1s' }), ...collector('group', { wait: '1s' }, 'racks') },
  ])('follows alerts through %j, but not one that it leaves out', async (files) => {
    const other = { 'tasks/b.tick': branch({ measurement: 'b', topic: 'raw' }), 'tests/e.lp': point(0, 9, 'b,host=b') };
    const settings = { data: ['d.lp', 'e.lp'], rest: '11m' };
    files['handlers/raw.yaml'] += "match: taskName() == 'ping'\n";
    expect(await gaps({ ...settings, ...expecting(both) }, { ...files, ...other })).toEqual({
      ...none,
      neverFire: ['b'],
    });
  });

  test('leaves out a node that only serves other nodes', async () => {
    expect(await gaps(expecting(both), { 'tasks/ping.tick': branch() + branch({ topic: '' }) })).toEqual(none);
  });

  test('names disabled rules', async () => {
    const files = { 'tasks/off.tick': branch(), 'tasks/off.yaml': 'status: disabled\n' };
    expect(await gaps(expecting(both), files)).toEqual({ ...none, disabled: ['off'] });
  });
});

describe('a task that lacks a field in the data of a test', () => {
  const lacks = 'in the task load, alert2 failed for every point: left reference value "load1" is missing value';
  const remedy = `failed; ${lacks}. If the name is right, add "load1" to this test's data`;
  const load = branch({ crit: '"load1" > 5.0' });
  const own = { script: '../tasks/load.tick', data: 'u.lp', alerts: [{ time: at(0), level: 'CRITICAL', id: 'a' }] };
  const proven = {
    'tasks/load.tick': load,
    'tests/u.test.yml': stringify(own),
    'tests/u.lp': point(0, 9).replace('v=', 'load1='),
  };

  test.for([
    [both, {}],
    [both, { 'tasks/load.tick': branch({ above: "|window().periodCount(1).everyCount(1)|max('load1').as('v')" }) }],
    [[both[0]], { 'tests/d.lp': point(0, 9) }],
    [[], handler('pager', { match: `"host" == 'b'` })],
  ] as const)('is left aside if another test makes it fire: %j, %j', async ([messages, files]) => {
    expect(await verdict(expecting(messages), { ...proven, ...files }, true)).toBe('passed');
  });

  test('also if the test runs alone', async () => {
    const dir = folderWith(expecting(both), proven);
    const runs = runTestsIn(join(dir, 'tests'), () => undefined, { runProjectTest, only: ['t.test.yml'] });
    const results = [];
    for await (const { name, result } of runs) results.push([name, hasPassed(result)]);
    expect(results).toEqual([['t', true]]);
  });

  test.for([
    { 'tasks/load.tick': load },
    { ...proven, 'tests/u.lp': point(0, 9) },
    { ...proven, 'tests/u.lp': point(0, 1).replace('v=', 'load1=') },
  ])('fails the test if no other makes it fire: %j', async (files) => {
    expect(await verdict(expecting(both), files)).toBe(`${remedy}, or write a test in which load fires`);
  });

  test('is a warning for a single point if no other test makes it fire', async () => {
    const files = { 'tasks/load.tick': load, 'tests/d.lp': point(0, 9) };
    expect(await verdict(expecting([both[0]]), files)).toMatch(/^passed; alert2 of the task load has failed for some/);
  });

  test('fails the test if the data has a similar field that no script reads', async () => {
    const files = { ...proven, 'tests/d.lp': usual['tests/d.lp'].replaceAll('v=', 'laod1=9,v=') };
    expect(await verdict(expecting(both), files)).toBe(
      `failed; ${lacks}. The data has "laod1". Is one of them misspelt?`,
    );
  });

  test.for([
    ['nothing fires', [], { 'tests/d.lp': point(0, 1) + point(60, 1) }],
    [
      'the points are only for it',
      both,
      { ...rule({ measurement: 'b' }), 'tests/d.lp': point(0, 9, 'b') + usual['tests/d.lp'] },
    ],
    [
      'it would be inhibited',
      both,
      { 'tasks/ping.tick': `${branch()}.inhibit('c', 'host')`, 'tasks/load.tick': `${load}.category('c')` },
    ],
    [
      'it would inhibit',
      both,
      { 'tasks/ping.tick': `${branch()}.category('c')`, 'tasks/load.tick': `${load}.inhibit('c', 'host')` },
    ],
    ['another of its nodes fires', both, { 'tasks/load.tick': load + branch() }],
  ] as const)('fails the test if %s', async ([, messages, files]) => {
    expect(await verdict(expecting(messages), { ...proven, ...files })).toBe(remedy);
  });
});

test('an empty alerts: fails until it is updated, as an empty handlers: does', async () => {
  const settings = { script: '../tasks/ping.tick', alerts: null };
  expect(await verdict(settings, { 'tests/d.lp': point(0, 1) })).toBe(
    'failed; the test expects nothing, and no alert fires. Write alerts: [] if none must',
  );
  const text = 'script: ../tasks/ping.tick\ndata: d.lp\nalerts:\n';
  const [{ result }] = await finished(folderWith({}, { 'tests/t.test.yml': text }));
  expect(hasPassed(result)).toBe(false);
  const updated = withExpectedAlerts(text, result.value);
  expect(updated).toContain(`alerts:\n  - { time: ${at(0)}, level: CRITICAL, id: a,`);
  expect(await verdict({}, { 'tests/t.test.yml': updated }, true)).toBe('passed');
});

test('an unknown handler without a similar one gets no suggestion', async () => {
  expect(await verdict({ handlers: { 'database/night': [] } })).toBe(
    'failed; the project has no handler database/night. Write it as topic/id',
  );
});
