/** Finds the tests in a folder and runs each one with the files it references (script-tests.md). */
import { readdir, readFile } from 'node:fs/promises';
import { basename, dirname, extname, join, relative } from 'node:path';
import { errorText } from '../../base/error-text.ts';
import { err, type Result } from '../../base/result.ts';
import { runScriptTest, type TestContent, type TestResult } from '../../tasks/script-tests/run-test.ts';
import { readScriptTest } from '../../tasks/script-tests/script-test.ts';
import { readTestData } from '../../tasks/script-tests/test-data.ts';
import { readRecording } from '../recordings/feed.ts';
import { RecordingFiles } from '../recordings/recording-files.ts';

const ending = '.test.yml';

export interface FinishedTest {
  /** The test file's path, relative to the folder being searched and without `.test.yml`. */
  readonly name: string;
  /** The test's result, or an error explaining why the test could not run. */
  readonly result: Result<TestResult, string>;
}

/** Runs the tests in this folder and all subfolders, sorted by name. Throws if the folder can't be read. */
export async function* runTestsIn(folder: string): AsyncGenerator<FinishedTest> {
  for (const file of await testFiles(folder)) {
    const name = relative(folder, file).slice(0, -ending.length);
    yield { name, result: await runTest(file).catch((error: unknown) => err(errorText(error))) };
  }
}

async function testFiles(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  const found: string[] = [];
  for (const entry of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && !/^\.|^node_modules$/.test(entry.name)) found.push(...(await testFiles(path)));
    else if (entry.isFile() && entry.name.endsWith(ending)) found.push(path);
  }
  return found;
}

async function runTest(file: string): Promise<Result<TestResult, string>> {
  const test = readScriptTest(await readFile(file, 'utf8'));
  if (!test.ok) return test;
  const folder = dirname(file);
  const script = await readFile(join(folder, test.value.script), 'utf8');
  const content: { writes: TestContent['writes'][number][]; queries: string[] } = { writes: [], queries: [] };
  for (const name of test.value.data) {
    const data = await readData(join(folder, name));
    content.writes.push(...data.writes);
    content.queries.push(...data.queries);
  }
  return runScriptTest(test.value, { script, ...content }, () => performance.now());
}

/**
 * `.srpl` and `.brpl` files are a member's recordings, `.json` files contain the batches of one query, and all other
 * files contain points.
 */
async function readData(file: string): Promise<Omit<TestContent, 'script'>> {
  const kind = extname(file);
  if (kind === '.json') return { writes: [], queries: [await readFile(file, 'utf8')] };
  if (kind !== '.srpl' && kind !== '.brpl') return { writes: readTestData(await readFile(file, 'utf8')), queries: [] };
  const [files, type] = [new RecordingFiles(dirname(file)), kind === '.srpl' ? 'stream' : 'batch'] as const;
  const { writes, queries } = await readRecording(files, basename(file, kind), type, Infinity);
  return { writes: writes.map(({ db, rp, lines }) => ({ place: { db, rp }, lines })), queries };
}
