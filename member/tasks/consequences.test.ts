import { expect, it } from 'vitest';
import { outlinedTask } from './outline-task.ts';
import { consequenceFinder, mayHaveConsequences, mayRaiseElsewhere } from '../health/routes/consequences.ts';

const byHost = `.id('cpu:{{ index .Tags "host" }}')`;
const task = (id, alert = `${byHost}.topic('t')`, from = ".measurement('cpu').groupBy('host')") =>
  outlinedTask({ id, script: `stream|from()${from}|alert().crit(lambda: TRUE)${alert}`, vars: {}, dbrps: [] });
function strandedBy(alert, gone, running, feeds) {
  const found = consequenceFinder({ gone, running, feeds })(alert);
  return found?.kind === 'left' ? found.by : undefined;
}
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

const script = `stream|from().measurement('calls').groupBy('path')|alert().id('slow:{{ index .Tags "path" }}').crit(lambda: "ms" > 500).topic('web')`;
const before = { id: 'slow', script, vars: {}, dbrps: [{ db: 'app', rp: 'autogen' }] };
const alert = { topic: 'web', id: 'slow:/export', task: 'slow', tags: { path: '/export', host: 'h1' } };
const where = (condition) => ['|alert', `.where(lambda: ${condition})|alert`];

/** Null if the edit is harmless. */
function judgeEdit(old, next) {
  const [gone, running] = [outlinedTask(old), outlinedTask(next)];
  return mayHaveConsequences(gone, running) ? consequenceFinder({ gone: [gone], running: [running] }) : null;
}

it.for([
  ['another threshold', ['500', '600'], undefined],
  ['a half-typed script', ['|alert', '|ale'], undefined],
  ['a filter that it passes', where(`"path" =~ /^.exp/`), undefined],
  ['a filter that it fails', where(`"path" != '/export'`), 'left'],
  ['a failed filter beside a field', where(`"ms" > 1 AND "path" == '/pay'`), 'left'],
  ['a where node', ['|alert', `|where(lambda: "path" == '/pay')|alert`], 'left'],
  ['a filter on a field', where('isPresent("ms")'), 'maybe-left'],
  ['a filter on a tag outside its ID', where(`"host" == 'h2'`), 'maybe-left'],
  ['another measurement', ['calls', 'jobs'], 'maybe-left'],
  ['another grouping', ["('path')", "('host')"], 'maybe-left'],
  ['another ID', ['slow:', 'late:'], 'left'],
  ['another topic', ['web', 'night'], 'left'],
])('how certainly %s leaves an alert behind', ([, [from, to], kind]) => {
  const judge = judgeEdit(before, { ...before, script: script.replace(from, to) });
  expect(judge?.(alert)?.kind).toBe(kind);
});

it.for([
  ['a tag whose value only happens to be in the ID', `'slash/{{ .Tags.host }}'`, "'host'", 'slash/web1', 'maybe-left'],
  ['a tag of its group', `'{{ .Group }}'`, "'host', 'path'", 'host=web1,path=/', 'left'],
  ['one of all its tags', `'{{ .Group }}'`, '*', 'host=web1,path=/', 'left'],
])('how certainly a filter on %s leaves an alert behind', ([, id, groups, alertId, kind]) => {
  const old = {
    ...before,
    script: `stream|from().groupBy(${groups})|alert().id(${id}).crit(lambda: TRUE).topic('web')`,
  };
  const judge = judgeEdit(old, { ...old, script: old.script.replace(...where(`"path" != '/'`)) });

  expect(judge({ ...alert, id: alertId, tags: { host: 'web1', path: '/' } }).kind).toBe(kind);
});

it.for([
  [".topic('web')", false],
  [".topic('night')", true],
  [".topic('web').slack()", true],
])('a rule with %s may raise the ID of a cleared alert elsewhere: %s', ([outlet, expected]) => {
  const { outline } = outlinedTask({ ...before, script: script.replace(".topic('web')", outlet) });
  expect(mayRaiseElsewhere(outline, alert)).toBe(expected);
});

it('swapping a handler in the script leaves its alert behind, and adding one does not', () => {
  const sending = (handlers) => ({ ...before, script: script.replace(".topic('web')", handlers) });
  const inScript = { ...alert, topic: 'main:slow:alert2' };

  expect(judgeEdit(sending('.slack()'), sending('.pagerDuty2()'))(inScript)).toMatchObject({ kind: 'receiver-lost' });
  expect(judgeEdit(sending('.slack()'), sending('.slack().pagerDuty2()'))).toBeNull();
});

it('another address in the script leaves its alert open at the old one, and another look does not', () => {
  const sending = (handlers) => ({ ...before, script: script.replace(".topic('web')", handlers) });
  const judge = judgeEdit(sending(".post('http://old')"), sending(".post('http://new')"));

  expect(judge({ ...alert, topic: 'main:slow:alert2' })).toMatchObject({ kind: 'receiver-lost' });
  expect(judgeEdit(sending(".slack().username('a')"), sending(".slack().username('b')"))).toBeNull();
});

it('draws no conclusion from a tag that the script has changed after its filter', () => {
  const filling = script.replace('|alert', `.where(lambda: "path" == '')|default().tag('path', '/export')|alert`);
  const old = { ...before, script: filling };
  const judge = judgeEdit(old, { ...old, script: filling.replace('|default', '|where(lambda: "ms" > 0)|default') });

  expect(judge(alert).kind).toBe('maybe-left');
});
