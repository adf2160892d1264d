import { expect, test } from 'vitest';
import { outlineOfTask } from '../../../member/tasks/outline-task.ts';
import { findSkips, noTrial } from './skipped-points.ts';

const script = `stream|from()|alert().warn(lambda: "load5" > 4.0).crit(lambda: "load5" > 8.0)`;
const outline = outlineOfTask({ id: 'load', script });
const missing = 'left reference value "load5" is missing value';
const mistyped = 'mismatched type to binary operator. got string > float';

const fault = { nodes: [], isAll: false, neverFound: [] };
const skipped = { ...fault, nodes: ['alert2'] };
const unproven = { ...skipped, isAll: true };
const misspelt = { ...unproven, neverFound: ['load5'] };

const goodTrial = { hasItsValues: true, neverFound: [] };
const badTrial = { hasItsValues: false, neverFound: ['load5'] };
const older = { error: missing };
const found = { error: missing, 'never-found': [] };
const neverFound = { error: missing, 'never-found': ['load5'] };

test.each([
  ['two of three lines lack the value, and the trial has found it', older, 12, goodTrial, skipped],
  ['two of three lines lack the value, and the member has found it', found, 12, noTrial, skipped],
  ['AND spares some points, and the member has never found the value', neverFound, 4, noTrial, misspelt],
  ['AND spares some points, and the trial has never found the value', older, 4, badTrial, misspelt],
  ['only older points have the value', neverFound, 4, { ...badTrial, rareFields: ['load5'] }, unproven],
  ['the member has found a value that the trial has not', found, 4, badTrial, skipped],
  ['the trial has found a value that the member has not had yet', neverFound, 4, goodTrial, skipped],
  ['a few points lack the value, and nobody can tell why', older, 4, noTrial, unproven],
  ['all points lack a value that the trial has found', older, 18, goodTrial, unproven],
  ['all points lack the value, and there was no trial', older, 18, noTrial, fault],
  ['one condition may always fail, and there was no trial', older, 9, noTrial, fault],
  ['a value has the wrong type', { error: mistyped }, 4, goodTrial, fault],
  ['an original fails for some points after a good trial', undefined, 12, goodTrial, skipped],
  ['an original fails for all points after a good trial', undefined, 18, goodTrial, fault],
  ['an original fails for some points, and there was no trial', undefined, 4, noTrial, fault],
])('judges the errors of nine points if %s', (_name, last, errors, trial, expected) => {
  const stats = { 'node-stats': { from1: { collected: 9, errors: 0 }, alert2: { collected: 9, errors } } };
  const task = { stats, 'last-errors': last && { alert2: last } };
  expect(findSkips(task, outline, trial)).toEqual(expected);
});
