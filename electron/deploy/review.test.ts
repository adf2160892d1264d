import { expect, test } from 'vitest';
import { reviewedChanges, shownChange } from './review.ts';

const changeWith = (...checks) => ({
  kind: 'task',
  topic: null,
  id: 'cpu',
  state: 'changed',
  authored: null,
  steps: [],
  needs: [],
  checks,
});
const evidence = (text, isShown = true) => ({ of: 'data', result: 'note', text, isShown });
const loadNote = (text) => ({ of: 'load', result: 'note', text });

test.for([
  ['quotes another value', evidence('fires at 4.94'), evidence('fires at 4.87'), true],
  ['is no longer shown', evidence('fires at 4.94'), evidence('never fires', false), false],
  ['names another file', loadNote('from a.tick'), loadNote('from b.tick'), false],
])('a review whose note %s', ([, reviewed, fresh, holds]) => {
  const item = shownChange(changeWith(reviewed));

  expect(reviewedChanges([changeWith(fresh)], [item]).ok).toBe(holds);
});
