import { expect, test } from 'vitest';
import { resolveWindowNames } from './window-names.ts';

const rule = (id: string) => ({
  id,
  script: "var name = 'Disk, root'",
  'template-id': '',
  vars: {},
  dbrps: [],
  status: 'enabled',
});
const project = { files: [{ path: 'silences/disks.yaml', silence: { match: { task: 'Disk, root' } } }] };
const old = rule('chronograf-v1-a');
const added = { member: 'm', had: null, wanted: rule('chronograf-v1-b') };

function resolve(steps: readonly object[]): string {
  const members = [{ name: 'm', before: { tasks: [old], templates: [], handlers: [] } }];
  const resolved = resolveWindowNames(project, { members, changes: [{ steps }] });
  return resolved.ok ? resolved.value.files[0].silence.match.task : resolved.error;
}

test('resolves a name among the tasks that exist after the plan', () => {
  expect(resolve([])).toBe('chronograf-v1-a');
  expect(resolve([added, { member: 'm', had: old, wanted: null }])).toBe('chronograf-v1-b');
  expect(resolve([added])).toMatch(/^silences.disks.yaml: 2 tasks .*: chronograf-v1-a, chronograf-v1-b$/);
});

test('refuses a list of tasks that is the name of no rule', () => {
  expect(resolve([{ member: 'm', had: old, wanted: null }])).toMatch(/taken literally, and no rule has that name/);
});
