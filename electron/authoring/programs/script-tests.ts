#!/usr/bin/env node
/**
 * Runs the tests in a folder or file for `kapacitor-lab test`. `test-command.ts` declares its options, and passes them as
 * `--name=value`. The exit status is 0 if all tests passed, otherwise 1. The program also serves `test-jobs.ts`.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { onOneLine, print } from '../../../member/base/commands/terminal-text.ts';
import { untested } from '../io/project-run/coverage.ts';
import { runProjectTest } from '../io/project-run/run-project-test.ts';
import { runnableProject } from '../io/project/runnable-project.ts';
import { replaceNamedFile } from '../../../member/io/files/replace-file.ts';
import { junitReport } from '../io/script-tests/junit-report.ts';
import {
  folderStamp,
  hasPassed,
  projectAround,
  runTestsIn,
  type CurrentScripts,
  type FinishedTest,
  type TestOptions,
} from '../io/script-tests/test-folder.ts';
import { selectTests } from '../io/script-tests/test-selection.ts';
import { updateTest } from '../io/script-tests/update-file.ts';
import type { TestAlert } from '../script-tests/script-test.ts';
import { pointText, type TestPoint } from '../script-tests/test-points.ts';
import { endWhenCutOff } from '../../../member/cli/client/cut-off.ts';
import { isStartedForJob, serveJob } from './serve-job.ts';
import { resultOf, testJobs, warnSkipped } from './test-jobs.ts';

const { values, positionals } = parseArgs({ strict: false, allowPositionals: true });
const [environment, junit] = [values['env'], values['junit']].map((value) =>
  typeof value === 'string' ? value : undefined,
);
const [path = '.'] = positionals;
const watchEveryMs = 300;

async function main(): Promise<number> {
  const selection = selectTests(path);
  if (!selection.ok) throw new Error(selection.error);
  const { folder, ...filter } = selection.value;
  if (filter.only !== undefined && values['coverage'] === true)
    throw new Error("--coverage needs all tests, so name the project's folder");

  if (values['watch'] !== true) return runAll(folder, filter);
  for (let seen = ''; ; await pause(watchEveryMs)) {
    const stamp = await folderStamp(folder);
    if (stamp === seen) continue;
    seen = stamp;
    await runAll(folder, filter).catch(complain);
    if (values['json'] !== true) print(process.stdout, 'Waiting for changes. Ctrl C stops.\n\n');
  }
}

async function runAll(folder: string, current: CurrentScripts): Promise<number> {
  const tests: FinishedTest[] = [];
  const options = { ...current, environment, isStrict: values['strict'] === true, runProjectTest };
  let updated = 0;
  for await (const ran of runTestsIn(folder, warnSkipped, options)) {
    const test = values['update'] === true ? await update(folder, ran, options) : ran;
    tests.push(test);
    if (test !== ran) updated++;
    print(
      process.stdout,
      values['json'] === true ? `${JSON.stringify(jsonOf(test))}\n` : textOf(test) + warningsOf(test),
    );
  }
  if (tests.length === 0) throw new Error(`there are no tests in ${path}: test file names must end with .test.yml`);
  const failed = tests.filter(({ result }) => !hasPassed(result)).length;
  if (junit !== undefined) await replaceNamedFile(junit, junitReport(tests, textOf));
  if (values['json'] !== true)
    print(
      process.stdout,
      `\n${amount(tests.length, 'test')}, ${updated === 0 ? '' : `${updated} updated, `}${failed === 0 ? 'all passed' : `${failed} failed`}\n`,
    );
  const differs = tests.some(({ result, isMuted }) => result.ok && !hasPassed(result) && isMuted !== true);
  if (differs && environment !== undefined && values['update'] !== true && values['json'] !== true)
    print(
      process.stdout,
      `If these results are right for ${environment}, add --update. Other environments keep what they expect.\n`,
    );
  const isCovered = values['coverage'] !== true || printCoverage(folder, tests);
  return failed === 0 && isCovered ? 0 : 1;
}

/** Prints what has changed, makes the test expect the present results, and runs it again. */
async function update(folder: string, test: FinishedTest, options: TestOptions): Promise<FinishedTest> {
  const again = await updateTest(folder, test, options);
  if (again === test) return test;
  const told = JSON.stringify({ ...jsonOf(test), event: 'updated' });
  print(
    process.stdout,
    values['json'] === true ? `${told}\n` : textOf(test).replace(/^.*/, () => `updated ${test.name}`),
  );
  return again;
}

/** Returns true if the tests leave nothing out. */
function printCoverage(folder: string, tests: readonly FinishedTest[]): boolean {
  const project = runnableProject(projectAround(folder, folder), { environment });
  if (!project.ok) throw new Error(project.error);
  const found = untested(
    project.value,
    tests.flatMap(({ exercised }) => exercised ?? []),
  );
  const isBatch = (rule: string): boolean =>
    project.value.tasks.some(({ id, definition }) => definition.type === 'batch' && rule.split(' ')[0] === id);
  const advice = " A project's test runs its query if it has queries: run.";
  const gaps = [
    ...found.neverFire.map(
      (rule) => `No passing test makes the rule ${rule} fire and expects its alert.${isBatch(rule) ? advice : ''}`,
    ),
    ...found.neverRecover.map((rule) => `No passing test makes the rule ${rule} recover and expects its OK.`),
    ...found.handlers.map((handler) => `No passing test expects a message from the handler ${handler}.`),
  ];
  const words = [
    ...found.disabled.map((task) => `The rule ${task} is disabled, so it pages nobody and is not counted.`),
    gaps.join('\n') || 'Every rule fires and recovers in a test, and every handler sends in one.',
  ];
  const event = { event: 'coverage', time: new Date().toISOString(), ...found };
  print(process.stdout, `${values['json'] === true ? JSON.stringify(event) : words.join('\n')}\n`);
  return gaps.length === 0;
}

function complain(error: unknown): void {
  print(process.stderr, `kapacitor-lab: ${errorText(error)}\n`);
}

/** The warnings of a failed test are listed with its other details. */
function warningsOf({ name, result, warnings }: FinishedTest): string {
  return warnings
    .map(onOneLine)
    .map((warning) => (hasPassed(result) ? `warning: ${name}: ${warning}\n` : `  ${warning}\n`))
    .join('');
}

function jsonOf(test: FinishedTest): object {
  return { event: 'test', time: new Date().toISOString(), ...resultOf(test) };
}

function textOf({ name, result, isOfProject }: FinishedTest): string {
  if (!result.ok) return `FAILED  ${name}: ${result.error}\n`;
  const { fired, missing, unexpected, points } = result.value;
  const counts = [
    ...(points !== undefined && fired === 0 ? [] : [amount(fired, isOfProject ? 'message' : 'alert')]),
    ...(points === undefined ? [] : [amount(points.written, 'point')]),
  ];
  if (hasPassed(result)) return `passed  ${name}, ${counts.join(', ')}\n`;
  const [lacks, adds] = isOfProject
    ? ['- expected, not sent', '+ sent, not expected']
    : ['- expected, did not fire', '+ fired, not expected   '];
  const rows = [
    ...missing.map((alert) => ({ time: alert.time, line: `${lacks}  ${lineOf(alert)}` })),
    ...unexpected.map((alert) => ({ time: alert.time, line: `${adds}  ${lineOf(alert)}` })),
    ...(points?.missing ?? []).map((one) => ({ time: one.time, line: `- expected, not written   ${pointLine(one)}` })),
    ...(points?.unexpected ?? []).map((one) => ({
      time: one.time,
      line: `+ written, not expected   ${pointLine(one)}`,
    })),
  ].toSorted((a, b) => (a.time < b.time ? -1 : a.time > b.time ? 1 : 0));
  return `FAILED  ${name}\n${rows.map(({ line }) => `  ${line}\n`).join('')}`;
}

const pointLine = (point: TestPoint): string => `${point.time}  ${onOneLine(pointText(point))}`;

function lineOf({ time, level, id, message, handler, reason }: TestAlert): string {
  const parts = [handler ?? '', time, level.padEnd(8), id, message === null ? '' : `"${message}"`];
  const line = onOneLine(parts.filter((part) => part !== '').join('  '));
  return reason === undefined ? line : `${line.trimEnd()}\n${reason.replace(/^/gm, '      ')}`;
}

function amount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

endWhenCutOff();
if (isStartedForJob) serveJob(testJobs);
else
  main().then(
    (code) => (process.exitCode = code),
    (error: unknown) => {
      complain(error);
      process.exitCode = 1;
    },
  );
