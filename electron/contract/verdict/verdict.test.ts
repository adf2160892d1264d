import { expect, test } from 'vitest';
import { agreeingMembers, aReport, aTopic, aWarning } from '../testing/states.ts';
import { verdictOf, verdictText } from './verdict.ts';

/** Each part changes one of three members. */
function judged(parts, topics = [aTopic()]) {
  const verdict = verdictOf({ members: agreeingMembers(3).map((one, index) => ({ ...one, ...parts[index] })), topics });
  return `${verdict.state}: ${verdictText(verdict)}`;
}

const all = (part) => [part, part, part];
const warns = (...given) => ({ report: aReport({ warnings: [aWarning(...given)] }) });
const counts = (running, fed, heard) => ({ report: aReport({ tasks: { running, fed, heard } }) });
const failingTask = warns('task-failing', '1 task is failing on every point: t', ['t']);

test.each([
  ['good: Alerts can get through.', []],
  [
    'good: Alerts can get through.',
    all(warns('task-idle', '1 task has selected no points lately: hourly', ['hourly'])),
  ],
  ['good: Alerts can get through.', [warns('data-awaited', 'no data since the start', ['hourly'])]],
  ['at-risk: Alerts are at risk. 1 task is failing on every point: t (on kapacitor-1).', [failingTask]],
  ['failing: Some alerts can’t be raised. 1 task is failing on every point: t.', all(failingTask)],
  [
    'degraded: Alerts can still get through. kapacitor-2 is not ready yet.',
    [{}, warns('not-ready', 'this member is not ready yet')],
  ],
  [
    'failing: Some alerts can’t be raised. Nobody watches the set b.',
    [{ report: null }, warns('host-set-down', 'nobody watches the set b', ['b'])],
  ],
  ['degraded: Alerts can still get through. kapacitor-1 is not responding.', [{ report: null }]],
  [
    'at-risk: Alerts are at risk. kapacitor-1 is not in the cluster of kapacitor-2 and kapacitor-3.',
    [{ clusterId: 'own' }],
  ],
  ['failing: Alerts are not getting through. No task that gets data has a handler.', all(counts(1, 1, 0))],
])('%s (%#)', (text, parts) => {
  expect(judged(parts)).toBe(text);
});

test.each([
  ['No task with alerts is running.', all(counts(0, 0, 0))],
  ['No task has had data lately.', all(counts(1, 0, 0))],
  ['The tasks of kapacitor-1 have not been read yet.', [{ report: aReport({ tasks: null }) }]],
  ['kapacitor-1 is not responding.', [{ process: 'unreachable', seenAt: null }]],
  ['No member is responding.', all({ process: 'unreachable' })],
])('is unknown: %s', (cause, parts) => {
  expect(judged(parts)).toBe(`unknown: It is unknown whether alerts get through. ${cause}`);
});

test('a member that is down is not made up for by others that give no evidence', () => {
  expect(judged([{ process: 'crashed' }, counts(1, 0, 0), counts(1, 0, 0)])).toMatch(/^at-risk: /);
});

test('a topic without a handler is a note, even while it is CRITICAL', () => {
  const parts = all(warns('topic-unheard', 'the topic t has no handler', ['t']));
  expect(judged(parts, [aTopic({ topic: 't', handlers: 0, level: 'CRITICAL' })])).toMatch(/^good: /);
});

test('silences are a risk once they cover every rule', () => {
  const warnings = [aWarning('task-silenced', '1 task is silenced completely: t', ['t'])];
  const hearing = (heard) => judged(all({ report: aReport({ warnings, tasks: { running: 2, fed: 2, heard } }) }));
  expect([hearing(1), hearing(0)]).toEqual([
    'good: Alerts can get through.',
    'at-risk: Alerts are at risk. 1 task is silenced completely: t.',
  ]);
});

test('a difference between members counts after a minute, unless the task pages nobody', () => {
  const warnings = [{ ...aWarning('task-on-too-few', 'it runs on too few', ['t']), since: 0 }];
  const stateAt = (seenAt, unwired) =>
    judged(all({ seenAt, report: aReport({ warnings, tasks: { running: 2, fed: 2, heard: 1, unwired } }) })).split(
      ':',
    )[0];
  expect([stateAt(59_000, []), stateAt(60_000, []), stateAt(60_000, ['t'])]).toEqual(['good', 'at-risk', 'good']);
});

test('a note appears once, although the members word it differently', () => {
  const parts = [
    warns('task-idle', '1 task is idle: a', ['a']),
    warns('task-idle', '2 tasks are idle: a, b', ['a', 'b']),
  ];
  const members = agreeingMembers(2).map((one, index) => ({ ...one, ...parts[index] }));
  expect(verdictOf({ members, topics: [] }).problems.map(({ text }) => text)).toEqual(['2 tasks are idle: a, b.']);
});

test.each([
  ['user ada does not have "read" privilege for API endpoint "/tasks"', true],
  ['authorization failed', true],
  ['HTTP status 403', true],
  ['no answer within 20 s', false],
  ['HTTP status 502', false],
])('tasks that can’t be read because of "%s" are blamed on the login: %s', (error, isBlamed) => {
  const survey = { isOriginal: true, error, tasks: [], warnings: [] };
  const members = agreeingMembers(1).map((one) => ({ ...one, report: aReport({ tasks: null }), survey }));
  const [problem] = verdictOf({ members, topics: [] }).problems.filter(({ code }) => code === 'no-report');
  expect(problem.text).toBe('The tasks of kapacitor-1 can’t be read.');
  expect(problem.remedy.includes('login')).toBe(isBlamed);
});

test('a member in protected mode is never called down, and its problem has the remedy', () => {
  const closed = { process: 'unreachable', isProtected: true, seenAt: null };
  const unknown = 'unknown: It is unknown whether alerts get through.';
  expect(judged([closed])).toBe(`${unknown} kapacitor-1 is running, but serves only its own computer.`);
  expect(judged(all(closed))).toContain('kapacitor-3 are running, but serve only their own computers.');

  const members = agreeingMembers(3).map((member, index) => (index === 0 ? member : { ...member, ...closed }));
  const { problems } = verdictOf({ members, topics: [aTopic()] });
  expect(problems).toMatchObject([
    { code: 'member-protected', remedy: expect.stringContaining('allow-without-login') },
  ]);
});
