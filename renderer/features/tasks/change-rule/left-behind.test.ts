import { expect, test } from 'vitest';
import { judgeEdit } from './left-behind.ts';

const script = `stream|from().measurement('calls').groupBy('path')|alert().id('slow:{{ index .Tags "path" }}').crit(lambda: "ms" > 500).topic('web')`;
const before = { id: 'slow', script, vars: {}, dbrps: [{ db: 'app', rp: 'autogen' }] };
const alert = { topic: 'web', id: 'slow:/export', task: 'slow', tags: { path: '/export', host: 'h1' } };
const where = (condition) => ['|alert', `.where(lambda: ${condition})|alert`];

test.for([
  ['another threshold', ['500', '600'], undefined],
  ['a half-typed script', ['|alert', '|ale'], undefined],
  ['a filter that it passes', where(`"path" =~ /^.exp/`), undefined],
  ['a filter that it fails', where(`"path" != '/export'`), true],
  ['a failed filter beside a field', where(`"ms" > 1 AND "path" == '/pay'`), true],
  ['a where node', ['|alert', `|where(lambda: "path" == '/pay')|alert`], true],
  ['a filter on a field', where('isPresent("ms")'), false],
  ['a filter on a tag outside its ID', where(`"host" == 'h2'`), false],
  ['another measurement', ['calls', 'jobs'], false],
  ['another grouping', ["('path')", "('host')"], false],
  ['another ID', ['slow:', 'late:'], true],
  ['another topic', ['web', 'night'], true],
])('how certainly %s leaves an alert behind', ([, [from, to], isCertain]) => {
  const judge = judgeEdit(before, { ...before, script: script.replace(from, to) });
  expect(judge?.(alert)?.isCertain).toBe(isCertain);
});

test('swapping a handler in the script leaves its alert behind, and adding one does not', () => {
  const sending = (handlers) => ({ ...before, script: script.replace(".topic('web')", handlers) });
  const inScript = { ...alert, topic: 'main:slow:alert2' };

  expect(judgeEdit(sending('.slack()'), sending('.pagerDuty2()'))(inScript)).toMatchObject({ losesReceiver: true });
  expect(judgeEdit(sending('.slack()'), sending('.slack().pagerDuty2()'))).toBeNull();
});

test('another address in the script leaves its alert open at the old one, and another look does not', () => {
  const sending = (handlers) => ({ ...before, script: script.replace(".topic('web')", handlers) });
  const judge = judgeEdit(sending(".post('http://old')"), sending(".post('http://new')"));

  expect(judge({ ...alert, topic: 'main:slow:alert2' })).toMatchObject({ losesReceiver: true });
  expect(judgeEdit(sending(".slack().username('a')"), sending(".slack().username('b')"))).toBeNull();
});
