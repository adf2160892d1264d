import { expect, test } from 'vitest';
import { changeLines } from './change-lines.ts';

const task = (second: number, act: string, more = {}) => ({
  time: new Date(1_000 * second).toISOString(),
  user: 'ops',
  kind: 'task',
  act,
  subject: 'cpu',
  ...more,
});
const pager = (second: number, act: string) =>
  task(second, act, { kind: 'handler', subject: 'pager', topic: 'infra', user: undefined });

/** Each member's changes are given oldest first. A loss is marked with `!`. */
test.each([
  [[task(1, 'disabled')], [task(9, 'disabled')], ['!ops disabled the task cpu.']],
  [[task(1, 'disabled'), task(2, 'enabled')], [], ['ops reloaded the task cpu on a.']],
  [
    [task(1, 'disabled'), task(60, 'enabled')],
    [task(2, 'disabled')],
    ['ops enabled the task cpu on a.', '!ops disabled the task cpu.'],
  ],
  [
    [task(1, 'disabled'), task(60, 'changed', { fields: ['script'] })],
    [],
    ['ops changed the task cpu (script) on a.', '!ops disabled the task cpu on a.'],
  ],
  [
    [task(1, 'changed', { shared: true }), task(2, 'disabled', { shared: true }), task(3, 'enabled', { shared: true })],
    [],
    ['ops changed the task cpu.'],
  ],
  [
    [task(1, 'disabled', { shared: true })],
    [task(60, 'enabled', { shared: true })],
    ['ops enabled the task cpu.', 'ops disabled the task cpu.'],
  ],
  [[pager(1, 'deleted')], [], ['!Somebody deleted the handler pager of infra.']],
  [
    [pager(1, 'deleted')],
    [pager(9, 'created')],
    ['Somebody created the handler pager of infra.', 'Somebody deleted the handler pager of infra.'],
  ],
])('merges the changes of two members (%#)', (a, b, lines) => {
  const merged = changeLines(new Map(Object.entries({ a: a.toReversed(), b: b.toReversed() })));
  expect(merged.map(({ text, isLoss }) => (isLoss ? `!${text}` : text))).toEqual(lines);
});

test('an edit that disables its task is one change, and also a loss until the task is enabled', () => {
  const task = { time: '2027-01-01T00:00:00Z', kind: 'task', subject: 'disk' };
  const edit = [
    { ...task, act: 'disabled' },
    { ...task, act: 'changed', fields: ['script', 'status'] },
  ];
  const changed = { text: 'Somebody changed the task disk (script, status).', isLoss: false };

  expect(changeLines(new Map([['a', [{ ...task, act: 'enabled' }, ...edit]]]))).toMatchObject([changed]);
  expect(changeLines(new Map([['a', edit]]))).toMatchObject([changed, { isLoss: true }]);
});
