import { cpSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readTestData } from '../../script-tests/test-data.ts';
import { RecordingFiles } from '../../../../member/services/recordings/recording-files.ts';
import { savedForms } from '../../../../member/io/testing/saved-forms.ts';
import { runTestsIn, type FinishedTest } from './test-folder.ts';

const samples = join(import.meta.dirname, '../../../../resources/samples');
let folder = '';

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'script-tests-'));
  for (const name of ['cpu_high.tick', 'cpu_high.test.yml', 'web-03-runs-hot.lp'])
    cpSync(join(samples, name), join(folder, name));
});
afterEach(() => rmSync(folder, { recursive: true }));

async function run(at: string, skipped: string[] = []): Promise<FinishedTest[]> {
  const tests: FinishedTest[] = [];
  for await (const { name, result, warnings } of runTestsIn(at, (file) => skipped.push(file)))
    tests.push({ name, result, warnings });
  return tests;
}

function change(name: string, edit: (text: string) => string): void {
  writeFileSync(join(folder, name), edit(readFileSync(join(folder, name), 'utf8')));
}

const passed = (name: string, fired: number) => ({
  name,
  result: { ok: true, value: { fired, missing: [], unexpected: [] } },
  warnings: [],
});

test('all tests of the samples pass', async () => {
  expect(await run(samples)).toEqual([
    passed('cpu_high', 2),
    passed('cpu_inline', 2),
    passed('deadman/script', 2),
    passed('error-rate/script', 4),
    passed('relative-change/script', 2),
    passed('threshold/script', 3),
  ]);
});

test("a changed threshold shows in the test's result", async () => {
  change('cpu_high.tick', (text) => text.replace('crit = 10.0', 'crit = 1.0'));
  expect(await run(folder)).toMatchObject([
    { result: { value: { fired: 2, missing: [{ level: 'CRITICAL' }], unexpected: [{ level: 'WARNING' }] } } },
  ]);
});

test('takes a description of series as data, from a file or from the test itself', async () => {
  const series =
    'start 2026-03-02T10:00:00Z\nevery 1s\ncpu,cpu=cpu-total,host=web-03 usage_idle: 80 for 15s, 4 for 14s, 80 for 9s';
  writeFileSync(join(folder, 'hot.series'), series);
  const head = 'script: cpu_high.tick\ndbrps: [telegraf.autogen]\nalerts: []\n';
  writeFileSync(join(folder, 'cpu_high.test.yml'), `${head}data: hot.series`);
  writeFileSync(join(folder, 'inline.test.yml'), `${head}series: |\n${series.replace(/^/gm, '  ')}`);
  const unexpected = [
    { level: 'CRITICAL', time: '2026-03-02T10:00:17Z' },
    { level: 'OK', time: '2026-03-02T10:00:30Z' },
  ];
  expect(await run(folder)).toMatchObject([
    { result: { value: { unexpected } } },
    { result: { value: { unexpected } } },
  ]);
  for (const name of ['hot.series', 'inline.test.yml']) change(name, (text) => text.replace('14s', '14'));
  expect(await run(folder)).toMatchObject([
    { result: { error: expect.stringMatching(/^hot.series: line 3, column 61: expected a duration/) } },
    { result: { error: expect.stringMatching(/^line 7, column 63: expected a duration/) } },
  ]);
});

test("takes a member's recording as data", async () => {
  const points = readTestData(readFileSync(join(folder, 'web-03-runs-hot.lp'), 'utf8'))[0]?.lines ?? '';
  const records = points.replaceAll(/^(?=.)/gm, 'telegraf\nautogen\n');
  await new RecordingFiles(folder).writeStream('hot', [records]);
  change('cpu_high.test.yml', (text) => text.replace('web-03-runs-hot.lp', 'hot.srpl'));
  expect(await run(folder)).toEqual([passed('cpu_high', 2)]);
});

test('names a file that is missing', async () => {
  rmSync(join(folder, 'cpu_high.tick'));
  expect(await run(folder)).toMatchObject([
    { result: { ok: false, error: expect.stringMatching(/no such file.*cpu_high\.tick/) } },
  ]);
});

test('a test passes however its files were saved', async () => {
  const names = ['cpu_high.tick', 'cpu_high.test.yml', 'web-03-runs-hot.lp'];
  const forms = names.map((name) => savedForms(readFileSync(join(folder, name), 'utf8')));
  for (const index of savedForms('').keys()) {
    for (const [file, name] of names.entries()) writeFileSync(join(folder, name), forms[file]?.[index]?.[1] ?? '');
    expect(await run(folder)).toEqual([passed('cpu_high', 2)]);
  }
});

test('runs .test.yaml in any case, and mentions a name that was probably meant as a test', async () => {
  renameSync(join(folder, 'cpu_high.test.yml'), join(folder, 'cpu_high.TEST.yaml'));
  writeFileSync(join(folder, 'other.test.yml.txt'), '');
  const skipped: string[] = [];
  expect([await run(folder, skipped), skipped]).toEqual([[passed('cpu_high', 2)], ['other.test.yml.txt']]);
});

test('reads an export from InfluxDB, and warns about a misspelt key', async () => {
  change('web-03-runs-hot.lp', (text) => `# DDL\nCREATE DATABASE telegraf WITH NAME autogen\n# DML\n${text}`);
  change('cpu_high.test.yml', (text) => text.replace('message:', 'mesage:'));
  const warnings = ['cpu_high.test.yml: the key "mesage" is ignored: an alert has only time, level, id, message'];
  expect(await run(folder)).toEqual([{ ...passed('cpu_high', 2), warnings }]);
});

test.each([
  ['timestamp,value\n', /lp: the CSV has no column .{1,2}time.*as in time,cpu.usage_idle/],
  ['cpu v=1\n', /Is this line protocol/],
])('a long file that begins with %j gets one short message', async (first, message) => {
  change('web-03-runs-hot.lp', () => first + '2014-04-02 14:25:00,0.068\n'.repeat(4_000));
  const said = JSON.stringify(await run(folder));
  expect(said).toMatch(message);
  expect(said.length).toBeLessThan(1_000);
});

test.each([
  ['\ncpu\tv=1\t1\n', 'line 2: line protocol separates its parts with spaces, not tabs'],
  ['cpu v=1 1772445601\n', 'line 1: times must be in nanoseconds. If this one is in seconds, add 9 zeros'],
])('a failed test says what is wrong with data such as %j', async (data, warning) => {
  change('web-03-runs-hot.lp', () => data);
  expect((await run(folder))[0]?.warnings).toEqual([`web-03-runs-hot.lp: ${warning}`]);
});

test.each([
  ['time,cpu.v', '1', ['data centre']],
  ['time,cpu.mean_v,data centre', '1,a', ['v']],
  ['time,cpu.v,data centre', '1,a', []],
])('a failed test names what the script reads and the CSV "%s" lacks', async (header, values, names) => {
  change(
    'cpu_high.tick',
    () => `dbrp "d"."r"
    stream|from().where(lambda: "data centre" == 'a' AND hour("time") > 1)|window().period(1s)
    |eval(lambda: "v" * 2.0, lambda: "w").as('w', 'x')|alert().crit(lambda: "x" > 9)`,
  );
  change('cpu_high.test.yml', (text) => `${text}zone: UTC\n`);
  change('web-03-runs-hot.lp', () => `${header}\n1772445600,${values}\n`);
  expect((await run(folder))[0]?.warnings).toEqual(
    names.map((name) => expect.stringContaining(`the script reads "${name}", but the CSV has no such column`)),
  );
});
