import { expect, test } from 'vitest';
import { ruleNamer, withNames } from './shown-plan.ts';

test("calls Chronograf's rules by their names, and keeps the IDs where files go by them", () => {
  const id = 'chronograf-v1-0a1b';
  const named = ruleNamer({
    members: [{ before: { tasks: [{ id, script: "var name = 'Disk full'\n" }] } }],
    changes: [],
  });
  const checks = [
    { of: 'merge', text: `${id} will no longer reach pager of infra` },
    { of: 'file', text: `tasks/${id}.tick: line 3` },
  ];
  expect(withNames({ changes: [{ id, checks }], extras: [{ id: 'cpu' }] }, named)).toMatchObject({
    changes: [
      { id: `Disk full (${id})`, checks: [{ text: 'Disk full will no longer reach pager of infra' }, checks[1]] },
    ],
    extras: [{ id: 'cpu' }],
  });
});
