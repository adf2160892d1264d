/** Runs one of the jobs that check a change, and words its failure for a plan. */
import { err, type Result } from '../../../member/base/errors/result.ts';
import type { JobInput, JobName, JobOutput } from '../../contract/jobs.ts';
import { runJob } from '../../system/jobs/job-runner.ts';
import type { JobPrograms } from '../../system/jobs/start-program.ts';

export async function runCheckJob<Name extends JobName>(
  programs: JobPrograms,
  name: Name,
  input: JobInput<Name>,
): Promise<Result<JobOutput<Name>, string>> {
  const result = await runJob(programs, name, input);
  return result.ok ? result : err(`the scripts could not be checked: ${result.error.message}`);
}
