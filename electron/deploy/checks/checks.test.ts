import { expect, test } from 'vitest';
import type { Definitions, TaskDefinition } from '../server/definitions.ts';
import { databaseChecks, loadChecks, nameChecks, placesReadBy, receivedPoints, scriptToCheck } from './checks.ts';

const task = (part: Partial<TaskDefinition> = {}): TaskDefinition => ({
  id: 'cpu',
  'template-id': '',
  type: 'stream',
  dbrps: [{ db: 'telegraf', rp: 'autogen' }],
  script: 'stream',
  status: 'enabled',
  vars: {},
  ...part,
});
const having = (...tasks: readonly TaskDefinition[]): Definitions => ({
  templates: [],
  tasks,
  handlers: [],
  unreadable: [],
});

test('a database is known if an enabled task reads it, or if its points arrive', () => {
  const resultOf = (cluster: Definitions, received: ReadonlySet<string> | null) =>
    databaseChecks({ wanted: task() }, placesReadBy([having(), cluster]), received).map(({ result }) => result);
  expect(resultOf(having(task({ id: 'other' })), null)).toEqual(['good']);
  expect(resultOf(having(), new Set(['telegraf.autogen']))).toEqual(['good']);
  expect(resultOf(having(task({ status: 'disabled' })), new Set(['telegraf.month']))).toEqual(['unknown']);
  expect(resultOf(having(), null)).toEqual(['unknown']);
});

test('a script is compiled without its secrets, because errors quote it', () => {
  const script = "stream\n    |alert()\n        .slack()\n        .token('xoxb-1'";
  const wanted = task({ script, 'template-id': 'limit', vars: { password: { type: 'string', value: 'hunter2' } } });
  const given = JSON.stringify(scriptToCheck({ kind: 'task', wanted }));
  expect(given).toContain('.slack()');
  expect(given).not.toMatch(/xoxb-1|hunter2/);
});

test('statistics list the databases and retention policies that received points, excluding replays', () => {
  const ingress = (master: string, database: string) => ({
    name: 'ingress',
    tags: { task_master: master, database, retention_policy: 'autogen', measurement: 'cpu' },
    values: { points_received: 7 },
  });
  const kapacitor = { a: ingress('main', 'telegraf'), b: ingress('replay', 'old'), c: { name: 'nodes', tags: {} } };
  expect(receivedPoints({ kapacitor })).toEqual(new Map([['telegraf.autogen', 7]]));
});

test.each([
  ['..', null, ['error']],
  ['.', null, ['error']],
  ['...', null, []],
  ['..', {}, []],
])('a task named %s that was %j gets %j', (id, had, results) => {
  expect(nameChecks({ kind: 'task', id, steps: [{ had }] }).map(({ result }) => result)).toEqual(results);
});

const fromFile = { kind: 'task', id: 'cpu', topic: null, edited: false };
const keepingEdits = { ...fromFile, 'keeps-edits': true };

test.for([
  ['keeps edits', [keepingEdits], /on k1, k2, so this change lasts only until its file changes\./],
  ['runs an earlier release', [fromFile], /on k2, so the next reload or restart undoes this change\./],
  ["doesn't say, like an original", null, /unknown whether .* on k2\. If it does, the next reload or restart can undo/],
])('the note about a [load] file, if one of two members %s', ([, second, text]) => {
  const change = { ...fromFile, steps: ['k1', 'k2'].map((member) => ({ member, had: task() })) };
  const loaded = new Map([
    ['k1', [keepingEdits]],
    ['k2', second],
  ]);

  expect(loadChecks(change, loaded)).toMatchObject([{ of: 'load', text: expect.stringMatching(text) }]);
});
