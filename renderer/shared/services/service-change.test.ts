import { expect, test } from 'vitest';
import { err, ok } from '../../../member/base/errors/result.ts';
import { fieldsOf, masked, textOf, valueOf } from './entries.ts';
import { sendChanges, sendTest } from './service-calls.ts';
import { requestFor, withoutIntended } from './service-change.ts';

const ops = { section: 'slack', name: 'ops' };
const values = { url: 'https://hooks.example.com/hidden', channel: '#ops' };
const member = { name: 'a', api: 'http://a:9092' };

test('only touched options are sent, and no secret is shown', () => {
  const { value } = requestFor({ ...ops, kind: 'edit', values: { ...values, username: null } }, [ops], member);
  expect([value.path, value.json]).toEqual(['/config/slack/ops', { set: values, delete: ['username'] }]);
  expect(value.command).toContain('{"url":"[REDACTED]","channel":"#ops"}');
});

test('a new entry is added, or corrected where it already is', () => {
  const change = { ...ops, kind: 'add', values };
  expect(requestFor(change, [], member).value.json).toEqual({ add: { workspace: 'ops', ...values } });
  expect(requestFor(change, [ops], member).value.json).toEqual({ set: values });
  expect(requestFor({ ...change, kind: 'edit' }, [], member)).toEqual(err('it has no slack ops'));
});

test.for([
  [['smtp'], values],
  [['slack.channel'], { url: values.url }],
  [['slack.channel', '*.url'], undefined],
  [['slack'], undefined],
])('the declared differences %j are skipped', ([intended, left]) => {
  expect(withoutIntended({ ...ops, kind: 'edit', values }, intended).change?.values).toEqual(left);
});

test.for([
  ['smtp', 'to', ['a@example.com', 'b@example.com']],
  ['smtp', 'port', 587],
  ['httppost', 'headers', { Link: 'http://a: b' }],
  ['httppost', 'basic-auth', { username: 'u', password: '[1]' }],
  ['influxdb', 'subscriptions', { telegraf: ['autogen'] }],
])('%s.%s comes back from its text', ([section, key, value]) => {
  expect(valueOf(fieldsOf(section)[key], textOf(value))).toEqual(ok(value));
});

test('a member that is down, or that keeps a removed entry, is named', async () => {
  const held = { a: ok([]), b: ok([ops]), c: err({ message: 'c is not responding' }) };
  const api = { read: async (name) => held[name], change: async () => ok(null) };
  const change = { ...ops, kind: 'remove', values: {} };
  expect(
    await sendChanges(
      api,
      Object.keys(held).map((name) => ({ member: { name }, change })),
    ),
  ).toEqual({
    a: null,
    b: expect.stringContaining('in its kapacitor.conf'),
    c: 'c is not responding',
  });
});

/** Sends an edit of `ops` to members that each have `entries`, and share Slack if they have a `cluster`. */
async function editOn(members, entered) {
  const sent = [];
  const read = async (name, { path }) => {
    const { entries = [ops], cluster } = members[name];
    const shared = { 'cluster-id': cluster, sections: cluster ? ['slack'] : [] };
    return ok(path === '/config' ? entries : { 'intended-differences': [], 'shared-services': shared });
  };
  const api = { read, change: async (name, { json }) => ok(sent.push([name, json])) };
  const orders = Object.keys(members).map((name) => ({
    member: { ...member, name },
    change: { ...ops, kind: 'edit', values: entered },
  }));
  return { outcomes: await sendChanges(api, orders), sent };
}

test('a shared service is saved once in each cluster', async () => {
  const { outcomes, sent } = await editOn(
    { a: { cluster: 'x' }, b: { cluster: 'x' }, c: { cluster: 'y' }, d: {} },
    values,
  );
  expect(sent.map(([name]) => name)).toEqual(['a', 'c', 'd']);
  expect(outcomes).toEqual({ a: null, b: null, c: null, d: null });
});

test('an edited entry is added where it is missing, unless its secret is unknown', async () => {
  const members = {
    a: { entries: [{ ...ops, options: { enabled: true, url: true, channel: '#old' } }] },
    b: { entries: [] },
  };
  expect((await editOn(members, values)).sent[1]).toEqual([
    'b',
    { add: { workspace: 'ops', enabled: true, ...values } },
  ]);
  expect((await editOn(members, { channel: '#ops' })).outcomes.b).toBe(
    'it has no slack ops. To add it there, enter its url too',
  );
});

test('an endpoint is tested through a handler that uses it', async () => {
  const handlers = [{ id: 'hook', kind: 'post', options: { endpoint: 'ops' } }];
  const api = { read: async () => ok({ handlers }), change: async (_name, { json }) => ok({ error: json.handler }) };
  expect(await sendTest(api, member, { section: 'httppost', name: 'ops' }, ['cpu'])).toBe('hook');
  expect(await sendTest(api, member, { section: 'httppost', name: 'dev' }, ['cpu'])).toContain('no handler names');
});

test.for([
  ['pagerduty2', [true, true], [undefined, 'OK'], null],
  ['pagerduty', [true, true], [undefined, 'OK'], null],
  ['pagerduty2', [true, false], [undefined, 'OK'], expect.stringContaining('resolve it yourself: refused')],
  ['pagerduty2', [false], [undefined], 'refused'],
  ['smtp', [true], [undefined], null],
])('a test of %s with the answers %j leaves no incident open unnoticed', async ([section, answers, levels, result]) => {
  const sent = [];
  const change = async (_name, { json }) => ok({ success: answers[sent.push(json.level) - 1], message: 'refused' });
  expect(await sendTest({ change }, member, { section, name: '' }, [])).toEqual(result);
  expect(sent).toEqual(levels);
});

const hook = { section: 'httppost', name: 'ops' };
const keyedUrl = 'https://bot:pw@example.com/hook/xPnQJ4s9TzRkWc2LmV7bYh3D?token=abc';

test('a form masks what an original does not', () => {
  expect(masked(keyedUrl)).toBe('https://bot:[REDACTED]@example.com/hook/[REDACTED]?token=[REDACTED]');
  expect(masked({ 'X-Api-Key': 'abc', Team: 'ops' })).toEqual({ 'X-Api-Key': '[REDACTED]', Team: 'ops' });
});

test.for(['Bearer of-one-original', 'Bearer of-another', '[REDACTED]'])(
  'a changed header leaves %s in the other',
  (key) => {
    const change = { ...hook, kind: 'edit', values: { headers: { Authorization: '[REDACTED]', Team: 'dev' } } };
    const options = { url: keyedUrl, headers: { Authorization: key, Team: 'ops' } };
    const { value } = requestFor(change, [{ ...hook, options }], member);
    expect(value.json).toEqual({ set: { headers: { Authorization: key, Team: 'dev' } } });
    expect(value.command).not.toContain('Bearer');
  },
);

test('a mask that stands for nothing is never sent', () => {
  const edited = masked(keyedUrl).replace('example.com', 'example.org');
  expect(valueOf(fieldsOf('httppost').url, edited, keyedUrl).error).toContain('Enter the whole value');
  const change = { ...hook, kind: 'edit', values: { headers: { Authorization: '[REDACTED]' } } };
  expect(requestFor(change, [{ ...hook, options: { headers: null } }], member).error).toContain('lacks the secret');
});

test.for([
  ['Post "https://example.com/services/T01/Ab3dEf9": EOF', 'Post "https://example.com/services/T01/[REDACTED]": EOF'],
  ['401: Bearer abc123def456 is wrong', '401: Bearer [REDACTED] is wrong'],
  ['400: no key just-entered', '400: no key [REDACTED]'],
  ['401: Basic authentication is needed', '401: Basic authentication is needed'],
])('the answer %s to a test is shown without secrets', async ([message, shown]) => {
  const api = { change: async () => ok({ success: false, message }) };
  const change = { section: 'pagerduty2', name: '', values: { 'routing-key': 'just-entered' } };
  expect(await sendTest(api, member, change, [])).toBe(shown);
});
