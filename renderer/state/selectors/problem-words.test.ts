import { expect, test } from 'vitest';
import { problemEvidence } from './problem-words.ts';

test.each([
  [' (no field w); check the fields', 'no field w'],
  ['; check the fields', ''],
])('the evidence in "%s" leaves out the advice', (rest, evidence) => {
  const summary = '1 task is failing on every point: cpu';
  const problem = { text: `${summary}.`, detail: summary + rest, remedy: 'Check the fields. The log has the error.' };
  expect(problemEvidence(problem)).toBe(evidence);
});
