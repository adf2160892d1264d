import { expect, test } from 'vitest';
import { pageState } from './page-state.ts';

const content = { id: 'cpu', script: 'stream', templateId: '', vars: {}, dbrps: [] };
const draft = {
  content,
  formKind: 'vars',
  rule: null,
  variables: [],
  start: null,
  form: { changes: null },
  isEdited: false,
};
const destination = { isOffered: false, changesHandler: false, changesService: false, problem: null };
const saved = {
  saving: { isShared: false, members: ['a'] },
  wantedTab: null,
  tasks: [{ id: 'cpu' }],
  templates: [],
  isTaskRead: true,
};

test.each([
  ['a saved task with vars', {}, { tab: 'form', isEdited: false, whyNoSave: null }],
  ['a chosen tab', { wantedTab: 'script' }, { tab: 'script' }],
  ['a script that is being written', { draft: { start: 'script' } }, { tab: 'script', whyNoForm: null }],
  [
    'a script without a form',
    { draft: { formKind: null }, wantedTab: 'form' },
    { tab: 'script', whyNoForm: 'The form can’t show this script.' },
  ],
  [
    'a script that has only a destination',
    { draft: { formKind: null }, destination: { isOffered: true }, wantedTab: 'form' },
    { tab: 'form' },
  ],
  ['a new destination', { destination: { changesHandler: true } }, { isEdited: true }],
  [
    'a new task with a taken name',
    { draft: { start: 'rule' } },
    { isValid: false, whyNoSave: 'There is already a task named cpu.' },
  ],
  ['a new task that a member has taken', { draft: { start: 'rule', form: { changes: 'cpu' } } }, { nameProblem: null }],
  ['an unread member', { unreadMember: 'b' }, { isValid: true, whyNoSave: 'The tasks of b are still being read.' }],
  [
    'an unread member of a shared task',
    { unreadMember: 'b', saving: { isShared: true, members: ['a'] } },
    { whyNoSave: null },
  ],
  ['no member', { saving: { members: [] } }, { whyNoSave: 'There is no member to save it on.' }],
])('the page for %s', (_, part, expected) => {
  const facts = {
    ...saved,
    ...part,
    draft: { ...draft, ...part.draft },
    destination: { ...destination, ...part.destination },
  };

  expect(pageState(facts)).toMatchObject(expected);
});
