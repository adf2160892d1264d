import { expect, test } from 'vitest';
import type { ComparedItem, Comparison } from '../../../electron/contract/configuration.ts';
import { choiceFor, rowsOf, stepsFor, itemCommand } from './rows.ts';
import { aMember } from '../../../electron/contract/testing/states.ts';

const item = (kind: ComparedItem['kind'], id: string, ...texts: readonly (string | null)[]): ComparedItem => ({
  kind,
  id,
  isOwn: false,
  isShared: kind === 'handler',
  texts: Object.fromEntries(texts.map((text, index) => [`k${index + 1}`, text])),
});
const rows = (...items: readonly ComparedItem[]) =>
  rowsOf({ items: [...items], equalOptions: 0, unread: [] } satisfies Comparison);

test('the member that differs most is brought in line with one that differs least', () => {
  const compared = rows(
    item('task', 'a', 'x', 'x', 'y'),
    item('task', 'b', 'x', 'y', 'z'),
    item('task', 'c', 'x', 'x', null),
  );
  expect(choiceFor(compared, ['k1', 'k2', 'k3'])).toMatchObject({ member: 'k3', like: 'k1' });
  expect(choiceFor(rows(item('task', 'a', 'x', 'x')), ['k1', 'k2'])).toBeNull();
});

test('with two members, nobody can say which one is right', () => {
  const compared = rows(item('task', 'a', 'x', 'y'));
  expect(choiceFor(compared, ['k1', 'k2'])).toEqual({ member: 'k2', like: 'k1', isClear: false });
});

test('steps define templates before tasks, and restart the member at the end', () => {
  const compared = rows(
    item('option', 'smtp.password', '"a"', '"b"'),
    item('task', 'cpu', 'x', 'y'),
    item('template', 'disk', 'x', null),
    item('handler', 'topic/post', 'x', 'y'),
  );
  expect(stepsFor(compared, { member: 'k2', like: 'k1' }).map(({ title, note }) => `${title}: ${note}`)).toEqual([
    'Save the template disk: It will be created on k2.',
    'Save cpu: The task restarts and its counters are reset.',
    'Set smtp.password to a secret value: Restarts k2.',
  ]);
});

test('the command for a step names its member', () => {
  const member = aMember(1);
  expect(itemCommand(member, { kind: 'task', id: 'cpu' })).toBe(
    `kapacitor -url ${member.api} define cpu -tick cpu.tick`,
  );
});
