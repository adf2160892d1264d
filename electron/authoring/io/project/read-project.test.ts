import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { isProjectPath } from '../../../../member/base/files/project-files.ts';
import { filesToLoad, isTestFile } from '../../../../member/tasks/load/loaded-file.ts';
import { junitReport } from '../script-tests/junit-report.ts';
import { hasPassed, runTestsIn } from '../script-tests/test-folder.ts';
import { checkFiles, filesBelow } from './check-files.ts';
import { projectFor } from './project-order.ts';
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
  expect(Object.fromEntries(readProject(dir).files.map(({ path, kind, error }) => [path, error ?? kind]))).toEqual({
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
  expect(readProject(dir)).toMatchObject({ files: [], ignored: [{ path: 'a.tick' }] });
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
    'handlers/h.yaml': 'topic: other\nid: h\nkind: slack',
  });
  expect(checkFiles(filesBelow(dir).found, {}).flatMap(({ findings }) => findings.map(({ rule }) => rule))).toEqual([
    'unfed-topic',
    'mixed-types',
    'unhandled-topic',
  ]);
});

it('warns of a group or a publish handler whose target has no handler', () => {
  const dir = project({
    'handlers/group.yaml': 'topic: hosts\nid: g\nkind: group\noptions: { by: [rack], topic: racks }\n',
    'handlers/publish.yaml': 'topic: hosts\nid: p\nkind: publish\noptions: { topics: [chat, nowhere] }\n',
    'handlers/chat.yaml': 'topic: chat\nid: c\nkind: log\noptions: { path: /a }\n',
  });
  expect(checkFiles(filesBelow(dir).found, {}).flatMap(({ findings }) => findings)).toMatchObject([
    { rule: 'unhandled-topic', message: expect.stringContaining('the topic racks has no handlers') },
    { rule: 'unhandled-topic', message: expect.stringContaining('the topic nowhere has no handlers') },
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

const outline = ({ files: read, ignored }) =>
  Object.fromEntries([
    ...read.map(({ path, kind, error }) => [path, error ?? kind]),
    ...ignored.map(({ path, reason }) => [path, `ignored: ${reason}`]),
  ]);
/** The tasks here share their alerts' ID, which `route-traps.test.ts` covers. */
const isAboutFile = ({ rule }) => rule !== 'same-id';

const found = (dir) =>
  checkFiles(filesBelow(dir).found, {}).flatMap(({ file, text, findings }) =>
    findings
      .filter(isAboutFile)
      .map(
        ({ from, severity, message }) =>
          `${basename(file)}:${text.slice(0, from).split('\n').length} ${severity} ${message}`,
      ),
  );

it('loads subfolders, and says why it leaves a file out', () => {
  const dir = project({
    'kapacitor-lab.yaml': "ignore: [archive/, '*.old.tick']",
    'payments/a.tick': script('1.0'),
    'payments/a.old.tick': script('1.0'),
    'payments/limit.tick': files['templates/limit.tick'],
    'payments/b.yaml': files['tasks/b.yaml'],
    'payments/slack.yaml': 'topic: t\nid: s\nkind: slack',
    'payments/templates/deep/c.tick': files['templates/limit.tick'],
    'payments/archive/a.tick': '',
    'payments/disabled/d.tick': '',
    'payments/a.tick~': '',
    'payments/.#a.tick': '',
    'payments/e.TICK': '',
    '.old/a.tick': '',
    '.github/workflows/ci.yml': '',
    'compose.yml': 'services: {}',
  });
  expect(outline(readProject(dir))).toEqual({
    'kapacitor-lab.yaml': 'settings',
    'payments/a.tick': 'task',
    'payments/b.yaml': 'task',
    'payments/limit.tick': 'template',
    'payments/templates/deep/c.tick': 'template',
    'payments/slack.yaml': 'handler',
    'payments/a.old.tick': 'ignored: kapacitor-lab.yaml ignores it',
    'payments/archive/a.tick': 'ignored: kapacitor-lab.yaml ignores it',
    'payments/disabled/d.tick': 'ignored: it is in disabled/',
    'payments/a.tick~': 'ignored: it is a hidden file or a backup',
    'payments/.#a.tick': 'ignored: it is a hidden file or a backup',
    'payments/e.TICK': 'ignored: its name must end in .tick, .yaml, .yml or .json, in lower case',
    '.old/a.tick': 'ignored: it is in .old/',
    'compose.yml': 'ignored: it is not a task, template or handler',
  });
  expect(found(dir)).toEqual([]);
});

it('refuses to load two files with one ID, but checks and tests both', async () => {
  const copies = Object.entries(files).map(([path, text]) => [
    `archive/${path}`,
    text.replace('limit)', 'limit + 0.0)'),
  ]);
  const dir = project({ ...files, ...Object.fromEntries(copies) });
  expect(outline(readProject(dir))).toMatchObject({
    'tasks/a.tick': 'task',
    'archive/tasks/a.tick': 'tasks/a.tick already defines the task a',
  });
  expect(found(dir)).toEqual([]);
  expect((await testsIn(dir)).map(({ result }) => hasPassed(result))).toEqual([true, true, true, true]);
});

const handler = (more) => `topic: t\nid: h\n${more}`;

it.each([
  ['handlers/h.yaml', handler('kind: slak'), /^h.yaml:3 error unsupported action kind "slak"/],
  ['handlers/h.yaml', handler('kind: slack\noptions:\n  chanel: x'), /^h.yaml:5 error options: invalid keys: chanel/],
  ['handlers/h.yaml', handler('kind: log\noptions:\n  pth: ${LOG}'), /^h.yaml:5 error .*pth/],
  ['handlers/h.yaml', handler('kind: slack\nmatch: level() >'), /^h.yaml:\d error/],
  ['handlers/h.yaml', handler('kind: slack\n options: 1'), /^h.yaml:3 error invalid YAML/],
  ['handlers/h.yaml', handler('<<<<<<< HEAD\nkind: slack\n=======\n>>>>>>> main'), /^h.yaml:3 error .*conflict marker/],
  ['handlers/h.json', '{\n"id": "h",\n}', /^h.json:2 error not valid JSON/],
  ['tasks/my rule.tick', script('1.0'), /error task ID must contain only/],
  ['templates/my rule.tick', script('1.0'), /error template ID must contain only/],
  ['tasks/c.tick', `${script('1.0')}.log('here')`, /error log path must be absolute/],
  ['c.tick', files['templates/limit.tick'], /^c.tick:1 error missing value .* move it to templates\//],
  ['tasks/c.tick', `var limit = 1.0\n${script('limit')}`, null],
  ['handlers/h.yaml', handler('kind: log\noptions:\n  path: ${LOG}'), null],
  ['handlers/h.yaml', handler('kind: kafka\noptions: { cluster: theirs }'), null],
  [
    'tasks/c.yaml',
    'template-id: limit\nvars:\n  limit: { type: float, value: 1 }\n  limits: { type: float, value: 2 }',
    /^c.yaml:4 warning The var "limits" has no effect.* Did you mean limit\?/,
  ],
  ['tasks/d.csv', 'time,w\n1,5', /note The test data has no "v"/],
  ['environments/prod.yaml', 'tasks:\n  c:\n    vars: {}', /^prod.yaml:2 error the project has no task "c"/],
  [
    'environments/prod.yaml',
    'tasks:\n  b:\n    vars: { limit: high }',
    /^prod.yaml:3 error the task b: .*expected float/,
  ],
  ['environments/prod.yaml', 'vars: { limt: 1 }', /error no task has a var "limt"/],
  ['kapacitor-lab.yaml', 'version: "1"', /^kapacitor-lab.yaml:1 error version: must be the number 1/],
  ['environments/a.yaml', 'vars:\n  limit:\u00a01', /line 2: there is .*U\+00A0/],
  ['kapacitor-lab.yaml', '\nprun: []', /^kapacitor-lab.yaml:2 error there is no setting "prun"/],
])('checks %s with %j', (path, text, finding) => {
  const all = found(project({ ...files, [path]: text }));
  expect(all[0] ?? 'nothing').toMatch(finding ?? /^nothing$/);
});

it('lays an environment over the vars and options, and fills in variables only if it gets them', () => {
  const dir = project({
    ...files,
    'handlers/h.yaml': handler('kind: slack\noptions: { channel: "#a", username: "$${me}" }'),
    'environments/prod.yaml': 'vars: { limit: 7 }\nhandlers:\n  t/h:\n    options: { channel: "#${TEAM}" }',
  });
  const read = (options, path) =>
    readProject(dir, { environment: 'prod', ...options }).files.find((one) => one.path === path);
  expect(read({}, 'tasks/b.yaml').definition.body.vars).toEqual({
    limit: { type: 'float', value: 7, description: '' },
  });
  expect(read({}, 'handlers/h.yaml').definition.body.options).toEqual({ channel: '#${TEAM}', username: '$${me}' });
  expect(read({ variables: { TEAM: 'ops' } }, 'handlers/h.yaml')).toMatchObject({
    definition: { body: { options: { channel: '#ops', username: '${me}' } } },
    variableOptions: ['channel'],
  });
  expect(read({ variables: { TEAM: '' } }, 'handlers/h.yaml').error).toContain('"TEAM" is not set, or is empty');
  expect(() => readProject(dir, { environment: 'prd' })).toThrow('the project has prod.yaml');
});

const silent = 'script: a.tick\ndata: d.lp\nalerts: []';
const points = (line) => `${line} 1772445600000000000\n`;

it.each([
  [script('1.0'), points('m w=5'), /^alert2 failed for every point: .*"v"/],
  [script('1.0'), points('other v=5'), /lacks its measurement/],
  ["batch|query('SELECT v FROM d.r.m').period(1m).every(1m)", points('m v=5'), /the data ends before the first query/],
  [`${script('9.0')}.warn(lambda: "v" > 8.0)`, points('m v=5') + points('m,other=a w=5'), null],
  ["stream|from().measurement('m')|deadman(0.0, 1m)", points('other v=5'), null],
])('a test that expects silence from %s on %j proves it', async (text, data, error) => {
  const [{ result }] = await testsIn(project({ 'a.tick': text, 'a.test.yml': silent, 'd.lp': data }));
  expect(result.error ?? 'no error').toMatch(error ?? /^no error$/);
});

it("tests with the project's sideload files, or says that it has none", async () => {
  const sideload = "|sideload().source('file:///etc/kapacitor/hosts').order('all.yml').field('limit', 9.0)|alert";
  const own = {
    'a.tick': script('"limit"').replace('|alert', sideload),
    'a.test.yml': silent,
    'd.lp': points('m v=5'),
  };
  expect(await testsIn(project(own))).toMatchObject([
    { result: { value: { fired: 0 } }, warnings: [expect.stringContaining('sideload/hosts')] },
  ]);
  expect(await testsIn(project({ ...own, 'sideload/hosts/all.yml': 'limit: 1.0' }))).toMatchObject([
    { result: { value: { fired: 1 } }, warnings: [] },
  ]);
});

it('takes a project without a version for version 1, and refuses a newer one', () => {
  const read = (text) => readProject(project({ 'kapacitor-lab.yaml': text }));
  expect(['', 'version: 1', 'version: 2'].map((text) => read(text).isVersion1)).toEqual([true, true, false]);
  expect(read('version: 8').files[0].error).toContain('written by a newer version');
});

const overlaid = (version, headers) =>
  project({
    'kapacitor-lab.yaml': `version: ${version}`,
    'handlers/h.yaml': handler('kind: post\noptions: { url: "http://p", timeout: 5s, headers: { A: a, B: b } }'),
    'environments/prod.yaml': `handlers:\n  t/h:\n    options: ${headers}`,
  });
const optionsIn = (dir) => readProject(dir, { environment: 'prod' }).files[0].definition.body.options;

it.each([1, 7])("merges an environment's maps in version %i, where null removes a key", (version) => {
  const dir = overlaid(version, '{ timeout: null, headers: { B: null, C: c } }');
  expect([optionsIn(dir), found(dir)]).toEqual([{ url: 'http://p', headers: { A: 'a', C: 'c' } }, []]);
});

it.each([
  ['{ headers: { B: x, C: c } }', ['headers']],
  ['{ headers: { A: x, B: null }, timeout: 1s }', []],
])('knows in which options %s keeps keys of the handler', (options, names) => {
  expect(readProject(overlaid(1, options), { environment: 'prod' }).files[0].mergedOptions).toEqual(names);
});

it.each([
  ['status: disabled', 'disabled'],
  ['Status: enabled', 'enabled'],
  ['status: off', 'a.yaml: status must be enabled or disabled'],
])("takes a task's status from its file: %s", (text, status) => {
  const [{ definition, error }] = readProject(project({ 'a.tick': script('1.0'), 'a.yaml': text })).files;
  expect(error ?? definition.body.status).toBe(status);
});

const typed = `var limit = 1.0\nvar serial = 1\nvar period = 1m\nvar groups = ['host']\nvar text = ''\n${script('limit')}`;
const options = (text) => ['handlers/h.yaml', handler(`kind: post\noptions:\n  ${text}`)];

it.each([
  ['environments/a.yaml', 'vars:\n  period: 300', /^a.yaml:2 warning The var "period" is 300 nanoseconds/],
  ['environments/a.yaml', 'vars:\n  period: 300s', null],
  ['environments/a.yaml', 'vars:\n  groups: ["*"]', /^a.yaml:2 warning .*the name of one tag/],
  ['environments/a.yaml', 'vars:\n  groups: [{ type: star, value: "*" }]', null],
  ['environments/a.yaml', 'vars:\n  limit: 070', /^a.yaml:2 warning YAML reads 070 as 56/],
  ['environments/a.yaml', 'vars:\n  serial: 9007199254740993', /^a.yaml:2 warning .* as 9007199254740992/],
  ['environments/a.yaml', 'vars:\n  text: ${TEAM}', /^a.yaml:2 warning In "text", \$\{TEAM\} stays text/],
  ['tasks/c.yaml', 'vars:\n  period: { type: duration, value: 300 }', /^c.yaml:2 warning .*300 nanoseconds/],
  ['tasks/c.yaml', 'vars:\n  period: { type: duration, value: 31536000000000000 }', null],
  ['tasks/c.json', '{"vars": {"serial": {"type": "int", "value": 9007199254740993}}}', /too many digits/],
  ['tasks/d.tick', `\n${script('1.0')}.post('\${URL}')`, /^d.tick:2 warning \$\{URL\} stays text/],
  ['tasks/d.tick', `// $URL\n${script('1.0')}.message('{{ range $KEY := .Tags }}{{ end }} costs $5')`, null],
  ['handlers/h.yaml', 'topic: t\nid: no\nkind: slack', /^h.yaml:2 warning YAML reads no as false/],
  [...options('url: $HOOK_URL'), /^h.yaml:5 warning In "url", \$HOOK_URL stays text/],
  [...options('url: $HOOK_URL # check-ignore: unfilled-variable'), null],
  [...options('url: ${HOOK:-http://a}'), /stays text/],
  [...options('url: http://a\n  headers:\n    X-Key: ${{ secrets.HOOK }}'), /stays text/],
  [...options('url: http://a/%C3%A4/$${a}/${HOOK}'), null],
  [...options('url: http://a\n  timeout: 5'), /^h.yaml:6 warning "timeout" is 5 nanoseconds/],
  [...options('url: http://a\n  headers:\n    X-Key: |\n      abc\n'), /warning "X-Key" ends in a line break/],
])('says what a value in %s means: %j', (path, text, finding) => {
  const all = found(project({ 'tasks/c.tick': typed, [path]: text }));
  expect(all).toHaveLength(finding === null ? 0 : 1);
  expect(all.join()).toMatch(finding ?? /^$/);
});

it('takes the line break off the end of a secret', () => {
  const dir = project(Object.fromEntries([options('url: ${HOOK}')]));
  const read = (HOOK) => readProject(dir, { variables: { HOOK } }).files[0];
  expect(read('http://a/key\r\n').definition.body.options).toEqual({ url: 'http://a/key' });
  expect(read('\n').error).toContain('is not set, or is empty');
});

it.each([
  ['handlers/h.yaml', handler('kind: slack\n---\nid: i'), /^h.yaml:4 note everything after/],
  ['handlers/h.yaml', handler('kind: slack\n--- { id: i }'), /^h.yaml:4 note everything from/],
  [
    'handlers/h.json',
    '{"topic": "t", "id": "h", "kind": "slack"}\n{"id": "i"}',
    /note everything after the first JSON/,
  ],
  ['handlers/h.json', '{"topic": "t", "id": "h",\n"kind": "slack", "id": "i"}', /^h.json:2 note this key replaces/],
  ['environments/a.yaml', 'vars: {}\n---\nvars: { limit: 1 }', /^a.yaml:2 note everything after/],
  ['kapacitor-lab.yaml', 'version: 2\n---\nignore: [a]', /^kapacitor-lab.yaml:2 note everything after/],
  ['tasks/b.tick', script('1.0'), /^b.tick:1 note This script is not used/],
])('names the part of %s that it skips: %j', (path, text, finding) => {
  expect(found(project({ ...files, [path]: text }))).toEqual([expect.stringMatching(finding)]);
});

it.skipIf(process.platform === 'win32')('names a linked folder, unless it is on the ignore list', () => {
  const dir = project({ 'kapacitor-lab.yaml': 'ignore: [docs]' });
  for (const name of ['handlers', 'docs']) symlinkSync(project(files), join(dir, name));
  symlinkSync(join(scratch, 'nowhere'), join(dir, 'team'));
  expect(readProject(dir).ignored).toMatchObject([
    { path: 'handlers', isUnread: true },
    { path: 'team', isUnread: true },
  ]);
});

it("reads a subfolder with the project's ignore list, environments and templates", () => {
  const top = project({
    ...files,
    'kapacitor-lab.yaml': 'version: 2\nignore: [archive/]',
    'environments/prod.yaml': 'vars: { limit: 7 }',
    'tasks/archive/old.tick': script('1.0'),
    'handlers/broken.yaml': 'id: h',
  });
  const { value } = projectFor({ dir: join(top, 'tasks'), environment: 'prod' });
  expect(outline(value)).toEqual({
    'a.tick': 'task',
    'b.yaml': 'task',
    'a.test.yml': 'test',
    'b.test.yml': 'test',
    'archive/old.tick': 'ignored: kapacitor-lab.yaml ignores it',
  });
  expect(value).toMatchObject({ top, isVersion1: false, environments: ['prod'] });
  expect(value.files[1].definition.body.vars.limit.value).toBe(7);
  expect(value.files[2].uses).toEqual(['a.tick', 'd.csv']);
  expect(projectFor({ dir: join(top, 'tsaks') }).ok).toBe(false);
});

it('gives a plan every finding of check', () => {
  const dir = project({
    ...files,
    'tasks/d.csv': 'time,w\n1,5',
    'disabled/x.tick': 'stream|form()',
    'tasks/a.yaml': 'x: 1',
  });
  const all = projectFor({ dir, check: { isCluster: false } }).value.findings;
  const findings = all.filter(({ text }) => !text.includes('can have the same ID'));
  expect(all).toHaveLength(findings.length + 2);
  expect(findings).toHaveLength(found(dir).length);
  expect(findings.map(({ path, isWarning, isPartial }) => [path, isWarning, isPartial])).toEqual([
    ['tasks/a.yaml', true, true],
    ['disabled/x.tick', true, false],
    ['tasks/a.tick', false, false],
    ['tasks/b.yaml', false, false],
  ]);
});
