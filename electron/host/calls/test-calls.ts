/** A lab's script tests, which are stored as files in the lab's folder (script-tests.md). */
import { execFile } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { testResult, type TestResult } from '../../contract/requests.ts';
import { writeWhole } from '../../lab/folder/lab-files.ts';
import type { Lab } from '../../lab/lab.ts';
import { childEnvironment } from '../../lab/processes/child-environment.ts';
import type { CallGroup } from './call-group.ts';
import { HostFailure } from '../host-failure.ts';

export function testCalls(lab: Lab): CallGroup<'tests'> {
  return {
    'tests.save': async ({ files }) => {
      const folder = join(lab.plan.dir, 'tests');
      await mkdir(folder, { recursive: true, mode: 0o700 });
      for (const { name, text } of files) await writeWhole(join(folder, name), text);
      return { folder };
    },
    'tests.run': async () => ({ tests: await runTests(lab.programs.scriptTests, lab.plan.dir) }),
  };
}

/** Runs the script tests in the lab's folder. These include the tests for the sample tasks. */
function runTests(program: string, folder: string): Promise<TestResult[]> {
  const options = { env: childEnvironment(), maxBuffer: 64 << 20, windowsHide: true };
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [program, folder, '--json'], options, (error, stdout, stderr) => {
      const lines = stdout.split('\n').filter((line) => line !== '');
      // An exit code of 1 only means that a test failed, so the results are still returned.
      if (lines.length > 0) resolve(lines.map((line) => testResult.parse(JSON.parse(line))));
      else reject(new HostFailure('refused', stderr.trim() || (error?.message ?? 'the tests printed nothing')));
    });
  });
}
