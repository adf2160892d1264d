/** `test --update`: writes a failed test's results into its file. */
import fs from 'node:fs';
import { resolve } from 'node:path';
import { readTextFile } from '../../../../member/base/files/text-file.ts';
import {
  withExpectedAlerts,
  withExpectedPoints,
  withOwnExpectations,
  withSentMessages,
} from '../../script-tests/update-test.ts';
import { replaceNamedFile } from '../../../../member/io/files/replace-file.ts';
import { projectSources } from '../project/project-sources.ts';
import { idOf } from '../project/source-file.ts';
import { differs, hasPassed, projectAround, runTestsIn, type FinishedTest, type TestOptions } from './test-folder.ts';

/** Returns the test's next run, or the test itself if its file stays as it is. */
export async function updateTest(folder: string, test: FinishedTest, options: TestOptions): Promise<FinishedTest> {
  const { file, result, isOfProject, isMuted = false } = test;
  // A link may lead out of the project.
  if (!result.ok || hasPassed(result) || isMuted || fs.lstatSync(file).isSymbolicLink()) return test;
  const { environment } = options;
  let { text } = readTextFile(fs, file, { syntax: 'yaml' });
  const isOwn = environment !== undefined && (await passesElsewhere(folder, test, options));
  const { points } = result.value;
  if (differs(result.value)) {
    if (isOwn) text = withOwnExpectations(text, isOfProject ? 'handlers' : 'alerts', environment);
    text = (isOfProject ? withSentMessages : withExpectedAlerts)(text, result.value, environment);
  }
  if (points !== undefined && differs(points))
    text = withExpectedPoints(isOwn ? withOwnExpectations(text, 'points', environment) : text, points, environment);
  await replaceNamedFile(file, text);
  return runAgain(folder, test, options);
}

async function passesElsewhere(folder: string, test: FinishedTest, options: TestOptions): Promise<boolean> {
  const names = projectSources(projectAround(test.file, folder), {}).environments.map(({ path }) => idOf(path));
  for (const environment of names.filter((name) => name !== options.environment))
    if (hasPassed((await runAgain(folder, test, { ...options, environment, isStrict: false })).result)) return true;
  return false;
}

async function runAgain(folder: string, test: FinishedTest, options: TestOptions): Promise<FinishedTest> {
  for await (const again of runTestsIn(folder, () => undefined, { ...options, only: [resolve(test.file)] }))
    return again;
  return test;
}
