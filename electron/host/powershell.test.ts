import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { powerShell } from './powershell.ts';

test('PowerShell 7 is preferred, and the one that comes with Windows is the fallback', () => {
  const dir = mkdtempSync(join(tmpdir(), 'powershell-test-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const searchPath = [join(dir, 'missing'), '', dir].join(delimiter);
  expect(powerShell(searchPath).file).toBe('powershell.exe');
  writeFileSync(join(dir, 'pwsh.exe'), '');
  expect(powerShell(searchPath).file).toBe(join(dir, 'pwsh.exe'));
});

test.skipIf(process.platform === 'win32')("finds the Store's PowerShell 7, whose link can't be followed", () => {
  const dir = mkdtempSync(join(tmpdir(), 'powershell-test-'));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  symlinkSync(join(dir, 'closed'), join(dir, 'pwsh.exe'));
  expect(powerShell(dir).file).toBe(join(dir, 'pwsh.exe'));
});
