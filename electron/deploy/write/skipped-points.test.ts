import { expect, test } from 'vitest';
import { outlineOfTask } from '../../../member/tasks/outline-task.ts';
import { findSkips } from './skipped-points.ts';

const script = `stream|from()|alert().warn(lambda: "load5" > 4.0).crit(lambda: "load5" > 8.0)`;
const outline = outlineOfTask({ id: 'load', script });
const missing = 'left reference value "load5" is missing value';
const mistyped = 'mismatched type to binary operator. got string > float';

const fault = { nodes: [], isAll: false };
const skipped = { nodes: ['alert2'], isAll: false };

test.each([
  ['two of three lines lack the value, and the trial has found it', missing, 12, true, skipped],
  ['a few points lack the value, and there was no trial', missing, 4, false, skipped],
  ['all points lack a value that the trial has found', missing, 18, true, { ...skipped, isAll: true }],
  ['all points lack the value, and there was no trial', missing, 18, false, fault],
  ['one condition may always fail, and there was no trial', missing, 9, false, fault],
  ['a value has the wrong type', mistyped, 4, true, fault],
  ['an original fails for some points after a good trial', undefined, 12, true, skipped],
  ['an original fails for all points after a good trial', undefined, 18, true, fault],
  ['an original fails for some points, and there was no trial', undefined, 4, false, fault],
])('judges the errors of nine points if %s', (_name, error, errors, isTried, expected) => {
  const stats = { 'node-stats': { from1: { collected: 9, errors: 0 }, alert2: { collected: 9, errors } } };
  const task = { stats, 'last-errors': error === undefined ? undefined : { alert2: { error } } };
  expect(findSkips(task, outline, isTried)).toEqual(expected);
});
