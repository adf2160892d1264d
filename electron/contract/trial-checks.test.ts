import { expect, test } from 'vitest';
import { sampleChecks } from './trial-checks.ts';

const good = { result: 'good', text: 'Tried.' };
const failing = { result: 'error', text: 'It fails.' };
const skipped = { cause: 'it rains', remedy: 'Wait.' };
const withAlert = (alert: object) => ({
  ...good,
  alerts: [{ node: 'alert2', grade: 'not-shown', text: 'sleeps.', ...alert }],
});

function checksFor(result: object, template?: string, script = '') {
  const trials = [{ draft: { task: 'hot', script }, deployed: null, template }];
  return sampleChecks({ trials, total: template === undefined ? 1 : 50 }, [result], { isRequired: true });
}
const blocks = (checks) => checks.some(({ result, isWarning }) => result === 'error' || isWarning === true);

test.for([
  ['a failing task', failing, undefined, true],
  ['an untried task', skipped, undefined, true],
  ['an alert that is not shown', withAlert({}), undefined, false],
  ['lost groups', withAlert({ fault: 'empty-group' }), undefined, true],
  ['an empty join', withAlert({ fault: 'empty-join' }), undefined, true],
  ["a template's regression", { ...failing, history: 'regression' }, 't', true],
  ["a template's empty join", withAlert({ fault: 'empty-join' }), 't', true],
  ["a template's other fault", failing, 't', true],
  ["a template's deployed fault", { ...failing, history: 'inherited' }, 't', false],
  ["a template's untried task", skipped, 't', true],
  ['a task beyond the limit on queries', { ...skipped, isOverBudget: true }, 't', false],
  ['tasks outside the sample', good, 't', false],
])('whether %s blocks', ([, result, template, isBlocking]) => {
  expect(blocks(checksFor(result, template))).toBe(isBlocking);
});

test('check-ignore makes a fault a note', () => {
  const checks = checksFor(withAlert({ fault: 'empty-join' }), undefined, '// check-ignore: empty-join');
  expect(checks[1]).toEqual({ of: 'data', result: 'note', text: 'Not shown: it sleeps.', isShown: false });
});

test("names a template's task, and counts the others", () => {
  expect(checksFor(withAlert({ grade: 'shown', text: 'fires.' }), 't').map(({ text }) => text)).toEqual([
    'Task hot: Tried.',
    'Shown: task hot fires.',
    'Outside the sample, and so not tried: 49 of its 50 tasks.',
  ]);
});
