import { expect, test } from 'vitest';
import { olderFacts, problemEvidence } from './report-sentences.ts';

test.each([
  [' (no field w); check the fields', 'no field w'],
  ['; check the fields', ''],
])('the evidence in "%s" leaves out the advice', (rest, evidence) => {
  const summary = '1 task is failing on every point: cpu';
  const problem = { text: `${summary}.`, detail: summary + rest, remedy: 'Check the fields. The log has the error.' };
  expect(problemEvidence(problem)).toBe(evidence);
});

test.each([
  ['no-data', 'the data for telegraf.autogen has stopped', { source: 'telegraf.autogen' }],
  ['no-data', '1 task has had no data for much longer than usual', undefined],
  ['task-failing', '2 tasks are failing on every query: a, b', { unit: 'query' }],
  ['task-failing', '1 task is failing on every point: a', undefined],
])('reads the facts of an older member’s %s warning "%s"', (code, summary, facts) => {
  expect(olderFacts({ code, summary })).toEqual(facts);
});
