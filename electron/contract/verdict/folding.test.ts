import { expect, test } from 'vitest';
import { agreeingMembers, aReport, aTopic, aWarning } from '../testing/states.ts';
import { verdictOf, verdictText } from './verdict.ts';

const since = 1_000_000;
const warning = (code, summary, subject, more = {}) => ({ ...aWarning(code, summary, [subject]), since, ...more });

const outage = warning('influxdb-unreachable', "InfluxDB can't be reached", 'default');
const noData = warning('no-data', 'the data for d.r has stopped', 'cpu', { since: since - 20_000 });
const queries = warning('task-failing', '1 task is failing on every query', 'load');
const writes = warning('output-lost', '1 task is losing every write to InfluxDB', 'rollup');

/** Each list has the warnings of one member. */
function judge(...lists) {
  const members = agreeingMembers(lists.length).map((member, index) => ({
    ...member,
    namesByAddress: { 'b.example.com:9091': 'kapacitor-2' },
    report: aReport({ warnings: lists[index] }),
  }));
  return verdictOf({ members, topics: [] });
}

const tree = ({ roots }) => roots.map((root) => [root, ...root.consequences].map(({ code }) => code));

test('an unreachable InfluxDB leads with the weight of its consequences, and every problem stays listed', () => {
  const stopped = warning('task-stopped', '1 task is stopped with an error', 'queue');
  const verdict = judge([stopped, noData, queries, writes, outage]);

  expect(tree(verdict)).toEqual([['influxdb-unreachable', 'no-data', 'task-failing', 'output-lost'], ['task-stopped']]);
  expect(verdict.cause.weight).toBe('failing');
  expect(verdictText(verdict)).toContain(". InfluxDB can't be reached. The data for d.r has stopped.");
  expect(verdict.problems.map(({ weight }) => weight)).toEqual(['failing', 'failing', 'failing', 'at-risk', 'at-risk']);
});

test('the problem that stops the most rules leads, and the state stays the same', () => {
  const waiting = warning('alerts-refused', 'pager of db has refused 1 event', 'pager of topic db');
  const wide = { ...noData, subjects: ['cpu', 'disk', 'mem'] };

  expect(tree(judge([waiting, wide, outage]))).toEqual([['influxdb-unreachable', 'no-data'], ['alerts-refused']]);
  expect(judge([waiting, wide, outage]).state).toBe(judge([waiting]).state);
});

test.each([
  ['began earlier', { ...noData, since: since - 600_000 }],
  ['uses another InfluxDB', { ...queries, explainedBy: [{ code: 'influxdb-unreachable', name: 'other' }] }],
  ['gets its points from the writers', { ...noData, explainedBy: [] }],
  ['fails on its points', { ...queries, summary: '1 task is failing on every point' }],
])('a problem stays by itself if it %s', (_why, problem) => {
  expect(tree(judge([problem, outage]))).toEqual([[problem.code], ['influxdb-unreachable']]);
});

test("one member's lost InfluxDB does not explain what all members lack", () => {
  expect(tree(judge([noData, outage], [noData]))).toEqual([['no-data'], ['influxdb-unreachable']]);
});

test('problems that name each other as the cause give one entry', () => {
  const refused = (handler, name) =>
    warning('alerts-refused', `${handler} has failed`, handler, { explainedBy: [{ code: 'alerts-refused', name }] });
  expect(tree(judge([refused('t/a', 't/b'), refused('t/b', 't/a')]))).toEqual([['alerts-refused', 'alerts-refused']]);
});

test('a topic without an owner folds under its owner, and under no other dead member', () => {
  const [first, second, third] = agreeingMembers(3);
  const members = [{ ...first, report: null }, { ...second, report: null }, third];
  const verdict = verdictOf({ members, topics: [aTopic({ owners: [second.id] })] });

  expect(tree(verdict)).toEqual([['member-down', 'owners-down'], ['member-down']]);
  expect(verdict.cause.members).toEqual(['kapacitor-2']);
});

test.each([
  ['rpc-unreachable', 'the RPC service at b.example.com:9091 is away', 'The RPC service of kapacitor-2 is away.'],
  ['clocks-differ', 'it is behind the member at b.example.com:9091', 'It is behind kapacitor-2.'],
  ['peer-too-old', 'the member at b.example.com:909 is old', 'The member at b.example.com:909 is old.'],
  ['address-misleads', 'the address b.example.com:9091 misleads', 'The address b.example.com:9091 misleads.'],
])('the headline for %s names a known member, unless the address is the fault', (code, summary, headline) => {
  expect(judge([warning(code, summary, 'x')]).cause.headline).toBe(headline);
});
