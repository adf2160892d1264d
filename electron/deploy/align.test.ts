import { expect, test } from 'vitest';
import { ok } from '../../member/base/errors/result.ts';
import { compareContents } from './align.ts';

const file = '/etc/kapacitor/load/tasks/disk.tick';

function member(name, warn, savedMs, edited) {
  const script = `stream|from()|alert().warn(lambda: "used" > ${warn})`;
  const task = { id: 'disk', type: 'stream', status: 'enabled', dbrps: [], vars: {}, 'template-id': '', script };
  const definitions = { tasks: [task], templates: [], handlers: [], unreadable: [] };
  const saved = { api: name, times: new Map([['disk', savedMs]]), loaded: new Map([['disk', { file, edited }]]) };
  return { name, content: ok({ name, definitions, values: {}, isOwn: () => false, saved }) };
}

test('a version that a restart has loaded from a file is not the newest, but a later edit is', async () => {
  const [restarted] = (await compareContents([member('k1', 75, 1, true), member('k2', 85, 2, false)])).items;
  expect([restarted.newest, restarted.lastSavedOn, restarted.loaded]).toEqual([
    undefined,
    undefined,
    { file, unedited: ['k2'], keepsEdits: false },
  ]);

  const [edited] = (await compareContents([member('k1', 75, 3, true), member('k2', 85, 2, false)])).items;
  expect(edited.newest).toEqual({ member: 'k1', behind: ['k2'] });
});
