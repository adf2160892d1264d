/** The jobs of the program `script-tests`. They return what the command `test` prints. */
import type { TestsJob } from '../../contract/jobs.ts';
import { runProjectTest } from '../io/project-run/run-project-test.ts';
import {
  hasPassed,
  readTest,
  runTestsIn,
  type CurrentScripts,
  type FinishedTest,
} from '../io/script-tests/test-folder.ts';
import { updateTest } from '../io/script-tests/update-file.ts';
import { print } from '../../../member/base/commands/terminal-text.ts';
import type { JobHandlers, SentOutput } from './serve-job.ts';

/** The data is sent to the window in one message. */
const dataLimit = 10_000_000;

export const testJobs: JobHandlers<'script-tests'> = { runTests, testData };

async function runTests({ folder, environment, current, updates }: TestsJob): Promise<SentOutput<'runTests'>> {
  // The tasks' vars have arrived as JSON, which the contract's type doesn't say.
  const options = { ...(current as CurrentScripts), environment, runProjectTest };
  const tests = [];

  for await (const ran of runTestsIn(folder, warnSkipped, options)) {
    const test = updates ? await updateTest(folder, ran, options) : ran;
    tests.push({ result: resultOf(test), isUpdated: test !== ran });
  }
  return tests;
}

async function testData({ file }: { readonly file: string }): Promise<SentOutput<'testData'>> {
  const read = await readTest(file);
  if (!read.ok) throw new Error(read.error);

  const { test, content } = read.value;
  const { writes, queries } = content;
  const data = { writes, queries, vars: test.vars, restMs: Number(test.restNs / 1_000_000n) };
  if (JSON.stringify(data).length > dataLimit) throw new Error(`this test has more than ${dataLimit / 1e6} MB of data`);
  return data;
}

export function resultOf({ name, result, warnings }: FinishedTest) {
  const found = result.ok ? { error: null, ...result.value } : { error: result.error };
  return { name, passed: hasPassed(result), ...found, warnings };
}

export function warnSkipped(file: string, reason: string): void {
  print(process.stderr, `warning: ${file} is skipped, because ${reason}\n`);
}
