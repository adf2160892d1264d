import { expect, test } from 'vitest';
import { withOverriddenDefaults } from './overridden-defaults.ts';

const task = { id: 'hot', 'template-id': 'limit', status: 'enabled', dbrps: [], vars: {}, script: '' };
const note = 'The new default of "crit" has no effect on task hot, because the environment prod sets that var.';

test.for([
  ['task', 'hot', 'var crit = 95\nvar warn = 80', [note]],
  ['template', 'limit', 'var crit = 95\nvar warn = 80', [note]],
  ['template', 'other', 'var crit = 95\nvar warn = 80', []],
  ['task', 'hot', '// Percent\nvar crit =  90\nvar warn = 85', []],
])('an edit of the %s %s to %j gets the notes %j', async ([kind, id, script, notes]) => {
  const steps = [{ had: { id, script: 'var crit = 90\nvar warn = 80' }, wanted: { id, script } }];
  const source = { environment: 'prod', entries: [{ authored: task, environmentVars: ['crit'] }] };

  const [{ checks }] = await withOverriddenDefaults([{ kind, id, steps, checks: [] }], source);
  expect(checks.map(({ text }) => text)).toEqual(notes);
});
