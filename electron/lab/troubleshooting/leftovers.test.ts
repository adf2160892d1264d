import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { labFiles } from '../storage/lab-files.ts';
import { isLabMember } from './checks.ts';

test("only a member in a lab's folder can be a leftover", () => {
  const dir = mkdtempSync(join(tmpdir(), 'a lab '));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const command = `node kapacitord.js run -config ${labFiles.memberConfig(dir, 'kapacitor-1')}`;
  expect(isLabMember(command, 'kapacitord.js')).toBe(false);

  writeFileSync(labFiles.plan(dir), '{}');
  expect(isLabMember(command, 'kapacitord.js')).toBe(true);
  expect(isLabMember('node kapacitord.js', 'kapacitord.js')).toBe(false);
});
