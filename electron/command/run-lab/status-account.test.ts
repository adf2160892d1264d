import { expect, test } from 'vitest';
import { checkJson, parseResponse } from '../../../member/api/client.ts';
import { listedWarnings } from '../../../member/api/listed-warnings.ts';
import { finding } from '../../../member/health/warnings/warning.ts';
import { agreeingMembers, aHost, aReport, aWarning } from '../../contract/testing/states.ts';
import { tasksOf } from '../../contract/verdict/problem.ts';
import { accountFacts, accountText, readAccount } from './status-account.ts';

const id = 'chronograf-v1-0a1b';
const summary = `the handler post-0 of script:${id} has failed to deliver 1 alert`;
const subjects = [`script:${id}/post-0`];

test('names the rules of a member that does not, and lists what was taken away and not given back', async () => {
  const report = aReport({ warnings: [aWarning('alerts-refused', summary, subjects)] });
  const members = agreeingMembers(3).map((member) => ({ ...member, report }));
  const time = new Date(Date.now() - 7_200_000).toISOString();
  const changes = [
    { time, kind: 'task', act: 'enabled', subject: 'back' },
    { time: new Date(Date.now() - 9_000_000).toISOString(), kind: 'task', act: 'disabled', subject: 'back' },
    { time, user: 'ada', kind: 'task', act: 'deleted', subject: 'chronograf-v1-2c3d', name: 'Disk full' },
  ];
  const read = async (member, request) => {
    if (member === 'kapacitor-3') return parseResponse(request, { status: 403, body: '' });
    if (request.path.startsWith('/tasks'))
      return checkJson(request, { tasks: [{ id, script: "var name = 'Queue long'" }] });
    return checkJson(request, { events: [], more: false, changes });
  };
  const account = await readAccount(aHost({ members }), read);
  const text = accountText(account, 'prod');
  expect(text).toContain(
    `failing: The handler post-0 of Queue long has failed to deliver 1 alert.\n  Queue long/post-0 (${subjects[0]})`,
  );
  expect(text).toContain(
    'Taken away in the last day:\n  2 h ago: ada deleted the task Disk full.\n  The changes on kapacitor-3 could not be read.',
  );
  expect(accountFacts(account)).toMatchObject({ problems: [{ subjects }], takenAway: [{ time }] });
  expect(accountFacts(account).takenAwayUnknownOn).toEqual(['kapacitor-3']);
  expect(tasksOf(account.verdict.problems[0])).toEqual([id]);
});

test("a member's summary has the rule's name, and its subjects keep the ID", () => {
  const { warnings } = listedWarnings(
    [finding('alerts-refused', subjects, summary)],
    () => 0,
    () => 'Queue long',
  );
  expect(warnings).toMatchObject([
    { subjects, summary: 'the handler post-0 of Queue long has failed to deliver 1 alert' },
  ]);
});

test('prints consequences under their cause, and keeps them as entries of the JSON', async () => {
  const warnings = [
    aWarning('no-data', 'the data has stopped', ['cpu']),
    aWarning('influxdb-unreachable', 'InfluxDB is away', ['default']),
  ];
  const members = agreeingMembers(1).map((member) => ({ ...member, report: aReport({ warnings }) }));
  const read = async (_member, request) => checkJson(request, { events: [], more: false, changes: [] });
  const account = await readAccount(aHost({ members }), read);

  expect(accountText(account, 'prod')).toMatch(
    /\nfailing: InfluxDB is away\.\n.*Because of this:\n {2}- The data has stopped\.$/s,
  );
  expect(accountFacts(account).problems).toMatchObject([
    { code: 'no-data', weight: 'failing', causedBy: { code: 'influxdb-unreachable' } },
    { code: 'influxdb-unreachable', weight: 'at-risk' },
  ]);
});

test('fills in the cluster and the task, so that the advice can be pasted', async () => {
  const remedy = 'Run kapacitor-lab align --like a:9092 --to CLUSTER. kapacitor show TASK has the error.';
  const warnings = [{ ...aWarning('tasks-differ', 'a task differs', ['cpu_high']), remedy }];
  const members = agreeingMembers(1).map((member) => ({ ...member, report: aReport({ warnings }) }));
  const read = async (_member, request) => checkJson(request, { events: [], more: false, changes: [] });
  const account = await readAccount(aHost({ members }), read);

  expect(accountText(account, 'https://a:9092')).toContain(
    'Run kapacitor-lab align --like a:9092 --to https://a:9092. kapacitor show cpu_high has the error.',
  );
});
