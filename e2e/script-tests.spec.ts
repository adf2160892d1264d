/** Tests `kapacitor-lab test`, a command for CI that works without a running member. */
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { root, run } from './fixtures/lab-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'kapacitor-tests-'));
test.beforeAll(() => cpSync(join(root, 'resources/samples'), folder, { recursive: true }));
test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('exits with 0 if all alerts are as expected, otherwise with 1, and says which differ', async () => {
  const passed = await run('lab/kapacitor-lab.js', ['test', folder]);
  expect(passed).toMatchObject({ code: 0, stderr: '' });
  expect(passed.stdout).toMatch(/^passed {2}cpu_high, 2 alerts\n[^]*\n6 tests, all passed\n$/);

  const script = join(folder, 'cpu_high.tick');
  writeFileSync(script, readFileSync(script, 'utf8').replace('crit = 10.0', 'crit = 1.0'));
  const failed = await run('lab/kapacitor-lab.js', ['test', folder]);
  expect(failed.code).toBe(1);
  expect(failed.stdout).toContain(`FAILED  cpu_high
  - expected, did not fire  2026-03-02T10:00:17Z  CRITICAL  cpu_high:web-03  "cpu_high:web-03 is CRITICAL"
  + fired, not expected     2026-03-02T10:00:17Z  WARNING   cpu_high:web-03  "cpu_high:web-03 is WARNING"
`);
  expect(failed.stdout).toMatch(/\n6 tests, 1 failed\n$/);
});

test('an empty folder is a failure, so that CI notices a wrong path', async () => {
  const { code, stderr } = await run('lab/kapacitor-lab.js', ['test', join(root, 'resources/docs')]);
  expect([code, stderr]).toEqual([1, expect.stringContaining('there are no tests in ')]);
});
