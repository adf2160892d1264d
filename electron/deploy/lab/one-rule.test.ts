import { expect, test } from 'vitest';
import { groupDefinitions } from '../definition.ts';
import { withInboxBlocked } from './lab-inbox.ts';
import { ruleChanges, ruleDefinitions } from './one-rule.ts';

const inbox = 'http://127.0.0.1:19000';
const task = (id, limit, more = '') => ({
  id,
  'template-id': '',
  type: 'stream',
  status: 'enabled',
  dbrps: [{ db: 'd', rp: 'r' }],
  vars: {},
  script: `stream|from()|alert()\n.crit(lambda: "v" > ${limit})\n.topic('t')\n${more}`,
});
const handler = (id, url) => ({ topic: 't', id, kind: 'post', match: '', options: { url } });

function changesFor(inLab, deployed) {
  const rule = ruleDefinitions(groupDefinitions(inLab), 'a', inbox).value;
  const members = [{ name: 'one', before: groupDefinitions(deployed) }];
  return withInboxBlocked(ruleChanges(rule, members, { copied: [], logins: [] }), inbox);
}
const named = (changes) =>
  changes.map(({ state, id, checks }) => [state, id, ...checks.map(({ result }) => result)].join(' '));

test('takes one rule with its own handler, and touches nothing else', () => {
  const inLab = [task('a', 1), task('b', 1), handler('rule-a', 'http://pager/a'), handler('all', 'http://pager/all')];
  expect(named(changesFor(inLab, [task('c', 1)])).sort()).toEqual(['new a', 'new rule-a']);
});

test("replaces the cluster's version, which keeps its members and its receiver", () => {
  const deployed = [{ ...task('a', 1), members: ['one:9092'] }, handler('rule-a', 'http://pager/a')];
  const changes = changesFor([task('a', 2), handler('rule-a', `${inbox}/t/t`)], deployed);

  expect(named(changes)).toEqual(['changed a']);
  expect(changes[0].steps[0].wanted).toEqual({ ...task('a', 2), members: ['one:9092'] });
});

test('finds nothing to do for a rule with a secret that the cluster has already', () => {
  const secret = task('a', 1, ".pagerDuty2().routingKey('k3Jd8sLq92mZx7Tw4vB1nR6y')");
  expect(changesFor([secret], [secret])).toEqual([]);
  expect(named(changesFor([{ ...secret, script: secret.script.replace('> 1', '> 2') }], [secret]))).toEqual([
    'changed a',
  ]);
});

test.for([
  [task('a', 1, `.post('${inbox}/t/t')`), 'new a error'],
  [task('a', 1, `.post('${inbox}' + '/t/t')`), 'new a error'],
  [task('a', 1, ".post('http://localhost:19000')"), 'new a error'],
  [{ ...task('a', 1, ".post(inbox + '/t/t')"), vars: { inbox: { type: 'string', value: inbox } } }, 'new a error'],
  [task('a', 1, ".post('http://127.0.0.1:1900/t/t')"), 'new a'],
])("blocks a script only if it sends to the lab's inbox (%#)", ([inLab, result]) => {
  expect(named(changesFor([inLab], []))).toEqual([result]);
});
