#!/usr/bin/env node
/**
 * Runs the tests in a folder: `script-tests.js FOLDER [--json]`. `kapacitor-lab test` runs this as a separate program,
 * because the lab's own program does not include the task engine. The exit status is 0 if all tests passed, otherwise
 * 1.
 */
import { errorText } from '../base/error-text.ts';
import { hasPassed, runTestsIn, type FinishedTest } from '../shell/script-tests/test-folder.ts';
import type { TestAlert } from '../tasks/script-tests/script-test.ts';

const [folder = '.', ...options] = process.argv.slice(2);
const isJson = options.includes('--json');

async function main(): Promise<number> {
  let [count, failed] = [0, 0];
  for await (const test of runTestsIn(folder, warnSkipped)) {
    count++;
    if (!hasPassed(test.result)) failed++;
    process.stdout.write(isJson ? `${JSON.stringify(jsonOf(test))}\n` : textOf(test) + warningsOf(test));
  }
  if (count === 0) throw new Error(`there are no tests in ${folder}: test file names must end with .test.yml`);
  if (!isJson)
    process.stdout.write(`\n${amount(count, 'test')}, ${failed === 0 ? 'all passed' : `${failed} failed`}\n`);
  return failed === 0 ? 0 : 1;
}

function warnSkipped(file: string): void {
  process.stderr.write(`warning: ${file} is skipped, because its name does not end with .test.yml\n`);
}

/** The warnings of a failed test are listed with its other details. */
function warningsOf({ name, result, warnings }: FinishedTest): string {
  return warnings.map((warning) => (hasPassed(result) ? `warning: ${name}: ${warning}\n` : `  ${warning}\n`)).join('');
}

function jsonOf(test: FinishedTest): unknown {
  const { name, result, warnings } = test;
  const found = result.ok ? { error: null, ...result.value } : { error: result.error };
  return { event: 'test', time: new Date().toISOString(), name, passed: hasPassed(result), ...found, warnings };
}

function textOf({ name, result }: FinishedTest): string {
  if (!result.ok) return `FAILED  ${name}: ${result.error}\n`;
  const { fired, missing, unexpected } = result.value;
  if (missing.length + unexpected.length === 0) return `passed  ${name}, ${amount(fired, 'alert')}\n`;
  const rows = [
    ...missing.map((alert) => ({ alert, sign: '- expected, did not fire' })),
    ...unexpected.map((alert) => ({ alert, sign: '+ fired, not expected   ' })),
  ].toSorted((a, b) => (a.alert.time < b.alert.time ? -1 : a.alert.time > b.alert.time ? 1 : 0));
  return `FAILED  ${name}\n${rows.map(({ alert, sign }) => `  ${sign}  ${lineOf(alert)}\n`).join('')}`;
}

function lineOf({ time, level, id, message }: TestAlert): string {
  return `${time}  ${level.padEnd(8)}  ${id}${message === null ? '' : `  "${message}"`}`;
}

function amount(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}

main().then(
  (code) => process.exit(code),
  (error: unknown) => {
    process.stderr.write(`kapacitor-lab: ${errorText(error)}\n`);
    process.exit(1);
  },
);
