import { expect, test } from 'vitest';
import { foldProblems } from '../../../../electron/contract/verdict/folding.ts';
import { problem } from '../../../../electron/contract/verdict/problem.ts';
import { causeHeadline } from '../../../state/selectors/problem-words.ts';
import { databaseEntries, receiverEntries } from './overview.ts';

const tasks = [
  { id: 'a', databases: ['telegraf.autogen'], services: ['slack', 'slack'] },
  { id: 'b', databases: ['telegraf.autogen'], services: ['slack'] },
  { id: 'c', databases: ['shop.autogen'], services: ['smtp'] },
];

test('an outage marks only the databases whose tasks it has starved, and the headline counts those tasks', () => {
  const problems = [
    problem('no-data', 'failing', '', { subjects: ['c'] }),
    problem('output-lost', 'at-risk', 'every write', { subjects: ['a'] }),
    problem('influxdb-unreachable', 'at-risk', '', { subjects: ['default'], members: ['m'] }),
  ];
  const roots = foldProblems(problems, []);
  const members = [{ name: 'm', process: 'running', survey: { tasks } }];

  expect(databaseEntries(tasks, { roots, problems })).toEqual([
    { name: 'shop.autogen', trouble: 'No data', detail: 'for 1 task' },
    { name: 'telegraf.autogen', trouble: '', detail: '2 tasks' },
  ]);
  expect(causeHeadline(roots[0], { members })).toBe('InfluxDB can’t be reached, so 1 of 3 tasks gets no data.');
});

test('a failing receiver comes first, and counts are lower bounds while a task is unread', () => {
  const unread = { id: 'd', databases: [], services: [], isUnread: true };
  expect(receiverEntries([...tasks, unread], new Map([['smtp', 'Can’t send']]))).toEqual([
    { name: 'smtp', trouble: 'Can’t send', detail: '' },
    { name: 'slack', trouble: '', detail: '2+ tasks' },
  ]);
});
