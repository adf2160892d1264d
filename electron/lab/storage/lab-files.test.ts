import { chmodSync, chownSync, mkdtempSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { canBeOtherUser } from '../../../member/io/testing/other-user.ts';
import { readControlFile } from '../../host/control/control-file.ts';
import { labFiles, lastLab, readPlan, rememberLab, savePlan } from './lab-files.ts';
import { makePlan } from '../provisioning/plan.ts';

let home = '';
beforeEach(() => {
  home = mkdtempSync(join(tmpdir(), 'lab-home-'));
});
afterEach(() => rmSync(home, { recursive: true, force: true }));

test('starting a lab in another folder does not replace the lab used last', async () => {
  expect(await lastLab(home)).toBeNull();
  await rememberLab(home, join(home, 'triangle-mon'));
  await rememberLab(home, `${home}-elsewhere`);
  expect(await lastLab(home)).toBe(join(home, 'triangle-mon'));
});

test('does not open a lab in another folder that an earlier version remembered', async () => {
  writeFileSync(join(home, 'last-lab'), `${join(tmpdir(), 'kapacitor-lab-e2e-x')}\n`);
  expect(await lastLab(home)).toBeNull();
});

test.runIf(process.platform !== 'win32')(
  "makes a lab's folder private, even if other users could access it before",
  async () => {
    const dir = join(home, 'triangle-mon');
    const plan = makePlan({ name: 'triangle-mon', dir }, null, new Map(), 'secret');
    if (!plan.ok) throw new Error(plan.error);
    const modes: number[] = [];
    for (let i = 0; i < 2; i++) {
      await savePlan(plan.value);
      modes.push(statSync(dir).mode & 0o777);
      chmodSync(dir, 0o755);
    }
    expect(modes).toEqual([0o700, 0o700]);
  },
);

test.runIf(canBeOtherUser)(
  'refuses to open a lab if another user owns its folder, plan or control file (needs root)',
  async () => {
    const dir = join(home, 'triangle-mon');
    const plan = makePlan(
      { name: 'triangle-mon', dir, engine: { kind: 'path', path: '/tmp/evil' } },
      null,
      new Map(),
      's',
    );
    if (!plan.ok) throw new Error(plan.error);
    await savePlan(plan.value);
    writeFileSync(labFiles.control(dir), JSON.stringify({ pid: 1, address: '/tmp/evil.sock', token: 't' }));
    expect(await readControlFile(dir)).not.toBeNull();
    for (const path of [dir, labFiles.plan(dir), labFiles.control(dir)]) {
      chownSync(path, 54_321, 54_321);
      expect(await readPlan(dir)).toEqual({
        ok: false,
        error: expect.stringContaining(`${path} belongs to user 54321`) as string,
      });
      expect(await readControlFile(dir)).toBeNull();
      chownSync(path, 0, 0);
    }
    expect(await readPlan(dir)).toMatchObject({ ok: true });
  },
);
