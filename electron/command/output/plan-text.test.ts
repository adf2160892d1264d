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
  expect(planText(plan({ diffs }), false)).toBe(`Plan: 0 to add, 1 to change, 0 to delete.
Members: a, b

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
      .slice(0, 2),
  ).toEqual([summary, line]);
  expect(planText({ ...plan({}), changes }, true).split('\n\n', 2)).toEqual([`## ${summary}`, line]);
});

test('keeps a huge plan within what GitHub shows, with the blocked change first', () => {
  const changes = Array.from({ length: 600 }, (_, at) => ({
    kind: 'task',
    id: `t${at}`,
    topic: null,
    state: 'new',
    risk: null,
    checks: [{ result: at === 599 ? 'error' : 'note', text: 'ä'.repeat(1_000) + at }],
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

  expect(planText({ ...plan({ diffs: [], checks }), unchanged }, false)).toBe(`Plan: 0 to add, 1 to change, 0 to delete.
Alerts: 1 shown to work, 1 not shown.
Members: a, b

changed task cpu_high
  Shown: it fires.

unchanged task old
  Not shown: it sleeps.

Plan: 0 to add, 1 to change, 0 to delete.`);
});

test.each([false, true])('a tag with a line break writes no line of its own; as Markdown: %s', (isMarkdown) => {
  const text = 'It fires for host=a\nNo changes.';
  const checks = [{ result: 'note', text, skipped: { cause: text, remedy: '' } }];

  const printed = planText({ ...plan({ diffs: [], checks }), remarks: [text], left: [text] }, isMarkdown);

  expect(printed.match(/host=a No changes/g)).toHaveLength(4);
});

test('puts the findings first, and folds what repeats without losing any of it', () => {
  const script = (limit) => `a\nb\nc\nd\nlimit ${limit}\ne\nf\ng\n`;
  const note = { result: 'note', text: 'It was not tried.' };
  const made = (id, state, before, after, part = {}) => ({
    ...change,
    id,
    state,
    checks: [note],
    diffs: [{ members: ['a'], before, after }],
    ...part,
  });
  const changes = [
    made('n1', 'new', '', script(1)),
    made('n2', 'new', '', script(2), { checks: [note, { result: 'note', isWarning: true, text: 'It pages often.' }] }),
    made('c1', 'changed', 'x', 'y'),
    made('c2', 'changed', 'x', 'y'),
    made('c3', 'changed', 'x', 'z', { checks: [{ result: 'error', text: 'No such field.' }] }),
    made('r1', 'removed', 'x', '', { checks: [], risk: 'deletes' }),
  ];

  expect(planText({ ...plan({}), changes }, false))
    .toBe(`Plan: 2 to add, 3 to change, 1 to delete. 1 blocked, so nothing can be applied.
Members: a, b

changed task c3 (blocked)
  Error: No such field.

removed task r1 (will be deleted)

new task n2
  Warning: It pages often.

new task n1, new task n2, changed task c1, changed task c2
  Note: It was not tried.

new task n1
  Missing on a:
${script(1).replaceAll(/^(?=.)/gm, '    +')}
new task n2
  Missing on a, and like task n1 except for:
    -limit 1
    +limit 2

changed task c1, changed task c2
  On a:
    -x
    +y

changed task c3 (blocked)
  On a:
    -x
    +z

removed task r1 (will be deleted)
  On a:
    -x

Plan: 2 to add, 3 to change, 1 to delete. 1 blocked, so nothing can be applied.`);
});
