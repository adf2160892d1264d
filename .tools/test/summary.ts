/** The end of a test run's output: where the time went, and what was skipped or has failed. */
import { stripVTControlCharacters } from 'node:util';
import type { Result } from './reports.ts';

export interface Finished {
  readonly name: string;
  readonly seconds: number;
  /** Not a number where the system doesn't say. */
  readonly cpuSeconds: number;
  readonly results: readonly Result[];
}

const slowestCount = 20;

export function having(outcome: Result['outcome'], results: readonly Result[]): readonly Result[] {
  return results.filter((result) => result.outcome === outcome);
}

export function totals(results: readonly Result[]): string {
  return (['passed', 'failed', 'skipped'] as const)
    .map((outcome) => `${having(outcome, results).length} ${outcome}`)
    .join(', ');
}

function inSeconds(seconds: number): string {
  return `${(Number.isNaN(seconds) ? '?' : seconds.toFixed(0)).padStart(5)} s`;
}

export function timeLine({ name, seconds, cpuSeconds, results }: Finished): string {
  return `  ${name.padEnd(18)}${inSeconds(seconds)} ${inSeconds(cpuSeconds)} of CPU  ${totals(results)}`;
}

function slowestFiles(finished: readonly Finished[]): readonly string[] {
  const times = new Map<string, number>();
  for (const { name, results } of finished) {
    for (const { took } of results) {
      if (took === undefined) continue;
      const label = `${took.file} (${name})`;
      times.set(label, (times.get(label) ?? 0) + took.ms / 1000);
    }
  }
  const slowest = [...times].toSorted(([, a], [, b]) => b - a).slice(0, slowestCount);
  const lines = slowest.map(([label, seconds]) => `${inSeconds(seconds)}  ${label}`);
  return lines.length === 0 ? [] : ['The slowest files, by the sum of their tests:', ...lines];
}

/** Repeats the start of each error, because a CI service may show only the end of the log. */
function explained(outcome: Result['outcome'], finished: readonly Finished[]): readonly string[] {
  return finished.flatMap((suite) =>
    having(outcome, suite.results).flatMap(({ name, why = '' }) => {
      const lines = stripVTControlCharacters(why).split('\n').filter(Boolean).slice(0, 16);
      return [`${outcome} in ${suite.name}: ${name}`, ...lines.map((line) => `    ${line.slice(0, 300)}`)];
    }),
  );
}

export function summaryOf(finished: readonly Finished[]): string {
  const notPassed = [...explained('skipped', finished), ...explained('failed', finished)];
  return [...slowestFiles(finished), ...notPassed, ...finished.map(timeLine)].join('\n');
}
