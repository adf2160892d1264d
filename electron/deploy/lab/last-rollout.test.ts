import { expect, it } from 'vitest';
import { redactDefinition, groupDefinitions } from '../definition.ts';
import { describeRollout, undoChanges } from './last-rollout.ts';
import { mergeLabChanges } from './merge.ts';
import { shownChange } from '../review.ts';

const task = (limit: number, token = 's3cret') => ({
  id: 'cpu',
  'template-id': '',
  type: 'stream',
  dbrps: [{ db: 'telegraf', rp: 'autogen' }],
  script: `var token = '${token}'\nvar crit = ${limit}\nstream|from()`,
  status: 'enabled',
  vars: {},
});
const member = (name: string, held: object) => ({
  name,
  api: { shown: `http://${name}` },
  before: groupDefinitions([held]),
});
const before = [member('a', task(10)), member('b', task(10, 'other'))];
const copied = [redactDefinition(task(10))];
const changesTo = (...own: object[]) =>
  mergeLabChanges({
    copied: groupDefinitions(copied),
    lab: groupDefinitions(own.map(redactDefinition)),
    members: before,
    logins: [],
  });
const last = describeRollout({ lab: 'copy', at: 0, copied }, changesTo(task(5)), before);

it('restores each member with its own secrets, although it has stored none', () => {
  expect(JSON.stringify(last)).not.toMatch(/s3cret|other/);
  const [change] = undoChanges(last, [member('a', task(5)), member('b', task(5, 'other'))]);
  expect(change.steps.map(({ wanted }) => wanted)).toEqual([task(10), task(10, 'other')]);
  expect(change.authored).toEqual(copied[0]);
  expect(undoChanges(last, before)).toEqual([]);
});

it('does not undo what somebody has changed since', () => {
  const [change] = undoChanges(last, [member('a', task(5)), member('b', task(7, 'other'))]);
  expect(change).toMatchObject({ isAlsoChangedThere: true, checks: [{ result: 'error' }] });
});

it('names a disable and a deletion, with the commands that are sent', () => {
  const shown = (...own: object[]) => changesTo(...own).map(shownChange);
  expect(shown({ ...task(10), status: 'disabled' })).toMatchObject([
    { risk: 'disables', diffs: [{ commands: [['disable', 'cpu']] }] },
  ]);
  expect(shown()).toMatchObject([{ risk: 'deletes', diffs: [{ commands: [['delete', 'tasks', 'cpu']] }] }]);
});
