import { expect, test } from 'vitest';
import { silencePlan } from './silence-plan.ts';

const nowMs = Date.parse('2026-03-02T00:00:00Z');
const window = {
  match: { topic: '', id: '', task: '', tags: { host: 'db-01', dc: 'eu' } },
  start: null,
  end: null,
  weekly: { days: ['sun'], from: '02:00', to: '04:00', zone: 'UTC' },
  reason: 'backup',
};
const file = (more = {}, isExpired = false) => ({ silence: { name: 'backup', ...window, ...more }, isExpired });
const made = (id: string, more = {}) => ({
  ...window,
  id,
  match: { ...window.match, tags: { dc: 'eu', host: 'db-01' } },
  start: '2026-02-01T00:00:00Z',
  status: 'upcoming',
  ended: null,
  author: 'project: backup',
  ...more,
});
const endedBy = (who: string) => ({ status: 'ended', ended: '2026-03-01T00:00:00Z', 'ended-by': who });

function planned(files, silences, project = {}, prunes = true): readonly string[] {
  const all = { files, ignored: [], prune: ['silences/*'], ...project };
  const { steps, extras, idle, left } = silencePlan(all, prunes, [{ members: ['a'], silences }], nowMs);
  return [
    ...steps.map(
      ({ had, wanted, refusal }) => refusal ?? `${wanted ? 'make' : 'end'} [${had.map(({ id }) => id).join()}]`,
    ),
    ...extras.map(({ spared }) => `extra: ${spared}`),
    ...idle,
    ...left,
  ];
}

test.each([
  ['makes a new window', [file()], [], ['make []']],
  ['leaves one that is as in its file', [file()], [made('1')], []],
  ['replaces one that differs', [file({ reason: 'dump' })], [made('1')], ['make [1]']],
  ['replaces one whose start has been removed', [file()], [made('1', { start: '2026-04-01T00:00:00Z' })], ['make [1]']],
  ['ends a second copy', [file()], [made('1'), made('2')], ['end [2]']],
  ['ignores an equal silence that was made by hand', [file()], [made('1', { author: 'anna' })], ['make []']],
  ['never prunes a silence that was made by hand', [], [made('1', { author: 'project: a b' })], []],
  ['prunes a window without a file', [], [made('1')], ['end [1]']],
  ['makes a pruned window again', [file()], [made('1', endedBy('ci (project: backup)'))], ['make []']],
  ['names one that a person has ended', [file()], [made('1', endedBy('anna'))], ['was ended by anna']],
  ['makes that one again if its file changes', [file({ reason: 'dump' })], [made('1', endedBy('anna'))], ['make []']],
  ['names one that has expired', [file({}, true)], [], ['has expired']],
  [
    'ends one whose file now lies in the past',
    [file({ end: '2026-02-03T00:00:00Z' }, true)],
    [made('1')],
    ['end [1]', 'expired'],
  ],
  ['refuses a server without silences', [file()], null, ['has no silences']],
])('%s', (_name, files, silences, wanted) => {
  expect(planned(files, silences)).toEqual(wanted.map((one) => expect.stringContaining(one)));
});

test.each([
  [{}, false, 'null'],
  [{ prune: ['cpu_*'] }, true, 'no pattern'],
  [{ ignored: [{ path: 'disabled/silences/backup.yaml' }] }, true, 'it has the file'],
  [{ ignored: [{ path: 'linked', isUnread: true }] }, true, 'not read whole'],
])('spares a window without a file with %j', (project, prunes, why) => {
  expect(planned([], [made('1')], project, prunes)).toEqual([expect.stringMatching(`^extra: .*${why}`)]);
});

const ours = made('1', { author: 'project: ours/backup' });

test.each([
  ['ends its window when the file goes', [], [ours], {}, ['end [1]']],
  [
    'ends one whose file is in disabled/',
    [],
    [ours],
    { ignored: [{ path: 'disabled/silences/backup.yaml' }] },
    ['end [1]'],
  ],
  ['makes a renamed window first', [file({ name: 'dump' })], [ours], {}, ['make []', 'end [1]']],
  ["leaves another project's window of the same name", [file()], [ours], { id: 'other' }, ['make []', 'project ours']],
  ['leaves an unmarked window', [], [made('1')], {}, ['extra']],
  ['takes over an unmarked window that is as in its file', [file()], [made('1')], {}, ['make [1]']],
  ['takes over none that differs', [file({ reason: 'dump' })], [made('1')], {}, ['make []', 'extra']],
  ['revives none that a person has ended', [file()], [made('1', endedBy('anna'))], {}, ['was ended by anna']],
  ['ends nothing from a subfolder', [], [ours], { top: '..' }, ['only a part']],
  ['ends nothing while a folder is unread', [], [ours], { ignored: [{ path: 'x', isUnread: true }] }, ['goes on']],
  ['ends nothing while a file is partly read', [], [ours], { findings: [{ path: 'x', isPartial: true }] }, ['goes on']],
])('a project with an ID %s', (_name, files, silences, project, wanted) => {
  expect(planned(files, silences, { id: 'ours', prune: [], ...project }, false)).toEqual(
    wanted.map((one) => expect.stringContaining(one)),
  );
});

test('an older project only warns of a window without a file', () => {
  const plan = silencePlan(
    { files: [], ignored: [], prune: [] },
    false,
    [{ members: ['a'], silences: [made('1')] }],
    nowMs,
  );
  expect(plan).toMatchObject({
    steps: [],
    left: [],
    warnings: [expect.stringContaining('goes on holding alerts back')],
  });
});
