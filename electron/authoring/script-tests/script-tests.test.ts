import { expect, test } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import { newTestFiles, type NewTest } from './new-test.ts';
import { runScriptTest } from './run-test.ts';
import { readScriptTest } from './script-test.ts';
import { readTestData } from './test-data.ts';

const script = `var limit = 5.0
stream|from().measurement('m').groupBy('host')|alert().id('{{ .TaskName }}:{{ index .Tags "host" }}')
  .crit(lambda: "v" > limit).stateChangesOnly().topic('t')`;
const alert = (second: number, level: 'OK' | 'CRITICAL') => ({
  time: `2026-03-02T10:00:0${second}Z`,
  level,
  id: 'my_task:a',
  message: `my_task:a is ${level}`,
});
const lines = [1, 7, 2].map((v, i) => `m,host=a v=${v} ${1_772_445_600 + i}000000000\n`).join('');
const saved: NewTest = {
  name: 'too-high',
  task: 'my_task',
  script,
  dbrps: [{ db: 'telegraf', rp: 'autogen' }],
  vars: { limit: { type: 'float', value: 6 } },
  data: { writes: [{ db: 'telegraf', rp: 'autogen', lines }], queries: [] },
  alerts: [alert(1, 'CRITICAL'), alert(2, 'OK')],
};

const filesOf = (): ReadonlyMap<string, string> => new Map(newTestFiles(saved).map(({ name, text }) => [name, text]));

function run(files: ReadonlyMap<string, string>): ReturnType<typeof runScriptTest> {
  const read = readScriptTest(present(files.get('too-high.test.yml'), 'the test'));
  if (!read.ok) return read;
  const textOf = (name: string): string => present(files.get(name), name);
  const content = { script: textOf(read.value.script), writes: readTestData(textOf(read.value.data[0] ?? '')) };
  return runScriptTest(read.value, { ...content, queries: [] }, () => 0);
}

test('a saved test is readable, and passes while nothing changes', () => {
  const files = filesOf();
  expect([...files].slice(0, 1)).toEqual([
    [
      'too-high.test.yml',
      `# Run it with: kapacitor-lab test
version: 1
script: my_task.tick
data: too-high.lp
dbrps:
  - telegraf.autogen
vars:
  limit:
    type: float
    value: 6
alerts:
  - time: 2026-03-02T10:00:01Z
    level: CRITICAL
    id: my_task:a
    message: my_task:a is CRITICAL
  - time: 2026-03-02T10:00:02Z
    level: OK
    id: my_task:a
    message: my_task:a is OK
`,
    ],
  ]);
  expect(files.get('too-high.lp')).toBe(`# CONTEXT-DATABASE: telegraf\n# CONTEXT-RETENTION-POLICY: autogen\n${lines}`);
  expect(run(files)).toMatchObject({ ok: true, value: { fired: 2, missing: [], unexpected: [] } });
});

test('a changed script shows which alerts are missing and which are new', () => {
  const changed = script.replace('"v" > limit', '"v" < 2.0');
  const files = new Map([...filesOf(), ['my_task.tick', changed]]);
  expect(run(files)).toMatchObject({
    ok: true,
    value: {
      fired: 2,
      missing: [alert(1, 'CRITICAL'), alert(2, 'OK')],
      unexpected: [alert(0, 'CRITICAL'), alert(1, 'OK')],
    },
  });
});

test('a message is compared only if the test has one', () => {
  const files = filesOf();
  const text = present(files.get('too-high.test.yml'), 'the test').replaceAll(/^ +message:.*\n/gm, '');
  expect(run(new Map([...files, ['too-high.test.yml', text]]))).toMatchObject({ value: { missing: [] } });
});

test('says why a script cannot run', () => {
  expect(run(new Map([...filesOf(), ['my_task.tick', 'stream|form()']]))).toMatchObject({
    ok: false,
    error: expect.stringMatching(/^invalid TICKscript: .*no method or property "form"/),
  });
});

test.each([
  ['script: [', 'invalid YAML: '],
  ['script: a.tick', 'test.data: expected a file name, or a list of them'],
  ['{script: a.tick, data: a.lp, alerts: [], var: {}}', 'there is no setting var, only version, script, data, '],
  [
    '{script: a.tick, data: a.lp, alerts: [{time: noon, level: OK, id: a}]}',
    'test.alerts[0].time: expected a time such as 2026-03-02T10:01:20Z',
  ],
  ['{script: a.tick, data: a.lp, alerts: [], rest: 5}', 'test.rest: expected a duration such as 30s'],
])('names the mistake in %s', (content, beginning) => {
  const read = readScriptTest(content);
  expect(read.ok ? '' : read.error.slice(0, beginning.length)).toBe(beginning);
});

test.each([
  ['2026-03-02 10:00:01Z', 0],
  ['2026-03-02T10:00:01+0000', 0],
  ['2026-03-02 11:00:01 +0100 CET', 0],
  ['2026-03-02 10:00:01 UTC', 0],
  ['2026-03-02 10:00:01+0100', 1],
])('with the expected time %s, %i alerts are missing', (time, count) => {
  const files = new Map(filesOf());
  files.set('too-high.test.yml', files.get('too-high.test.yml').replace('2026-03-02T10:00:01Z', time));
  expect(run(files).value.missing).toHaveLength(count);
});
