/** The one place where a job's program is started. */
import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { join } from 'node:path';
import type { JobProgram } from '../../contract/jobs.ts';
import { childEnvironment } from '../child-environment.ts';
import type { Programs } from '../programs.ts';

export type JobPrograms = Pick<Programs, 'jobs'>;

export function startProgram(
  programs: JobPrograms,
  program: JobProgram,
  words: readonly string[],
  options: Pick<SpawnOptions, 'stdio' | 'windowsHide'>,
): ChildProcess {
  const file = join(programs.jobs, `${program}.js`);
  const child = spawn(process.execPath, [file, ...words], { ...options, env: childEnvironment() });

  // Writing fails if the program ends before it has read its input. The way that it ends tells the cause.
  child.stdin?.on('error', () => undefined);
  return child;
}
