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

test('keeps a huge plan within what GitHub shows, with the blocked change first', () => {
  const changes = Array.from({ length: 600 }, (_, at) => ({
    kind: 'task',
    id: `t${at}`,
    topic: null,
    state: 'new',
    risk: null,
    checks: [{ result: at === 599 ? 'error' : 'note', text: 'ä'.repeat(1_000) }],
    diffs: [{ members: ['a'], before: '', after: 'stream' }],
  }));
  const text = planText(
    { members: ['a'], remarks: [], left: [], uncompared: [], caveats: [], extras: [], changes },
    true,
  );
  expect(Buffer.byteLength(text)).toBeLessThan(1 << 20);
  expect(text.slice(0, 400)).toMatch(/600 to add[^]*### new task t599 \(blocked\)/);
  expect(text.slice(-100)).toContain('The rest is too long');
});

test('prints the evidence for changed and unchanged tasks, and its totals', () => {
  const checks = [
    { result: 'good', text: 'It compiles.' },
    { result: 'good', text: 'Shown: it fires.', isShown: true },
  ];
  const unchanged = [
    { ...change, id: 'old', checks: [{ result: 'note', text: 'Not shown: it sleeps.', isShown: false }] },
  ];

  expect(planText({ ...plan({ diffs: [], checks }), unchanged }, false)).toBe(`Members: a, b

changed task cpu_high
  Shown: it fires.

unchanged task old
  Not shown: it sleeps.

Alerts: 1 shown to work, 1 not shown.
Plan: 0 to add, 1 to change, 0 to delete.`);
});

test.each([false, true])('a tag with a line break writes no line of its own; as Markdown: %s', (isMarkdown) => {
  const text = 'It fires for host=a\nNo changes.';
  const checks = [{ result: 'note', text, skipped: { cause: text, remedy: '' } }];

  const printed = planText({ ...plan({ diffs: [], checks }), remarks: [text], left: [text] }, isMarkdown);

  expect(printed.match(/host=a No changes/g)).toHaveLength(4);
});
