/** Finds the tests in a folder and runs each one with the files it references (script-tests.md). */
import fs from 'node:fs';
import { readdir } from 'node:fs/promises';
import { basename, dirname, extname, join, relative } from 'node:path';
import { errorText } from '../../base/error-text.ts';
import { err, type Result } from '../../base/result.ts';
import { sizeLimits } from '../../base/size-limits.ts';
import { readTextFile, type TextOptions } from '../../base/text-file.ts';
import { runScriptTest, type TestContent, type TestResult } from '../../tasks/script-tests/run-test.ts';
import { ignoredAlertKeys, readScriptTest } from '../../tasks/script-tests/script-test.ts';
import { dataMistakes, readTestData } from '../../tasks/script-tests/test-data.ts';
import { readRecording } from '../recordings/feed.ts';
import { RecordingFiles } from '../recordings/recording-files.ts';

const ending = /\.test\.ya?ml$/i;
/** Names that were probably meant to be tests, such as `cpu.test.yml.txt` and `cpu_test.yml`. */
const nearMiss = /[._-]tests?\.ya?ml(?:\.txt)?$/i;

export interface FinishedTest {
  /** The test file's path, relative to the folder being searched and without `.test.yml`. */
  readonly name: string;
  /** The test's result, or an error explaining why the test could not run. */
  readonly result: Result<TestResult, string>;
  /** What the user should check in the test's files. */
  readonly warnings: readonly string[];
}

/** Runs the tests in this folder and all subfolders, sorted by name. Throws if the folder can't be read. */
export async function* runTestsIn(folder: string, onSkipped: (file: string) => void): AsyncGenerator<FinishedTest> {
  for (const file of await filesIn(folder)) {
    if (ending.test(file)) {
      const files = new TestFiles();
      const result = await runTest(file, files).catch((error: unknown) => err(errorText(error)));
      const warnings = hasPassed(result) ? files.warnings : [...files.warnings, ...files.mistakes];
      yield { name: relative(folder, file).replace(ending, ''), result, warnings };
    } else if (nearMiss.test(file)) onSkipped(relative(folder, file));
  }
}

export function hasPassed(result: FinishedTest['result']): boolean {
  return result.ok && result.value.missing.length + result.value.unexpected.length === 0;
}

async function filesIn(folder: string): Promise<readonly string[]> {
  const entries = await readdir(folder, { withFileTypes: true });
  const found: string[] = [];
  for (const entry of entries.toSorted((a, b) => (a.name < b.name ? -1 : 1))) {
    const path = join(folder, entry.name);
    if (entry.isDirectory() && !/^\.|^node_modules$/.test(entry.name)) found.push(...(await filesIn(path)));
    else if (entry.isFile()) found.push(path);
  }
  return found;
}

async function runTest(file: string, files: TestFiles): Promise<Result<TestResult, string>> {
  const test = readScriptTest(files.text(file, { syntax: 'yaml' }));
  if (!test.ok) return test;
  files.warnings.push(...about(file, ignoredAlertKeys(test.value)));
  const folder = dirname(file);
  const script = files.text(join(folder, test.value.script), { syntax: 'tick' });
  const content: { writes: TestContent['writes'][number][]; queries: string[] } = { writes: [], queries: [] };
  for (const name of test.value.data) {
    const data = await files.data(join(folder, name));
    content.writes.push(...data.writes);
    content.queries.push(...data.queries);
  }
  return runScriptTest(test.value, { script, ...content }, () => performance.now());
}

/** Reads the files of one test, and collects what there is to say about them. */
class TestFiles {
  readonly warnings: string[] = [];
  /** Guesses that only matter if the test fails. */
  readonly mistakes: string[] = [];

  text(file: string, options: TextOptions): string {
    try {
      const { text, warnings } = readTextFile(fs, file, options);
      this.warnings.push(...about(file, warnings));
      return text;
    } catch (error) {
      throw new Error(`cannot read ${basename(file)}: ${errorText(error)}`, { cause: error });
    }
  }

  /**
   * `.srpl` and `.brpl` files are a member's recordings, `.json` files contain the batches of one query, and all other
   * files contain points.
   */
  async data(file: string): Promise<Omit<TestContent, 'script'>> {
    const kind = extname(file);
    if (kind === '.srpl' || kind === '.brpl') {
      const [files, type] = [new RecordingFiles(dirname(file)), kind === '.srpl' ? 'stream' : 'batch'] as const;
      const { writes, queries } = await readRecording(files, basename(file, kind), type, Infinity);
      return { writes: writes.map(({ db, rp, lines }) => ({ place: { db, rp }, lines })), queries };
    }
    const text = this.text(file, { limitBytes: sizeLimits.testDataBytes });
    if (kind.toLowerCase() === '.json') return { writes: [], queries: [text] };
    this.mistakes.push(...about(file, dataMistakes(text)));
    return { writes: readTestData(text), queries: [] };
  }
}

function about(file: string, warnings: readonly string[]): readonly string[] {
  return warnings.map((warning) => `${basename(file)}: ${warning}`);
}
