/** Runs `check-scripts`, and the other programs that run scripts, which must not hold up the app. */
import { execFile } from 'node:child_process';
import type { z } from 'zod';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { childEnvironment } from '../../system/child-environment.ts';

const compileLimitMs = 60_000;

/** Runs a Node program with `input` as JSON on its standard input, and returns the JSON that it prints. */
export function runChecker<T>(
  answerSchema: z.ZodType<T>,
  args: readonly string[],
  input: unknown,
  limitMs = compileLimitMs,
): Promise<Result<T, string>> {
  const options = { env: childEnvironment(), maxBuffer: 64 << 20, timeout: limitMs, windowsHide: true };

  return new Promise((resolve) => {
    const child = execFile(process.execPath, args, options, (error, stdout, stderr) => {
      if (error !== null) return resolve(err(`the scripts could not be checked: ${stderr.trim() || error.message}`));

      const answer = answerSchema.parse(JSON.parse(stdout));
      resolve(ok(answer));
    });

    // Writing fails if the program exits before reading all its input. Ignore that error, because the `execFile`
    // callback above reports the cause.
    child.stdin?.on('error', () => undefined);
    child.stdin?.end(JSON.stringify(input));
  });
}
