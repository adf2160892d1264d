/** Reads the JSON reports of the test runners into one form. */
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { root } from './test-files.ts';

export interface Result {
  readonly name: string;
  readonly outcome: 'passed' | 'failed' | 'skipped';
  /** The error message, or the reason for skipping. */
  readonly why?: string | undefined;
  readonly took?: { readonly file: string; readonly ms: number };
}

export interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly message: string;
    readonly assertionResults: readonly {
      fullName: string;
      status: string;
      duration?: number;
      failureMessages: readonly string[];
    }[];
  }[];
}

export function fromVitest({ testResults }: VitestReport): readonly Result[] {
  return testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = relative(root, name);
    const results = assertionResults.map((test): Result => {
      const outcome = test.status === 'passed' || test.status === 'failed' ? test.status : 'skipped';
      const why = outcome === 'skipped' ? whySkipped(name) : test.failureMessages[0];
      return { name: `${file} › ${test.fullName}`, outcome, why, took: { file, ms: test.duration ?? 0 } };
    });
    // A file that fails to load, or fails in a hook, has no failed test.
    const isBroken = status === 'failed' && results.every(({ outcome }) => outcome !== 'failed');
    return isBroken ? [...results, { name: file, outcome: 'failed', why: message }] : results;
  });
}

/** Vitest's report has no reason for a skipped test, so this quotes the conditions in its file. */
function whySkipped(path: string): string {
  const conditions = new Set(readFileSync(path, 'utf8').match(/(?<=\.)(skipIf|runIf|skip)\((?:[^()]|\([^()]*\))+\)/g));
  return conditions.size === 0 ? 'a hook of its file failed' : `its file says ${[...conditions].join(', ')}`;
}

/** Playwright nests tests in files and groups. */
export interface PlaywrightReport {
  readonly suites?: readonly PlaywrightReport[];
  readonly specs?: readonly PlaywrightSpec[];
}

interface PlaywrightSpec {
  readonly file: string;
  readonly title: string;
  readonly tests: readonly {
    readonly projectName: string;
    readonly status: string;
    readonly annotations: readonly { type: string; description?: string }[];
    readonly results: readonly { duration: number; error?: { message?: string; stack?: string } }[];
  }[];
}

export function specsOf({ suites = [], specs = [] }: PlaywrightReport): readonly PlaywrightSpec[] {
  return [...specs, ...suites.flatMap(specsOf)];
}

export function fromPlaywright(report: PlaywrightReport): readonly Result[] {
  return specsOf(report).flatMap(({ file, title, tests }) =>
    tests.map(({ status, annotations, results }): Result => {
      const name = `e2e/${file} › ${title}`;
      const took = { file: `e2e/${file}`, ms: results[0]?.duration ?? 0 };
      if (status === 'expected') return { name, outcome: 'passed', took };
      // This includes a test that passed only when it was retried.
      if (status !== 'skipped') return { name, outcome: 'failed', why: placedError(results[0]?.error), took };
      const why = annotations.find(({ type }) => type === 'skip')?.description ?? 'another test of its file failed';
      return { name, outcome: 'skipped', why };
    }),
  );
}

/** Begins with the line of the test, because the error of a page object fits each of its callers. */
function placedError({ message = '', stack = '' }: { message?: string; stack?: string } = {}): string {
  const lines = stack.match(/[\w-]+\.spec\.ts:\d+/g) ?? [];
  return lines.length === 0 ? message : `at ${[...new Set(lines)].join(', ')}\n${message}`;
}

export type RecordingsReport = readonly (Result & { readonly group: string })[];

export function fromRecordings(report: RecordingsReport): readonly Result[] {
  return report.map(({ group, name, outcome, why }) => ({
    name: `${group}/${name}`,
    outcome,
    why: outcome === 'skipped' ? `needs ${why}` : why,
  }));
}
