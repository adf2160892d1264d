import { expect, it } from 'vitest';
import { groupDefinitions, reviewText } from '../definition.ts';
import { findExtras } from './extras.ts';
import { projectChanges } from './project-changes.ts';

const task = (id, template = '') => ({ id, 'template-id': template, dbrps: [], script: '', vars: {} });
const template = (id) => ({ id, type: 'stream', script: '' });
const handler = (id) => ({ id, topic: 't', kind: 'post', match: '', options: { url: 'http://pager/s3cr3t' } });
const member = (name, list) => ({ name, api: { shown: `http://${name}:9092` }, before: groupDefinitions(list) });
const file = (path, isHandler, id) => ({ path, reason: '', defines: { isHandler, id } });

it('prunes only what fits a pattern, has no file, is not loaded and is not needed', () => {
  const tasks = ['my_kept', 'my_gone', 'my_off', 'my_loaded', 'my_local'].map((id) => task(id));
  const all = [template('my_used'), template('my_idle'), ...tasks, task('theirs', 'my_used'), handler('my_hook')];
  const extras = findExtras(
    [{ authored: task('my_kept') }, { authored: task('my_local'), members: ['a'] }],
    { prune: ['my_*'], ignored: [file('disabled/my_off.tick', false, 'my_off')] },
    [member('a', all), member('b', [task('my_local'), task('my_gone')])],
    [{ kind: 'task', id: 'my_loaded', topic: null }],
  );
  expect(extras.map(({ id, held, spared }) => [id, held.map((one) => one.member).join(' '), spared])).toEqual([
    ['my_used', 'a', 'the task theirs uses it'],
    ['my_idle', 'a', null],
    ['my_gone', 'a b', null],
    ['my_off', 'a', 'it has the file disabled/my_off.tick'],
    ['my_loaded', 'a', 'it comes from [load]'],
    ['theirs', 'a', 'no pattern under prune in kapacitor-lab.yaml fits it'],
    ['my_hook', 'a', null],
    ['my_local', 'b', 'its file names other members'],
  ]);
});

it("spares every handler while a handler's file can't be read", () => {
  const project = { prune: ['*'], ignored: [file('disabled/handlers/x.yaml', true, null)] };
  expect(findExtras([], project, [member('a', [task('a'), handler('h')])], []).map(({ spared }) => spared)).toEqual([
    null,
    'it may have the file disabled/handlers/x.yaml',
  ]);
});

it('shows no option of a handler that is deleted', () => {
  const [extra] = findExtras([], { prune: ['t/*'], ignored: [] }, [member('a', [handler('h')])], []);
  const [{ steps }] = projectChanges([], [member('a', [handler('h')])], { isVersion1: false, removals: [extra] });
  expect([extra.spared, reviewText(steps[0].had)]).toEqual([null, 'kind: post\n{\n  "url": "removed"\n}']);
});

it.each([
  [{ ignored: [{ path: 'team', defines: null, isUnread: true }] }, 'team was not read whole'],
  [{ ignored: [], findings: [{ path: 'a.yaml', isPartial: true }] }, 'a.yaml was not read whole'],
])('spares everything while a part of the project was not read', (project, reason) => {
  const extras = findExtras([], { prune: ['*'], ...project }, [member('a', [task('a'), handler('h')])], []);
  expect(extras.map(({ spared }) => spared)).toEqual([reason, reason]);
});
