import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { pathsBelow } from '../../../member/base/files/project-files.ts';
import { runProjectTest } from '../../authoring/io/project-run/run-project-test.ts';
import { checkFiles, filesBelow } from '../../authoring/io/project/check-files.ts';
import { hasPassed, runTestsIn } from '../../authoring/io/script-tests/test-folder.ts';
import { ruleId, ruleVersion } from '../../contract/shipped-rules.ts';
import { shippedScript } from '../../lab/data/rule-files.ts';
import { parseCommand } from '../../testing/parse-command.ts';
import { runInit } from './init-command.ts';
import { scriptFingerprint, varsOf } from './rule-fingerprints.ts';
import released from './released-rules.json' with { type: 'json' };
import { runRules } from './rules-command.ts';
import { readProject } from '../../authoring/io/project/read-project.ts';

const resources = join(import.meta.dirname, '../../../resources');
let dir = '';
let printed: string[] = [];
const output = {
  event: () => undefined,
  text: (text: string) => printed.push(text),
  block: (text: string) => printed.push(text),
  trouble: (text: string) => printed.push(text),
};

beforeEach(() => void ([dir, printed] = [fs.mkdtempSync(join(tmpdir(), 'rules-')), []]));
afterEach(() => fs.rmSync(dir, { recursive: true }));

async function rules(...words: readonly string[]): Promise<number | string> {
  const command = parseCommand(['rules', ...words]);
  return command.ok ? runRules(command.value, { resources }, output) : command.error;
}

test('lists each rule with its measurement', async () => {
  expect(await rules()).toBe(0);
  expect(printed[0]).toMatch(/^disk_full +disk +A disk is almost full\.$/m);
});

test('a new project with added rules has no findings, and passes its tests in both environments', async () => {
  expect(runInit(dir, resources, output)).toBe(0);
  expect(await rules('add', 'cpu_busy', 'http_failing', '--project', dir)).toBe(0);
  const findings = checkFiles(filesBelow(dir).found, { isCluster: true }).flatMap((file) => file.findings);
  expect(findings.filter(({ severity }) => severity !== 'note')).toEqual([]);
  for (const environment of ['staging', 'prod']) {
    const results = [];
    for await (const { name, result } of runTestsIn(dir, expect.unreachable, { environment, runProjectTest }))
      results.push(hasPassed(result) || { name, result });
    expect(results).toEqual(Array.from({ length: 12 }, () => true));
  }
});

test.each([
  'tasks/hosts/disk_full.tick',
  'disk_full.tick',
  'disabled/tasks/disk_full.yaml',
  'tests/disk_full.test.yml',
])('adds nothing if the project has %s', async (path) => {
  fs.mkdirSync(dirname(join(dir, path)), { recursive: true });
  fs.writeFileSync(join(dir, path), 'mine');
  expect(await rules('add', 'cpu_busy', 'disk_full', '--project', dir)).toBe(1);
  expect(printed).toEqual([`${dir} already has ${path}, so nothing was written`]);
  expect(pathsBelow(fs, dir)).toEqual([path]);
});

test('names the mistake in a command line', async () => {
  expect(await rules('add', 'disk_ful')).toBe('there is no rule "disk_ful"; did you mean disk_full?');
  expect(await rules('add')).toContain('kapacitor-lab rules add disk_full');
  expect(await rules('add', 'disk_full', '--project', join(dir, 'none'))).toBe(1);
});

const scriptOf = (rule: string): string => fs.readFileSync(join(dir, `tasks/${rule}.tick`), 'utf8');

test('the database is chosen once, and host_silent suggests data_silent', async () => {
  await rules('add', 'disk_full', '--dbrp', '"my.db".week', '--project', dir);
  await rules('add', 'host_silent', '--project', dir);
  for (const rule of ['disk_full', 'host_silent']) expect(scriptOf(rule)).toContain('\ndbrp "my.db"."week"\n');
  expect(printed.join()).toContain('Add data_silent too');
});

test("an environment chooses the rules' database, and their tests still pass", async () => {
  runInit(dir, resources, output);
  fs.appendFileSync(join(dir, 'environments/staging.yaml'), 'dbrp: metrics.week\n');
  const { files } = readProject(dir, { environment: 'staging' });
  expect(files.find(({ path }) => path === 'tasks/disk_full.tick').definition.body).toMatchObject({
    dbrps: [{ db: 'metrics', rp: 'week' }],
    script: expect.stringContaining('\ndbrp "metrics"."week"\n'),
  });
  for await (const { name, result } of runTestsIn(dir, expect.unreachable, { environment: 'staging', runProjectTest }))
    expect(hasPassed(result) || name).toBe(true);
});

test('names the copies that have a newer version, and shows a difference that keeps their vars', async () => {
  await rules('add', 'disk_full', 'cpu_busy', '--dbrp', 'metrics.week', '--project', dir);
  const old = scriptOf('disk_full')
    .replace(/\/\/ Ready-made.*\n/, '')
    .replace('hold = 5m', 'hold = 1m');
  fs.writeFileSync(join(dir, 'tasks/disks.tick'), old);
  fs.writeFileSync(join(dir, 'tasks/cpu_busy.tick'), scriptOf('cpu_busy').replace('90.0', '80.0'));
  await rules('--project', dir);
  expect(printed.at(-2)).toBe('\nThese rules of yours have a newer version:\n  tasks/disks.tick');
  printed = [];
  await rules('diff', '--project', dir);
  expect(printed.join().match(/^[-+].*/gm)).toEqual([
    '--- a/tasks/disks.tick',
    '+++ b/tasks/disks.tick',
    expect.stringContaining('+// Ready-made rule, version '),
  ]);
  expect([scriptOf('disks'), await rules('diff', 'ping_lost', '--project', dir)]).toEqual([old, 1]);
});

test.for(ruleId.options)('each earlier version of %s is recorded, and its vars still exist', (id) => {
  const script = shippedScript(resources, id);
  const known = released.filter(({ rule }) => rule === id);
  // A changed script needs the next version, and an unchanged one keeps its own.
  expect(ruleVersion(script)).toBe(known.length + (known.at(-1)?.script === scriptFingerprint(script) ? 0 : 1));
  expect(known.flatMap(({ defaults }) => Object.keys(defaults)).filter((name) => !(name in varsOf(script)))).toEqual(
    [],
  );
});
