import { expect, test } from 'vitest';
import { ruleOf, scriptOf } from '../../../shared/rules/rule-script.ts';
import { freshRule, withAmount } from '../../../shared/rules/rule.ts';
import { groupingsOf, takeFor, withMeasurement } from './measurements.ts';
import { measurementsIn } from './tally-measurements.ts';

const known = (...lines) => measurementsIn([{ place: { db: 'app', rp: 'autogen' }, points: lines.join('\n') }])[0];

test.for([
  ['m,method=GET,route=/a bytes=1,duration_ms=2', 'm,method=PUT,route=/b bytes=1', 'duration_ms', 'route'],
  ['m,host=a,queue=a done=1,failed=2', 'm,host=a,queue=b done=1,failed=2', 'failed', 'queue'],
  ['m,host=a,path=/ free=1,used=2', 'm,host=b,path=/var free=1,used=2', 'free', 'host'],
])('a rule for %s begins with the likely field and tag', ([first, second, field, tag]) => {
  expect(withMeasurement(freshRule, known(first, second))).toMatchObject({ field, each: [tag] });
});

test('a latency begins with its 99th percentile, for each value of the finest tag that is no ID', () => {
  const lines = Array.from({ length: 60 }, (_, i) => `m,code=${i % 2},id=${i},rpc=${i % 5} bytes=1i,handling_us=9i`);
  expect(withMeasurement(freshRule, known(...lines))).toMatchObject({
    field: 'handling_us',
    take: 'p99',
    each: ['rpc'],
  });
});

test('tags are offered together if they tell series apart', () => {
  const offered = groupingsOf(known('m,a=1,b=1,c=1,env=x v=1', 'm,a=2,b=2,c=2,env=x v=1'));
  expect(offered.map(String)).toEqual(['', 'a', 'b', 'c', 'env', 'a,b', 'a,c', 'b,c', 'a,b,c']);
});

test('proposes a rate for a counter, unless the user has chosen a calculation', () => {
  const jobs = known(
    ...[3, 1, 4, 1, 5, 9].map((queued, at) => `jobs done_total=${at * 7}i,queued=${queued}i ${at + 1}`),
  );
  expect(takeFor(freshRule, 'done_total', jobs)).toBe('rate');
  expect(takeFor(freshRule, 'queued', jobs)).toBe('mean');
  expect(takeFor({ ...freshRule, take: 'max' }, 'done_total', jobs)).toBe('max');
});

test('proposes to test each point of sparse data, and that rule comes back from its script', () => {
  const rule = withAmount(withMeasurement(freshRule, known('requests,endpoint=/cart ms=120')), 'crit', 500);
  expect(scriptOf(rule)).not.toContain('window');
  expect(ruleOf(scriptOf(rule), freshRule)).toMatchObject({ take: 'point', field: 'ms', each: ['endpoint'] });
});
