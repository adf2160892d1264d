import { expect, test } from 'vitest';
import { aMember } from '../../../electron/contract/testing/states.ts';
import { rowNote, sideEffect } from './row-words.ts';
import { itemCommand, oddMember, rowsOf, startsTicked, stepsFor, suggestedVersion, versionOn } from './rows.ts';

const item = (kind, id, ...texts) => ({
  kind,
  id,
  isOwn: false,
  isShared: false,
  texts: Object.fromEntries(texts.map((text, index) => [`k${index + 1}`, text])),
});
const rows = (...items) => rowsOf({ items, equalOptions: 0, unread: [] });
const stepWords = (steps) =>
  steps.map(({ member, like, items }) => `${member} from ${like}: ${items.map(({ id }) => id)}`);

test.each([
  ['the majority', item('task', 'a', 'x', 'x', 'y'), 'x', true],
  ['nothing in a tie', item('task', 'a', 'x', 'y'), undefined, false],
  [
    'the newest edit',
    { ...item('task', 'a', 'x', 'x', 'y'), newest: { member: 'k3', behind: ['k1', 'k2'] } },
    'y',
    false,
  ],
  ['the newest edit on an original', { ...item('task', 'a', 'x', 'x', 'y'), lastSavedOn: 'k3' }, 'y', false],
  [
    "the edit, although the majority has restarted with a file's version",
    { ...item('task', 'a', 'x', 'x', 'y'), lastSavedOn: 'k1', loaded: { unedited: ['k1', 'k2'] } },
    'y',
    false,
  ],
])('preselects %s', (_what, compared, text, isTicked) => {
  const all = rows(compared);
  expect([suggestedVersion(all[0])?.text, startsTicked(all[0], oddMember(all))]).toEqual([text, isTicked]);
});

test('defines templates before tasks, and changes options last', () => {
  const all = rows(
    item('option', 'smtp.host', '"a"', '"b"'),
    item('task', 'cpu', 'x', 'y'),
    item('template', 'disk', 'x', null),
  );
  const steps = stepsFor(all.map((row) => ({ row, version: versionOn(row, 'k1') })));
  expect(stepWords(steps)).toEqual(['k2 from k1: disk', 'k2 from k1: cpu', 'k2 from k1: smtp.host']);
});

test('restarts each member once, even if the chosen options come from several', () => {
  const [a, b] = rows(item('option', 'a', '0', '0', '1'), item('option', 'b', '0', '1', '0'));
  const steps = stepsFor([
    { row: a, version: versionOn(a, 'k3') },
    { row: b, version: versionOn(b, 'k2') },
  ]);
  expect(stepWords(steps)).toEqual(['k2 from k3: a', 'k1 from k2: a,b', 'k3 from k2: b']);
});

test('masks a secret in a row’s note', () => {
  const [row] = rows(item('option', 'smtp.password', '"hunter2"', '"hunter2"', '"swordfish"'));
  expect(rowNote(row)).toBe('k3 has "••••••••", the others "••••••••"');
});

test('the command for a step names its member', () => {
  const member = aMember(1);
  expect(itemCommand(member, { kind: 'task', id: 'cpu' })).toBe(
    `kapacitor -url ${member.api} define cpu -tick cpu.tick`,
  );
});

test.each([
  ['enabled', 'enabled', 'The task restarts there, and its counters are reset.'],
  ['enabled', 'disabled', 'The task is disabled there, and raises no more alerts.'],
  ['disabled', 'enabled', 'The task is enabled there, and starts.'],
  ['disabled', 'disabled', 'The task stays disabled there.'],
  [null, 'disabled', 'It is created there, and stays disabled.'],
])('says what a sync from %s to %s does to a task', (before, after, effect) => {
  const [row] = rows(item('task', 'a', `status: ${after}\nnew`, before && `status: ${before}\nold`));
  expect(sideEffect(row.item, versionOn(row, 'k1'), ['k2'], false)).toBe(effect);
});
