/** Saves the files that the guides show, and compares the results with the output that the guides print. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { consoleBlocks, readGuide, saveFiles } from '../../e2e/fixtures/guide-page.ts';
import { runProjectTest } from '../../electron/authoring/io/project-run/run-project-test.ts';
import { checkFiles, filesBelow } from '../../electron/authoring/io/project/check-files.ts';
import { hasPassed, runTestsIn } from '../../electron/authoring/io/script-tests/test-folder.ts';

function exampleOf(guide) {
  const page = readGuide(guide);
  const folder = mkdtempSync(join(tmpdir(), 'guide-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  saveFiles(page, folder);
  return { folder, printed: consoleBlocks(page).flat().at(-1).printed };
}

function checked(folder) {
  return checkFiles(filesBelow(folder).found, { isCluster: true }).map(({ file, findings }) => ({
    file: relative(folder, file).replaceAll('\\', '/'),
    findings,
  }));
}

test.for([
  'script-tests.md#script-tests',
  '../reference/tests-and-backtests.md#a-batch-script',
  '../reference/tests-and-backtests.md#a-roll-up',
])('the script test in %s passes as printed', async (place) => {
  const { folder, printed } = exampleOf(place);
  expect(checked(folder).flatMap(({ findings }) => findings)).toEqual([]);
  const lines = [];
  for await (const { name, result, warnings } of runTestsIn(folder, expect.unreachable)) {
    expect({ name, passed: hasPassed(result), warnings }).toEqual({ name, passed: true, warnings: [] });
    const { fired, points } = result.value;
    lines.push(`passed  ${name}, ${points ? `${points.written} points` : `${fired} alerts`}\n`);
  }
  expect(printed).toBe(`${lines.join('')}\n1 test, all passed\n`);
});

test('the project in script-tests.md has no findings, passes, and fails as printed without until-ok', async () => {
  const { folder, printed } = exampleOf('script-tests.md#project-tests');
  expect(checked(folder).flatMap(({ findings }) => findings)).toEqual([]);
  const run = async () => (await runTestsIn(folder, expect.unreachable, { runProjectTest }).next()).value.result;
  expect(await run()).toEqual({ ok: true, value: { fired: 4, missing: [], unexpected: [] } });
  expect(printed).toContain('passed  tests/rack, 4 messages');
  const pager = join(folder, 'handlers/pager.yaml');
  writeFileSync(pager, readFileSync(pager, 'utf8').replace('until-ok: true', ''));
  const [{ reason }] = (await run()).value.missing;
  expect(readGuide('script-tests.md')).toContain(`  ${reason}\n`);
});

test('the script in findings.md gets the warning that is printed', () => {
  const { folder, printed } = exampleOf('../reference/findings.md');
  const files = checked(folder);
  expect(files).toMatchObject([{ file: 'web_busy.tick', findings: [{ severity: 'warning' }] }]);
  const [{ message, rule }] = files[0].findings;
  expect(printed).toContain(`warning: ${message}`);
  expect(printed).toContain(`[${rule}]`);
});

test('the template and the task in projects.md have no findings', () => {
  expect(checked(exampleOf('projects.md').folder)).toEqual([
    { file: 'tasks/swap_high.yaml', findings: [] },
    { file: 'templates/used_percent.tick', findings: [] },
  ]);
});
