import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { isProjectPath } from '../../base/project-files.ts';
import { filesToLoad, isTestFile } from '../../tasks/load/loaded-file.ts';
import { junitReport } from '../script-tests/junit-report.ts';
import { hasPassed, runTestsIn } from '../script-tests/test-folder.ts';
import { checkFiles, filesBelow } from './check-files.ts';
import { readProject } from './read-project.ts';

const scratch = mkdtempSync(join(tmpdir(), 'project-'));
afterAll(() => rmSync(scratch, { recursive: true }));

function project(files) {
  const dir = mkdtempSync(join(scratch, 'p'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  }
  return dir;
}

const script = (limit) => `stream|from().measurement('m')|alert().id('x').crit(lambda: "v" > ${limit}).topic('t')`;
const test = (tested) =>
  `script: ${tested}\ndata: d.csv\nalerts:\n  - { time: 2026-03-02T10:00:00Z, level: CRITICAL, id: x }\n`;
const files = {
  'templates/limit.tick': `var limit float\n${script('limit')}`,
  'tasks/a.tick': script('1.0'),
  'tasks/b.yaml': 'template-id: limit\nvars: { limit: { type: float, value: 2.0 } }',
  'tasks/a.test.yml': test('a.tick'),
  'tasks/b.test.yml': test('b.yaml'),
  'tasks/d.csv': 'time,v\n2026-03-02T10:00:00Z,5',
};

async function testsIn(dir, current) {
  const tests = [];
  for await (const one of runTestsIn(dir, () => {}, current)) tests.push(one);
  return tests;
}

it('gives every file its own definition or error', () => {
  const dir = project({
    ...files,
    'a.tick': script('3.0'),
    'tasks/c.yaml': 'template-id: none',
    'tasks/e.tick': '\nstream|form()',
    'handlers/h.yaml': 'id: h',
    'README.md': '',
  });
  expect(Object.fromEntries(readProject(dir).map(({ path, kind, error }) => [path, error ?? kind]))).toEqual({
    'templates/limit.tick': 'template',
    'a.tick': 'task',
    'tasks/a.tick': 'a.tick already defines the task a',
    'tasks/b.yaml': 'task',
    'tasks/c.yaml': 'there is no templates/none.tick',
    'tasks/e.tick': 'line 2: stream has no property or node named form.',
    'handlers/h.yaml': 'a handler needs a topic, an id and a kind',
    'tasks/a.test.yml': 'test',
    'tasks/b.test.yml': 'test',
  });
});

it.skipIf(process.platform === 'win32')('ignores a link that leads out of the folder', () => {
  const dir = project({});
  symlinkSync(join(project(files), 'tasks/a.tick'), join(dir, 'a.tick'));
  expect(readProject(dir)).toEqual([]);
});

it('accepts only the paths of a project', () => {
  expect(
    ['../a.tick', '.git/hooks/a.tick', 'tasks/../a.tick', 'tasks/a.sh', 'package.json', 'C:a.tick'].filter(
      isProjectPath,
    ),
  ).toEqual([]);
});

it("checks a script with the project's handlers and the types in its tests", () => {
  const dir = project({
    'tasks/a.tick': script('1.0').replace('"v"', '"v" * 2.0'),
    'tasks/a.test.yml': 'script: a.tick\ndata: d.lp\nalerts: []',
    'tasks/d.lp': 'm v=1i 1\n',
    'handlers/h.yaml': 'topic: other\nid: h\nkind: log',
  });
  expect(checkFiles(filesBelow(dir), {}).flatMap(({ findings }) => findings.map(({ rule }) => rule))).toEqual([
    'mixed-types',
    'unhandled-topic',
  ]);
});

it('tests drafts and current tasks instead of the saved scripts', async () => {
  const dir = project(files);
  const passed = async (current) => (await testsIn(dir, current)).map(({ result }) => hasPassed(result));
  expect(await passed({})).toEqual([true, true]);
  expect(await passed({ drafts: { 'tasks/a.tick': script('9.0') } })).toEqual([false, true]);
  expect(await passed({ drafts: { 'tasks/b.yaml': files['tasks/b.yaml'].replace('2.0', '9.0') } })).toEqual([
    true,
    false,
  ]);
  expect(await passed({ tasks: { a: { script: script('9.0'), vars: {} } }, only: ['tasks/a.test.yml'] })).toEqual([
    false,
  ]);
});

it('writes failures as JUnit XML', async () => {
  const report = junitReport(
    await testsIn(project(files), { drafts: { 'tasks/a.tick': script('9.0') } }),
    () => 'a < b',
  );
  expect(report).toContain('<testsuites tests="2" failures="1" errors="0">');
  expect(report).toContain('<failure message="1 alerts missing, 0 not expected">a &#60; b</failure>');
});

it('lets [load] skip tests and their data, but not a task with the name of a test', () => {
  expect(filesToLoad('tasks', ['a.query1.json', 'a.lp', 'a.tick']).map(({ name }) => name)).toEqual(['a.tick']);
  expect([test('a.tick'), files['tasks/b.yaml']].map((text) => isTestFile('a.test.yml', text))).toEqual([true, false]);
});
