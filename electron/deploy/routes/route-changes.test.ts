import { expect, test } from 'vitest';
import { groupDefinitions, nameOfDefinition } from '../definition.ts';
import { stubClient } from '../testing/stub-client.ts';
import { Outlines } from './outlines.ts';
import { RouteChanges } from './route-changes.ts';

const rule = (outlet = ".topic('infra')", id = 'disk_full') => ({
  id,
  'template-id': '',
  type: 'stream',
  dbrps: [],
  status: 'enabled',
  vars: {},
  script: `stream|from()|alert().warn(lambda: "v" > 1).crit(lambda: "v" > 2)${outlet}`,
});
const handler = (id, kind, more = {}) => ({ topic: 'infra', id, kind, match: '', options: {}, ...more });
const [pager, chat, log] = [handler('pager', 'pagerduty2'), handler('chat', 'teams'), handler('log', 'log')];
const jira = handler('jira', 'post', { options: { url: 'http://localhost/jira' } });
const relay = (to) => handler('relay', 'publish', { options: { topics: [to] } });
const inScript = (outlet) => [rule(outlet)];

/** A member with Slack switched off. */
function apiWith(globals) {
  return stubClient(({ path }) => ({ globals, problem: path.includes('kind=slack') ? 'Slack is off' : null }));
}

async function planned(before, after, globals = []) {
  const find = (list, one) => list.find(({ id, topic }) => id === one.id && topic === one.topic) ?? null;
  const changes = [...after, ...before.filter((one) => find(after, one) === null)]
    .map((one) => ({
      ...nameOfDefinition(one),
      checks: [],
      steps: [{ member: 'a', had: find(before, one), wanted: find(after, one) }],
    }))
    .filter(({ steps: [{ had, wanted }] }) => JSON.stringify(had) !== JSON.stringify(wanted));
  const routes = new RouteChanges(
    [{ name: 'a', before: groupDefinitions(before), api: apiWith(globals) }],
    new Outlines(),
  );
  const said = [...(await routes.checks(changes)).value].flatMap(([{ id }, checks]) =>
    checks.map(({ isWarning, text }) => `${id}: ${isWarning ? 'Warning' : 'Note'}: ${text}`),
  );
  const losses = (await routes.losses(changes)).value.get('a') ?? [];
  return [...said, ...losses.map(({ task, left }) => `${task} keeps ${left.count} ${left.role}`)];
}

test.each([
  [
    'a deleted pager, for tasks that stay as they are',
    [rule(), rule(undefined, 'theirs'), pager, chat],
    [rule(), rule(undefined, 'theirs'), chat],
    [
      'pager: Warning: disk_full, theirs will no longer reach pager of infra; chat remains.',
      'disk_full keeps 1 chat',
      'theirs keeps 1 chat',
    ],
  ],
  [
    'a deleted chat beside a pager',
    [rule(), pager, chat],
    [rule(), pager],
    ['chat: Note: disk_full will no longer reach chat of infra; pager remains.', 'disk_full keeps 1 pager'],
  ],
  [
    'a match that leaves CRITICAL out',
    [rule(), pager, log],
    [rule(), { ...pager, match: 'level() == WARNING' }, log],
    ['pager: Warning: disk_full will no longer reach pager of infra; nobody remains.', 'disk_full keeps 0 log'],
  ],
  [
    'a deleted pager beside a webhook, which may page too',
    [rule(), pager, jira],
    [rule(), jira],
    ['pager: Note: disk_full will no longer reach pager of infra; jira remains.', 'disk_full keeps 1 unknown'],
  ],
  [
    'a deleted webhook that was the last receiver',
    [rule(), jira],
    [rule()],
    ['jira: Warning: disk_full will no longer reach jira of infra; nobody remains.', 'disk_full keeps 0 log'],
  ],
  ['a renamed pager', [rule(), pager], [rule(), { ...pager, id: 'on_call' }], []],
  ['a pager that moves into the script', [rule(), pager], inScript('.pagerDuty2()'), []],
  [
    'a pager that leaves the script',
    inScript('.pagerDuty2().teams()'),
    inScript('.teams()'),
    [
      'disk_full: Warning: disk_full will no longer reach pagerduty2 in its script; teams in its script remains.',
      'disk_full keeps 1 chat',
    ],
  ],
  [
    'a misspelt topic, which is not excused',
    [rule(".teams().topic('infra')"), pager],
    [rule(".teams().topic('infar')"), pager],
    [
      'disk_full: Warning: disk_full will no longer reach pager of infra; teams in its script remains.',
      'disk_full: Warning: The alerts of disk_full go to the topic infar, which has no handlers.',
    ],
  ],
  [
    'the same in a link',
    [rule(), relay('pages'), { ...pager, topic: 'pages' }],
    [rule(), relay('pgaes'), { ...pager, topic: 'pages' }],
    [
      'relay: Warning: disk_full will no longer reach pager of pages; nobody remains.',
      'relay: Warning: The alerts of disk_full go to the topic pgaes, which has no handlers.',
    ],
  ],
  ['a deleted task', [rule(), pager], [], []],
  ['a task whose old version is hidden', inScript('\n// [not shown]\n.pagerDuty2()'), inScript('.teams()'), []],
])('tells of %s', async (_name, before, after, expected) => {
  expect(await planned(before, after)).toEqual(expected);
});

test('names each rule that loses a receiver', async () => {
  const rules = ['a', 'b', 'c', 'd'].map((id) => rule(undefined, id));
  expect((await planned([...rules, pager], rules))[0]).toContain('a, b, c, d will no longer reach');
});

test('knows the receivers that the configuration adds to every script', async () => {
  expect(await planned([rule(), pager], [rule()], ['victorops'])).toEqual([
    'pager: Note: disk_full will no longer reach pager of infra; victorops in the configuration remains.',
    'disk_full keeps 1 pager',
  ]);
});

test.each([
  ['the only receiver of a new rule', [], inScript('.slack()')],
  ['a chat beside a pager', [], inScript('.slack().pagerDuty2()')],
  ['the receiver of a rule that is only tuned', inScript('.slack()'), inScript('.slack().stateChangesOnly()')],
])("warns if %s can't send", async (_name, before, after) => {
  const text = "The handler slack in its script can't send on a, because Slack is off.";
  expect(await planned(before, after)).toEqual([`disk_full: Warning: ${text}`]);
});

test('does not repeat that a topic has no handlers, if the check of the file has said so', async () => {
  const wanted = rule(".topic('nowhere')");
  const change = { ...nameOfDefinition(wanted), checks: [], steps: [{ member: 'a', had: null, wanted }] };
  const routes = new RouteChanges([{ name: 'a', before: groupDefinitions([]), api: apiWith([]) }], new Outlines());
  const remarks = async (unhandledTopics) => (await routes.checks([{ ...change, unhandledTopics }])).value.size;

  expect([await remarks(['other']), await remarks(['nowhere'])]).toEqual([1, 0]);
});
