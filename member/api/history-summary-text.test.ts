import { expect, test } from 'vitest';
import { summaryCsv, summaryGaps } from './history-summary-text.ts';

const figures = {
  incidents: 5,
  open: 1,
  pages: 4,
  sent: 9,
  'median-ms': 90_400,
  'longest-ms': 600_000,
  acknowledged: 0,
  'median-acknowledge-ms': null,
  flapping: 1,
};
const empty = { since: 'MON', until: 'SUN', rules: [], members: { b: 'b:9092' }, 'not-asked': [] };
const csvOf = (name: string, more = {}): string =>
  summaryCsv({
    ...empty,
    ...more,
    rules: [{ ...figures, task: name, topic: '', 'flapping-alerts': [{ id: name, incidents: 4 }] }],
  });

test('the CSV has a row for each rule, with seconds, and with the time that the history covers', () => {
  expect(csvOf('cpu', { 'complete-from': 'WED' })).toBe(
    'task,topic,incidents,open,pages,sent,median_seconds,longest_seconds,acknowledged,median_acknowledge_seconds,' +
      'flapping,worst_flapping_id,covered_from,until\n"cpu",,5,1,4,9,90,600,0,,1,"cpu","WED","SUN"\n',
  );
});

test.for([
  ['=1+1', `"'=1+1"`],
  ['+1', `"'+1"`],
  ['-1', `"'-1"`],
  ['@SUM(A1)', `"'@SUM(A1)"`],
  [' =1', `"' =1"`],
  ['\t=1', `"\t'=1"`],
  ['a;=1', `"a;'=1"`],
  ['a\n=1', `"a\n'=1"`],
  ['a",=1', '"a"",=1"'],
  ['cpu:host=web-1', '"cpu:host=web-1"'],
])('in the CSV, the name %j stays text', ([name, cell]) => {
  expect(csvOf(name)).toContain(`\n${cell},,5,1,4,9,90,600,0,,1,${cell},"MON"`);
});

test('names each reason why the figures may be too low', () => {
  const gapsOf = (more: object) => summaryGaps({ ...empty, ...more }, String);
  expect(gapsOf({})).toEqual([]);
  expect(gapsOf({ 'complete-from': 'SUN' })).toEqual(['the history covers none of this time']);
  expect(
    gapsOf({ 'complete-from': 'TUE', 'compared-from': 'FRI', 'not-asked': [{ member: 'b', reason: 'it is down' }] }),
  ).toEqual([
    'the history covers only the time from TUE',
    "before FRI, only one member's copy was counted, which may lack a time when it was down",
    'what only the member b:9092 knows is missing, because it is down',
  ]);
});
