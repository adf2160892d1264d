import { expect, test } from 'vitest';
import { planText } from './plan-text.ts';

const change = { kind: 'task', id: 'cpu_high', topic: null, state: 'changed', risk: null, checks: [] };
const plan = (part) => ({
  members: ['a', 'b'],
  remarks: [],
  left: [],
  uncompared: [],
  caveats: [],
  extras: [],
  changes: [{ ...change, ...part }],
});

test('shows a diff for each version that members have', () => {
  const diffs = [
    { members: ['a'], before: 'one\ntwo\n', after: 'one\n2\n' },
    { members: ['b'], before: '', after: 'one\n2\n' },
  ];
  expect(planText(plan({ diffs }), false)).toBe(`Members: a, b

changed task cpu_high
  On a:
     one
    -two
    +2
  Missing on b:
    +one
    +2

Plan: 0 to add, 1 to change, 0 to delete.`);
});

test('keeps scripts and messages text in Markdown', () => {
  const diffs = [{ members: ['a', 'b'], before: 'x', after: '```\n# y' }];
  const checks = [{ result: 'error', text: '<b>*a*</b>\n# _b_' }];
  const text = planText(plan({ diffs, checks }), true);
  expect(text).toContain('1 blocked, so nothing can be applied.');
  expect(text).toContain('### changed task cpu_high (blocked)');
  expect(text).toContain(String.raw`- Error: \<b\>\*a\*\</b\> \# \_b\_`);
  expect(text).toContain('On all 2 members:\n\n````diff\n-x\n+```\n+# y\n````');
});

test('sums up the trials that were skipped, with their cause and remedy', () => {
  const checks = [{ result: 'unknown', text: 'Not tried.', skipped: { cause: 'it rains', remedy: 'Wait.' } }];
  const changes = ['a', 'b'].map((id) => ({ ...change, id, diffs: [], checks }));
  const line = 'Not tried on real data: task a, task b, because it rains. Wait.';
  const summary = 'Plan: 0 to add, 2 to change, 0 to delete.';
  expect(
    planText({ ...plan({}), changes }, false)
      .split('\n')
      .slice(-2),
  ).toEqual([line, summary]);
  expect(planText({ ...plan({}), changes }, true).split('\n\n', 2)).toEqual([`## ${summary}`, line]);
});
