import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { projectFor } from '../../authoring/io/project/project-order.ts';
import { groupDefinitions } from '../definition.ts';
import { projectEntries } from './project-changes.ts';
import { projectPlan } from './project-plan.ts';

const script = `dbrp "d"."r"\nvar wait = 1m\nstream|from()|alert().crit(lambda: TRUE).stateChangesOnly(wait).topic('t')\n`;
const task = (id, status = 'enabled') => ({
  id,
  'template-id': '',
  type: 'stream',
  dbrps: [{ db: 'd', rp: 'r' }],
  script,
  status,
  vars: {},
});
const handler = (id, url = 'http://pager', topic = 't') => ({ id, topic, kind: 'post', match: '', options: { url } });
const handlerFile = (id) => `topic: t\nid: ${id}\nkind: post\noptions: { url: "http://pager" }\n`;

function plan(version, files, deployed, order = {}) {
  const dir = mkdtempSync(join(tmpdir(), 'project-plan-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  for (const [path, text] of Object.entries({ 'kapacitor-lab.yaml': `version: ${version}\nprune: ["*"]`, ...files })) {
    mkdirSync(dirname(join(dir, path)), { recursive: true });
    writeFileSync(join(dir, path), text);
  }
  const project = projectFor({ dir, check: { isCluster: false }, ...order }).value;
  const source = { project, entries: projectEntries(project.files).value, environment: null, prunes: false, ...order };
  return projectPlan(source, [{ name: 'm', api: { shown: 'http://m' }, before: groupDefinitions(deployed) }], []);
}
const wanted = ({ changes }) => changes.flatMap(({ steps }) => steps.map((step) => step.wanted));

it('switches off a task whose only file is in disabled/, and creates none from there', () => {
  const files = {
    'disabled/a.tick': 'a draft',
    'disabled/b.tick': script,
    'tasks/b.tick': script,
    'disabled/c.tick': script,
  };
  const planned = plan(2, files, [task('a'), task('b')], { prunes: true });
  expect([wanted(planned), planned.extras, planned.left]).toEqual([[task('a', 'disabled')], [], []]);
  expect(wanted(plan(2, files, [task('a', 'disabled'), task('b')]))).toEqual([]);
});

const errors = ({ changes }) =>
  changes.flatMap(({ id, checks }) =>
    checks.filter(({ result }) => result === 'error').map(({ text }) => `${id}: ${text}`),
  );

it('blocks that in version 1, unless the task is off already', () => {
  const files = { 'disabled/a.tick': script, 'disabled/b.tick': script };
  expect(errors(plan(1, files, [task('a'), task('b', 'disabled')]))).toEqual([
    'a: It would be switched off, because its only file is in disabled/. Check this, then set version: 7 in kapacitor-lab.yaml.',
  ]);
  expect(errors(plan(1, {}, [task('a')], { prunes: true }))).toEqual([]);
});

it.each([
  [1, { Stage: 'yes' }, [expect.stringMatching(/^p: Its option headers would get keys .* set version: 7/)]],
  [1, { Team: 'db', Stage: 'yes' }, []],
  [2, { Stage: 'yes' }, []],
])('in version %i, merging the headers into %j is blocked with %j', (version, headers, expected) => {
  const files = {
    'handlers/p.yaml': 'topic: t\nid: p\nkind: post\noptions: { url: "http://new", headers: { Team: db } }',
    'environments/staging.yaml': 'handlers: { t/p: { options: { headers: { Stage: "yes" } } } }',
  };
  const deployed = { ...handler('p'), options: { url: 'http://old', headers } };
  const planned = plan(version, files, [deployed], { environment: 'staging' });

  expect(wanted(planned)[0].options.headers).toEqual({ Team: 'db', Stage: 'yes' });
  expect(errors(planned)).toEqual(expected);
});

it.each([1, 2])('follows status: disabled in version %i', (version) => {
  const planned = plan(version, { 'tasks/a.tick': script, 'tasks/a.yaml': 'status: disabled' }, [task('a')]);
  expect(wanted(planned)).toEqual([task('a', 'disabled')]);
});

it('names a second document, although its file has no change, and prunes nothing', () => {
  const files = { 'handlers/chat.yaml': `${handlerFile('chat')}---\n${handlerFile('pager')}` };
  expect(plan(2, files, [handler('chat'), handler('pager')], { prunes: true })).toMatchObject({
    changes: [],
    remarks: [expect.stringMatching(/^Warning: handlers\/chat.yaml: line 5: everything after/)],
    doubts: [expect.stringContaining('everything after')],
    left: ['--prune does not delete handler t/pager, because handlers/chat.yaml was not read whole.'],
  });
});

it('doubts the changes only if the environment that they use has a warning', () => {
  const files = {
    'tasks/a.tick': script,
    'environments/prod.yaml': 'vars: { wait: 300 }',
    'environments/test.yaml': '',
  };
  expect(plan(2, files, [], { environment: 'prod' }).doubts).toEqual([expect.stringContaining('300 nanoseconds')]);
  expect(plan(2, files, [], { environment: 'test' })).toMatchObject({
    doubts: [],
    remarks: [expect.stringContaining('300 nano')],
  });
});

it.each([
  [
    { 'handlers/p.yaml': handlerFile('p').replace('pager', 'pager?key=removed') },
    handler('p', 'http://joe:pw@pager?key=k'),
    'keeps a login for pager',
  ],
  [{ 'disabled/p.yaml': handlerFile('p') }, handler('p'), 'the handler t/p goes on sending'],
])('warns of what an empty plan leaves in the cluster', (files, deployed, text) => {
  const { changes, remarks } = plan(1, files, [deployed]);
  expect([changes, remarks.at(-1)]).toEqual([[], expect.stringContaining(text)]);
});

it('warns that a handler with a new topic leaves the old one behind', () => {
  const { changes } = plan(2, { 'handlers/p.yaml': handlerFile('p') }, [
    handler('p', 'http://a', 'hosts'),
    handler('chat', 'http://a', 'hosts'),
  ]);
  expect(changes[0].checks).toMatchObject([
    { isWarning: true, text: expect.stringContaining('handler hosts/p stays') },
  ]);
});

it('warns in version 2 only of a login that stays with the mark of an older export', () => {
  const remarksFor = (url) =>
    plan(2, { 'handlers/p.yaml': handlerFile('p').replace('http://pager', url) }, [
      handler('p', 'http://joe:pw@pager?token=a'),
    ]).remarks;
  expect(remarksFor('http://pager?token=removed')).toEqual([expect.stringContaining('keeps a login for pager')]);
  expect(remarksFor('http://pager?token=a')).toEqual([]);
});

it.each([
  ['topic', handler('pager', 'http://pager', 'old'), 1],
  ['ID', handler('old'), 1],
  ['ID and URL', handler('old', 'http://chat'), 0],
])('warns that a handler stays if only its name has changed: another %s', (_, deployed, count) => {
  const [change] = plan(2, { 'handlers/pager.yaml': handlerFile('pager') }, [deployed]).changes;
  expect(change.checks.filter(({ text }) => text.includes('stays, and goes on sending'))).toHaveLength(count);
});

it.each([1, 7])('in version %i, a template that loses its groupBy has a warning of its own', (version) => {
  const ungrouped = `dbrp "d"."r"\nvar crit float\nstream|from()|alert().id('{{ index .Tags "host" }}').crit(lambda: "v" > crit).stateChangesOnly().topic('t')\n`;
  const files = {
    'templates/high.tick': ungrouped,
    'tasks/a.yaml': 'template-id: high\nvars: { crit: { type: float, value: 90 } }',
    'handlers/pager.yaml': handlerFile('pager'),
  };
  const { checks = [] } = plan(version, files, []).changes.find(({ kind }) => kind === 'template');

  expect(checks.filter(({ isWarning }) => isWarning)).toHaveLength(1);
});
