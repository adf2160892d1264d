import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { selectTests } from './test-selection.ts';

test('a path selects a folder or one test, and anything else is explained', () => {
  const folder = mkdtempSync(join(tmpdir(), 'selection-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const testFile = join(folder, 'tests', 'cpu.test.yml');
  const script = join(folder, 'cpu.tick');
  mkdirSync(join(folder, 'tests'));
  for (const file of [testFile, script, join(folder, 'kapacitor-lab.yaml')]) writeFileSync(file, '');

  expect(selectTests(folder).value).toEqual({ folder });
  expect(selectTests(testFile).value).toEqual({ folder, only: [testFile] });
  expect(selectTests(script).error).toBe(`${script} is no test; name a folder, or a file that ends with .test.yml`);
  expect(selectTests(join(script, 'x')).error).toBe(`there is no folder or file ${join(script, 'x')}`);
});
