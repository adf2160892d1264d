import { expect, it } from 'vitest';
import { outlineOfTask } from '../../member/tasks/outline-task.ts';
import { strandedBy } from './stranded.ts';

const byHost = `.id('cpu:{{ index .Tags "host" }}')`;
const task = (id, alert = `${byHost}.topic('t')`, from = ".measurement('cpu').groupBy('host')") => ({
  id,
  outline: outlineOfTask({ id, script: `stream|from()${from}|alert().crit(lambda: TRUE)${alert}`, vars: {} }),
});
const open = (id, topic = 't') => ({ topic, id, task: 'a', tags: { host: 'web', rack: 'r1' } });
const named = `.id('{{ .TaskName }}').topic('t')`;

it.each([
  ['is deleted', open('cpu:web'), task('a'), [], 'a'],
  ['gets another ID', open('cpu:web'), task('a'), [task('a', `.id('{{ index .Tags "host" }}').topic('t')`)], 'a'],
  ['gets another topic', open('cpu:web'), task('a'), [task('a', `${byHost}.topic('u')`)], 'a'],
  [
    'writes the same ID in another way',
    open('cpu:web'),
    task('a'),
    [task('a', `.id('{{.Name}}:{{.Tags.host}}').topic('t')`)],
    undefined,
  ],
  [
    'has only global handlers, and is edited',
    open('cpu:web', 'main:a:alert2'),
    task('a', byHost),
    [task('a', `${byHost}.all()`)],
    undefined,
  ],
  ['is renamed', open('cpu:web'), task('a'), [task('b')], undefined],
  ['is renamed, and has its name in the ID', open('a'), task('a', named), [task('b', named)], 'a'],
  [
    'groups by more, with the default ID',
    open('cpu:host=web'),
    task('a', ".topic('t')"),
    [task('a', ".topic('t')", ".measurement('cpu').groupBy('host', 'rack')")],
    'a',
  ],
  [
    'groups by more, with its own ID',
    open('cpu:web'),
    task('a'),
    [task('a', undefined, ".measurement('cpu').groupBy('host', 'rack')")],
    undefined,
  ],
  [
    'keeps its own handler',
    open('cpu:web', 'main:a:alert2'),
    task('a', `${byHost}.log('/a')`),
    [task('a', `${byHost}.log('/b')`, '|log()')],
    undefined,
  ],
  ["can't be compiled here", open('cpu:web'), task('a'), [task('a', '|laterNode()')], undefined],
  ['gets a UDF, and another topic', open('cpu:web'), task('a'), [task('a', `${byHost}.topic('u')`, '@udf()')], 'a'],
  ['had taken it over from another one', open('cpu:web'), task('b'), [], 'b'],
  ['is edited, and a handler has forwarded the alert', open('cpu:web', 'u'), task('a'), [task('a')], undefined],
  ['is deleted, and a handler has forwarded the alert', open('cpu:web', 'u'), task('a'), [], 'a'],
  ['returns to its topic', open('cpu:web'), task('a', `${byHost}.topic('u')`), [task('a')], undefined],
  ['makes other IDs', open('mem:web'), task('b'), [], undefined],
  ['is deleted from an original', { topic: 't', id: 'cpu:web' }, task('a'), [], 'a'],
  ['is deleted from an original, and makes other IDs', { topic: 't', id: 'mem:web' }, task('a'), [], undefined],
])('knows whether an alert is left behind if its task %s', (_, alert, before, running, expected) => {
  expect(strandedBy(alert, [before], running)).toBe(expected);
});

it("leaves a forwarded alert alone if the rule's new topic feeds its topic too", () => {
  const [gone, moved] = [[task('a')], [task('a', `${byHost}.topic('u')`)]];
  const withOtherId = [task('a', `.id('x:{{ index .Tags "host" }}').topic('u')`)];
  const feeds = (from, to) => from === 'u' && to === 'all';

  expect(strandedBy(open('cpu:web', 'all'), gone, moved, feeds)).toBeUndefined();
  expect(strandedBy(open('cpu:web', 'all'), gone, withOtherId, feeds)).toBe('a');
  expect(strandedBy(open('cpu:web', 'other'), gone, moved, feeds)).toBe('a');
  expect(strandedBy(open('cpu:web'), gone, moved, feeds)).toBe('a');
});
