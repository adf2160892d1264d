import { expect, test } from 'vitest';
import type { LogLine } from '../../../electron/contract/notices.ts';
import { FilteredLines, partsOf, type LogFilter } from './log-filter.ts';

const line = (member: string, level: LogLine['level'], text: string): LogLine => ({
  member,
  level,
  text,
  seq: 1,
  at: 0,
});
const lines = [
  line('kapacitor-1', 'info', 'msg="opened store"'),
  line('kapacitor-2', 'warn', 'msg="suspect kapacitor-3"'),
  line('kapacitor-1', 'error', 'msg="bind: in use" task=cpu_high node=alert2'),
];
const all: LogFilter = { member: null, level: null, task: null, text: '' };

test('filters lines by member, by minimum level, by task and by text', () => {
  const count = (part: Partial<LogFilter>) => new FilteredLines().of(lines, { ...all, ...part }).length;
  expect(new FilteredLines().of(lines, all)).toBe(lines);
  expect(
    [{ member: 'kapacitor-1' }, { level: 'warn' as const }, { task: 'cpu_high' }, { text: ' SUSPECT ' }].map(count),
  ).toEqual([2, 2, 1, 1]);
});

test('finds the same lines in a list that grows or loses its oldest lines as in a new one', () => {
  const filtered = new FilteredLines();
  const filter = { ...all, text: 'line 1' };
  let list: readonly LogLine[] = [];
  for (let count = 1; count < 60; count++) {
    list = [...list, line('kapacitor-1', 'info', `line ${count}`)].slice(count % 20 === 0 ? 7 : 0);
    expect(filtered.of(list, filter)).toEqual(new FilteredLines().of(list, filter));
  }
});

test.each([
  ['ts=2027-01-02T03:04:05.678Z lvl=info msg="opened \\"a\\"" lvl=x', 'opened "a"', 'lvl=x'],
  ['ts=2027-01-02T03:04:05.678Z lvl=info msg=starting', 'starting', ''],
  ['panic: ts=1', 'panic: ts=1', ''],
])('leads with the message of %s', (text, message, fields) => {
  expect(partsOf({ text })).toEqual({ message, fields });
});
