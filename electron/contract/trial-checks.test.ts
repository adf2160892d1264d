import { expect, test } from 'vitest';
import { sampleChecks } from './trial-checks.ts';

const good = { result: 'good', text: 'Tried.' };
const failing = { result: 'error', text: 'It fails.' };
const skipped = { cause: 'it rains', remedy: 'Wait.' };
const withAlert = (alert: object) => ({
  ...good,
  alerts: [{ node: 'alert2', grade: 'not-shown', text: 'sleeps.', ...alert }],
});

function checksFor(result: object, version: number, template?: string, script = '') {
  const trials = [{ draft: { task: 'hot', script }, deployed: null, template }];
  return sampleChecks({ trials, total: template === undefined ? 1 : 50 }, [result], { version, isRequired: true });
}
const blocks = (checks) => checks.some(({ result, isWarning }) => result === 'error' || isWarning === true);

test.for([
  ['a failing task', failing, undefined, [1, 5, 6]],
  ['an untried task', skipped, undefined, [1, 5, 6]],
  ['an alert that is not shown', withAlert({}), undefined, []],
  ['lost groups', withAlert({ fault: 'empty-group' }), undefined, [6]],
  ['an empty join', withAlert({ fault: 'empty-join' }), undefined, [6]],
  ["a template's regression", { ...failing, history: 'regression' }, 't', [1, 5, 6]],
  ["a template's empty join", withAlert({ fault: 'empty-join' }), 't', [6]],
  ["a template's other fault", failing, 't', [6]],
  ["a template's deployed fault", { ...failing, history: 'inherited' }, 't', []],
  ["a template's untried task", skipped, 't', [6]],
  ['a task beyond the limit on queries', { ...skipped, isOverBudget: true }, 't', []],
  ['tasks outside the sample', good, 't', []],
])('%s blocks in the right versions', ([, result, template, versions]) => {
  expect([1, 5, 6].filter((version) => blocks(checksFor(result, version, template)))).toEqual(versions);
});

test('check-ignore makes a fault a note', () => {
  const checks = checksFor(withAlert({ fault: 'empty-join' }), 6, undefined, '// check-ignore: empty-join');
  expect(checks[1]).toEqual({ of: 'data', result: 'note', text: 'Not shown: it sleeps.', isShown: false });
});

test("names a template's task, and counts the others", () => {
  expect(checksFor(withAlert({ grade: 'shown', text: 'fires.' }), 6, 't').map(({ text }) => text)).toEqual([
    'Task hot: Tried.',
    'Shown: task hot fires.',
    'Outside the sample, and so not tried: 49 of its 50 tasks.',
  ]);
});
