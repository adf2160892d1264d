import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { present } from '../../../member/base/errors/assert.ts';
import type { RequestInput } from '../../../electron/contract/requests.ts';
import { FakeHost } from '../../testing/fake-host.ts';
import { WorkerStandIn } from '../../testing/worker-stand-in.ts';
import { saveTest } from './save-test.ts';

beforeEach(() => void vi.stubGlobal('Worker', WorkerStandIn));
afterEach(() => void vi.unstubAllGlobals());

const lines = 'm v=1 1772445600000000000\nm v=9 1772445601000000000\n';
const given = {
  name: 'too-high',
  task: 'high',
  script: `stream|from()|alert().id('{{ .TaskName }}').crit(lambda: "v" > 5.0).stateChangesOnly().topic('t')`,
  dbrps: [],
  vars: {},
  data: { writes: [{ db: 'db', rp: 'rp', lines }], queries: [] },
};

test('keeps the data, the script and the alerts that it raises now', async () => {
  const host = new FakeHost();
  expect(await saveTest(host.bridge, given)).toMatchObject({ ok: true, value: { alerts: 1 } });
  const { files } = present(host.asked.at(-1), 'a call').input as RequestInput<'tests.save'>;
  expect(files.map(({ name }) => name)).toEqual(['too-high.test.yml', 'high.tick', 'too-high.lp']);
  expect(files[0]?.text).toContain('level: CRITICAL\n    id: high\n');
});

test('saves nothing if the script can not run', async () => {
  const host = new FakeHost();
  const saved = await saveTest(host.bridge, { ...given, script: 'stream|form()' });
  expect(saved).toMatchObject({ ok: false, error: expect.stringContaining('no method or property "form"') });
  expect(host.asked).toEqual([]);
});
