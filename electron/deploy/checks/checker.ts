/** Runs `check-scripts`, because this process does not include the TICKscript engine. */
import { execFile } from 'node:child_process';
import { z } from 'zod';
import { alertOutlet, type AlertOutlet } from '../../../member/api/alert-outlets.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { childEnvironment } from '../../system/child-environment.ts';
import type { TaskDefinition } from '../server/definitions.ts';

const compileLimitMs = 60_000;

export function runChecker<T>(
  answerSchema: z.ZodType<T>,
  args: readonly string[],
  input: unknown,
  limitMs = compileLimitMs,
): Promise<Result<T, string>> {
  const options = { env: childEnvironment(), maxBuffer: 64 << 20, timeout: limitMs, windowsHide: true };
  return new Promise((resolve) => {
    const child = execFile(process.execPath, args, options, (error, stdout, stderr) =>
      resolve(
        error === null
          ? ok(answerSchema.parse(JSON.parse(stdout)))
          : err(`the scripts could not be checked: ${stderr.trim() || error.message}`),
      ),
    );
    // Writing fails if the program exits before reading all its input. Ignore that error, because the `execFile`
    // callback above reports the cause.
    child.stdin?.on('error', () => undefined);
    child.stdin?.end(JSON.stringify(input));
  });
}

/** A task and the alerts that it can raise. Those are null if its script can't be compiled here. */
export type Outlined = Pick<TaskDefinition, 'id'> & { readonly outlets: readonly AlertOutlet[] | null };

export async function outlined(
  program: string,
  tasks: readonly TaskDefinition[],
): Promise<Result<readonly Outlined[], string>> {
  const answer = await runChecker(z.array(z.array(alertOutlet).nullable()), [program, '--outlets'], tasks);
  return answer.ok ? ok(tasks.map(({ id }, at) => ({ id, outlets: answer.value[at] ?? null }))) : answer;
}
