import type { TestResult } from '../../script-tests/run-test.ts';
import { hasPassed, type FinishedTest } from './test-folder.ts';

/** The results as JUnit XML, which CI systems show. `describe` gives the text of a failure. */
export function junitReport(tests: readonly FinishedTest[], describe: (test: FinishedTest) => string): string {
  const cases = tests.map((test) => {
    const { name, result } = test;
    const head = `    <testcase classname="kapacitor-lab" name="${escaped(name)}"`;
    if (hasPassed(result)) return `${head}/>\n`;
    const [tag, message] = result.ok ? ['failure', summaryOf(result.value)] : ['error', result.error];
    return `${head}>\n      <${tag} message="${escaped(message)}">${escaped(describe(test))}</${tag}>\n    </testcase>\n`;
  });
  const errors = tests.filter(({ result }) => !result.ok).length;
  const failures = tests.filter(({ result }) => !hasPassed(result)).length - errors;
  const counts = `tests="${tests.length}" failures="${failures}" errors="${errors}"`;
  const suite = `  <testsuite name="script tests" ${counts}>\n${cases.join('')}  </testsuite>\n`;
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites ${counts}>\n${suite}</testsuites>\n`;
}

function summaryOf({ missing, unexpected, points }: TestResult): string {
  const alerts = `${missing.length} alerts missing, ${unexpected.length} not expected`;
  return points === undefined
    ? alerts
    : `${alerts}; ${points.missing.length} points missing, ${points.unexpected.length} not expected`;
}

/** XML can't hold most control characters, not even as references. */
function escaped(text: string): string {
  return text.replace(/[^\t\n\r -\ufffd]/g, ' ').replace(/[<>&"]/g, (letter) => `&#${letter.charCodeAt(0)};`);
}
