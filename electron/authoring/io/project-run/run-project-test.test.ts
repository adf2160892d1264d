import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { runnableProject } from '../project/runnable-project.ts';
import { hasPassed, runTestsIn } from '../script-tests/test-folder.ts';
import { updateTest } from '../script-tests/update-file.ts';
import { withSentMessages } from '../../script-tests/update-test.ts';
import { projectFolder } from '../../../../member/io/testing/project-folder.ts';
import { untested } from './coverage.ts';
import { runProjectTest } from './run-project-test.ts';

const startSeconds = Date.parse('2026-03-02T10:00:00Z') / 1_000;
const at = (second: number): string => new Date(1_000 * (startSeconds + second)).toISOString().replace('.000', '');
const point = (second: number, v: number, series = 'm,host=a'): string =>
  `${series} v=${v} ${startSeconds + second}000000000\n`;
const rule = (more = '', measurement = 'm'): string => `dbrp "d"."r"
var limit = 5.0
stream|from().measurement('${measurement}').groupBy('host')
  |alert().id('${measurement}:{{ index .Tags "host" }}').warn(lambda: "v" > 3.0).crit(lambda: "v" > limit).stateChangesOnly().topic('t')${more}`;
const handler = (id: string, more: object = {}) => ({
  [`handlers/${id}.yaml`]: stringify({ topic: 't', id, kind: 'post', options: { url: '${URL}' }, ...more }),
});
const usual = { 'tasks/m.tick': rule(), ...handler('pager'), 'tests/d.lp': point(0, 9) + point(60, 1) };
const both = [{ level: 'CRITICAL' }, { level: 'OK' }];

async function finished(dir: string, environment?: string) {
  const all = [];
  for await (const one of runTestsIn(dir, expect.unreachable, { runProjectTest, environment })) all.push(one);
  return all;
}

/** Empty if the test passes. */
async function problems(settings: object, files: Record<string, string> = {}, environment?: string) {
  const dir = projectFolder({ ...usual, 'tests/t.test.yml': stringify({ data: 'd.lp', ...settings }), ...files });
  const [{ result }] = await finished(dir, environment);
  if (!result.ok) return [result.error];
  const { missing, unexpected } = result.value;
  return [
    ...missing.map(({ reason }) => reason),
    ...unexpected.map(({ level, id, time }) => `+ ${level} ${id} ${time}`),
  ];
}

describe('what a handler sends', () => {
  test('is compared by level, ID, time, message and request', async () => {
    const first = {
      level: 'CRITICAL',
      id: 'm:a',
      time: at(0),
      message: 'm:a is CRITICAL',
      request: ['POST ${URL}', '"id":"m:a"'],
    };
    const withFirst = (change: object) =>
      problems({ handlers: { 't/pager': [{ ...first, ...change }, { level: 'OK' }] } });
    const sent = `+ CRITICAL m:a ${at(0)}`;
    expect(await withFirst({})).toEqual([]);
    expect(await withFirst({ time: at(1) })).toEqual([`it was sent at ${at(0)}`, sent]);
    expect(await withFirst({ message: 'x' })).toEqual(['it was sent with another message', sent]);
    expect(await withFirst({ id: 'm:b' })).toEqual(['no alert with this ID became CRITICAL, only m:a', sent]);
    expect(await withFirst({ request: 'x-y' })).toEqual([
      expect.stringMatching(/^its request lacks "x-y":\nPOST \$\{URL\}\n/),
      sent,
    ]);
  });

  test('must be listed in full, and in order', async () => {
    expect(await problems({ handlers: { 't/pager': [] } })).toEqual([`+ CRITICAL m:a ${at(0)}`, `+ OK m:a ${at(60)}`]);
    expect(await problems({ handlers: { 't/pager': both.toReversed() } })).toEqual([
      'it was sent in another order',
      `+ CRITICAL m:a ${at(0)}`,
    ]);
  });

  test('counts as its receiver reads it', async () => {
    const files = { 'tasks/m.tick': rule(`.message('a > "b"')`) };
    expect(
      await problems({ handlers: { 't/pager': both.map((one) => ({ ...one, request: 'a > "b"' })) } }, files),
    ).toEqual([]);
  });

  test('shows a secret header only if it comes from a variable', async () => {
    const files = handler('pager', {
      options: { url: '${URL}', headers: { Authorization: 'Bearer ${T}', 'X-Key': 'k' } },
    });
    const request = ['Authorization: Bearer ${T}', 'X-Key: ••••••••'];
    expect(await problems({ handlers: { 't/pager': [{ ...both[0], request }, both[1]] } }, files)).toEqual([]);
  });

  test('may give the real value of a masked header, also beside another mask', async () => {
    const files = handler('pager', { options: { url: '${URL}', headers: { 'X-Credential': 'c', 'X-Key': 'k' } } });
    const withRequest = (request) => problems({ handlers: { 't/pager': [{ ...both[0], request }, both[1]] } }, files);
    expect(await withRequest(['X-Credential: ••••••••', 'X-Credential: c\nX-Key: ••••••••'])).toEqual([]);
    expect(await withRequest('X-Credential: d')).toContainEqual(expect.stringContaining('X-Credential: ••••••••'));
  });

  test('includes the handlers in scripts', async () => {
    const files = { 'tasks/m.tick': rule(".slack().workspace('w').channel('#a')") };
    expect(await problems({ handlers: { 'main:m/slack': [{ ...both[0], request: '#a' }, both[1]] } }, files)).toEqual(
      [],
    );
  });

  test('follows the times of the points, not the order of the files', async () => {
    const files = {
      'tests/d.lp': point(60, 1),
      'tests/e.lp': `m,host=a v=9,note="two\nlines 1" ${startSeconds}000000000\n`,
    };
    expect(await problems({ data: ['d.lp', 'e.lp'], handlers: { 't/pager': both } }, files)).toEqual([]);
  });

  test("comes from a deadman, a loopback and a batch task's answers too", async () => {
    const batch = (second: number, v: number) =>
      JSON.stringify({ name: 'b', tmax: at(second), points: [{ time: at(second - 60), fields: { v } }] });
    const files = {
      'tasks/m.tick': `dbrp "d"."r"\nstream|from().measurement('m')|kapacitorLoopback().database('e').retentionPolicy('r')`,
      'tasks/dead.tick': `dbrp "e"."r"\nstream|from().measurement('m')|deadman(0.0, 2m).id('dead').stateChangesOnly().topic('t')`,
      'tasks/b.tick': `batch|query('SELECT v FROM d.r.b').period(1m).every(1m).offset(10s)|alert().id('b').crit(lambda: "v" > 5.0).topic('t')`,
      'tests/b.json': `${batch(60, 9)}\n${batch(120, 1)}\n`,
    };
    const wanted = [
      { level: 'CRITICAL', id: 'b', time: at(70) },
      { level: 'OK', id: 'b', time: at(130) },
      { level: 'CRITICAL', id: 'dead', time: at(240) },
    ];
    expect(
      await problems({ dbrp: 'd.r', answers: { b: 'b.json' }, rest: '3m', handlers: { 't/pager': wanted } }, files),
    ).toEqual([]);
  });
});

describe('a failure says where the alert stopped', () => {
  const wanted = { handlers: { 't/pager': [{ level: 'CRITICAL', id: 'm:a' }] } };
  const data = { 'tests/d.lp': point(0, 9) };
  const stopped = (files: Record<string, string>, more = {}) => problems({ ...wanted, ...more }, { ...data, ...files });

  test('at a match', async () => {
    expect(await stopped(handler('pager', { match: 'level() == WARNING' }))).toEqual([
      'm:a became CRITICAL in the topic t, pager: not matched',
    ]);
    expect(await stopped(handler('pager', { match: `"dc" == 'x'` }))).toEqual([
      expect.stringContaining('pager: not matched: failed to evaluate'),
    ]);
  });

  test('at a silence', async () => {
    const silences = [{ match: { tags: { host: 'a' } }, for: '1h' }];
    expect(await stopped({}, { silences })).toEqual([
      expect.stringMatching(/pager: held back by the silence \w+ of the test: declared/),
    ]);
  });

  test("at another task's inhibition", async () => {
    const files = {
      'tasks/m.tick': rule(".category('app')"),
      'tasks/down.tick': rule(".inhibit('app', 'host')", 'down').replace("topic('t')", "topic('u')"),
      'tests/d.lp': point(0, 9, 'down,host=a') + point(1, 9),
    };
    expect(await stopped(files)).toEqual([
      'm:a became CRITICAL in the topic t, pager: held back by the alert down:a of the task down',
    ]);
  });

  test('in another topic', async () => {
    const raw = { 'tasks/m.tick': rule().replace("topic('t')", "topic('raw')") };
    const forward = handler('forward', {
      topic: 'raw',
      kind: 'publish',
      match: 'level() == OK',
      options: { topics: ['t'] },
    });
    expect(await stopped(raw)).toEqual([
      'm:a became CRITICAL in the topic raw, not sent, because the topic had no handler',
    ]);
    expect(await stopped({ ...raw, ...forward })).toEqual([
      'm:a became CRITICAL in the topic raw, forward: not matched',
    ]);
  });

  test('in a group that still waits', async () => {
    const files = {
      'tasks/m.tick': rule().replace("topic('t')", "topic('raw')"),
      ...handler('all', { topic: 'raw', kind: 'group', options: { topic: 't' } }),
    };
    const handlers = { 't/pager': [{ level: 'CRITICAL', id: 'raw:all', time: at(30) }] };
    expect(await stopped(files, { handlers })).toEqual([
      expect.stringContaining('raw/all had not sent this level by the end of the test'),
    ]);
    expect(await stopped(files, { handlers, rest: '30s' })).toEqual([]);
  });
});

test.for([
  [{ handlers: { 't/pagr': [] } }, {}, 'the project has no handler t/pagr. Did you mean t/pager?'],
  [{ handlers: { 't/pager': [{ level: 'OK', requst: 'a' }] } }, {}, 'there is no setting requst'],
  [{ handlers: { 't/pager': null } }, {}, 'write [] if it must send nothing'],
  [{ handlers: { 't/pager': [] }, silence: [] }, {}, 'there is no setting silence'],
  [{ handlers: { 't/pager': [] }, silences: [{ match: { host: 'a' }, for: '1h' }] }, {}, 'unknown field "host"'],
  [{ handlers: { 't/pager': [] } }, { 'tests/d.lp': point(0, 9, 'other') }, 'no point reaches a task'],
  [{ handlers: { 't/pager': [] } }, { 'tests/d.lp': 'm v=1\n' }, 'every point needs a time'],
  [{ handlers: { 't/pager': [] } }, { 'tasks/m.tick': rule().replaceAll('"v"', '"w"') }, 'failed for every point'],
  [{ handlers: { 't/pager': both } }, { 'tasks/n.tick': rule().replace('"d"', '"e"') }, 'the tasks read d.r and e.r'],
  [{ handlers: { 't/pager': both } }, { 'tasks/n.tick': 'stream|frum()' }, 'tasks/n.tick: '],
  [
    { handlers: { 't/pager': both } },
    handler('x', { options: { url: 'http://a/{{ .Nope }}' } }),
    "the handler t/x can't send",
  ],
] as const)('%j is no proof with %j', async ([settings, files, error]) => {
  expect(await problems(settings, files)).toEqual([expect.stringContaining(error)]);
});

test("an environment's values count in both kinds of test, and a test can name its own", async () => {
  const files = { 'environments/prod.yaml': 'vars: { limit: 20 }\n', 'environments/dev.yaml': '' };
  const handlers = { 't/pager': [{ level: 'WARNING' }, { level: 'OK' }] };
  expect(await problems({ handlers }, files, 'prod')).toEqual([]);
  expect(await problems({ handlers, env: 'prod' }, files, 'dev')).toEqual([]);
  expect(await problems({ handlers }, files)).not.toEqual([]);
  const alerts = [
    { time: at(0), level: 'WARNING', id: 'm:a' },
    { time: at(60), level: 'OK', id: 'm:a' },
  ];
  expect(
    await problems({ script: '../tasks/m.tick', alerts: [], environments: { prod: { alerts } } }, files, 'prod'),
  ).toEqual([]);
});

test('a duration that comes from a variable needs no value', async () => {
  const files = handler('pager', { options: { url: '${URL}', timeout: '${WAIT}' } });
  expect(await problems({ handlers: { 't/pager': [{ ...both[0], request: '${URL}' }, both[1]] } }, files)).toEqual([]);
});

test.for([
  ['data: d.lp\nhandlers:\n', ''],
  ['data: d.lp\r\nhandlers: {}\r\n', '\r\n    - {'],
  ['data: d.lp\nhandlers:\n  t/pager:\n    # why\n    - { level: OK }\n    - { level: INFO }\n', '# why'],
  [`data: d.lp\nhandlers:\n  t/pager:\n    - { level: CRITICAL, time: ${at(5)}, request: POST }\n`, 'request: POST'],
])('an update makes %j pass', async ([text, kept]) => {
  const dir = projectFolder({ ...usual, 'tests/t.test.yml': text });
  const file = join(dir, 'tests/t.test.yml');
  writeFileSync(file, withSentMessages(text, (await finished(dir))[0].result.value));
  expect((await finished(dir))[0].result).toEqual({ ok: true, value: { fired: 2, missing: [], unexpected: [] } });
  expect(readFileSync(file, 'utf8')).toContain(kept);
});

test('coverage names the rules that never fire or recover, and the handlers that nothing checks', async () => {
  const dir = projectFolder({
    ...usual,
    ...handler('chat'),
    'tasks/idle.tick': rule('', 'idle'),
    'tasks/stuck.tick': rule('', 'stuck'),
    'tests/e.lp': point(0, 9, 'stuck,host=a'),
    'tests/s.test.yml': stringify({
      script: '../tasks/stuck.tick',
      data: 'e.lp',
      alerts: [{ time: at(0), level: 'CRITICAL', id: 'stuck:a' }],
    }),
    'tests/t.test.yml': stringify({ data: 'd.lp', handlers: { 't/pager': both } }),
  });
  const exercised = (await finished(dir)).map((one) => one.exercised);
  expect(untested(runnableProject(dir, {}).value, exercised)).toEqual({
    neverFire: ['idle'],
    neverRecover: ['stuck'],
    handlers: ['t/chat'],
    disabled: [],
  });
});

describe('a rule that is tuned for one environment', () => {
  const tuned = { 'environments/prod.yaml': 'vars: { limit: 20 }\n', 'environments/dev.yaml': '' };
  const ofScript = {
    script: '../tasks/m.tick',
    alerts: both.map((one, index) => ({ ...one, time: at(index * 60), id: 'm:a' })),
  };
  const ofProject = { handlers: { 't/pager': both } };

  const listsProd = { ...ofScript, environments: { prod: { alerts: ofScript.alerts } } };

  test.for([listsProd, ofProject])('passes in both after an update of %j', async (expected) => {
    const dir = projectFolder({ ...usual, ...tuned, 'tests/t.test.yml': stringify({ data: 'd.lp', ...expected }) });
    const passes = async (name: string) => hasPassed((await finished(dir, name))[0].result);
    for (const limit of [20, 6]) {
      writeFileSync(join(dir, 'environments/prod.yaml'), `vars: { limit: ${limit} }`);
      expect(await passes('prod')).toBe(false);
      await updateTest(dir, (await finished(dir, 'prod'))[0], { runProjectTest, environment: 'prod' });
      expect([await passes('prod'), await passes('dev')]).toEqual([true, true]);
    }
  });

  test("changes only the project's tests, also in version 1", async () => {
    const files = { ...tuned, 'kapacitor-lab.yaml': 'version: 1' };
    expect(await problems(ofScript, files, 'prod')).toEqual([]);
    expect(await problems(ofProject, files, 'prod')).not.toEqual([]);
  });
});

test.for([
  ['is met by chance', '02:00', '', both, true],
  ['is what the test is about', '02:00', '', [], true],
  ['is nearly always open', '23:00', '', both, false],
  ['is open at the time that the test names', '02:00', 'start 2026-01-01T01:00:00Z\n', both, false],
] as const)('an update never changes a test for a window that %s', async ([, to, start, messages, passes]) => {
  const text = stringify({ series: `${start}m,host=a v: 9, 1`, handlers: { 't/pager': messages } });
  const weekly = { days: 'mon-sun', from: '00:00', to, zone: 'UTC' };
  const window = stringify({ match: { task: 'm' }, weekly, reason: 'backup' });
  const dir = projectFolder({ ...usual, 'tests/t.test.yml': text, 'silences/backup.yaml': window });
  const { result, warnings } = await updateTest(dir, (await finished(dir))[0], { runProjectTest });
  expect([hasPassed(result), warnings.join().includes('start')]).toEqual([passes, !passes]);
  expect(readFileSync(join(dir, 'tests/t.test.yml'), 'utf8')).toBe(text);
});

describe('a batch task', () => {
  const batch = (select: string) => ({
    'tasks/m.tick': `dbrp "d"."r"
batch|query('SELECT ${select} AS x FROM d.r.m').period(1m).every(1m).offset(5s).align().groupBy('host')
  |alert().id('b').crit(lambda: "x" > 5.0).stateChangesOnly().topic('t')`,
  });
  const sent = [
    { level: 'CRITICAL', time: at(60) },
    { level: 'OK', time: at(120) },
  ];
  const running = { queries: 'run', rest: '1m', handlers: { 't/pager': sent } };
  const silent = { ...running, dbrp: 'd.r', handlers: { 't/pager': [] } };
  const ofScript = { script: '../tasks/m.tick', rest: '1m', alerts: [] };

  test('queries the points on its schedule', async () => {
    expect(await problems(running, batch('max(v)'))).toEqual([]);
    expect(await problems(ofScript, batch('max(v)'))).toEqual([`+ CRITICAL b ${at(0)}`, `+ OK b ${at(115)}`]);
  });

  test('runs no query in an older test, or if the test has its answers', async () => {
    expect(await problems({ ...silent, queries: undefined }, batch('max(v)'))).toEqual([]);
    expect(await problems({ ...silent, answers: { m: [] } }, batch('top(v, 1)'))).toEqual([]);
  });

  test.for([
    [silent, 'top(v, 1)', 'not supported without a real InfluxDB: top(v, 1)'],
    [silent, 'max(misspelt)', 'no point reaches a task'],
    [ofScript, 'top(v, 1)', "Record the query's answers"],
    [ofScript, 'max(misspelt)', 'no query finds a row in the data. The last one was: SELECT max(misspelt)'],
  ])('fails a test that expects nothing if its query is refused or wrong (%#)', async ([settings, select, reason]) => {
    expect(await problems(settings, batch(select))).toEqual([expect.stringContaining(reason)]);
  });
});

test.for([true, false])("with share-script-handlers: %s, a script's handler has the same name", async (isOn) => {
  const files = {
    'kapacitor-lab.yaml': `share-script-handlers: ${isOn}`,
    'tasks/m.tick': rule(".post('http://pager')"),
  };
  expect(await problems({ handlers: { 't/pager': both, 'main:m/post': both } }, files)).toEqual([]);
});
