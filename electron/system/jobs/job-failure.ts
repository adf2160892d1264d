/** The ways in which a job can end without its output. */

export interface JobFailure {
  /** Only `refused` comes from the job itself. After any other, its program has ended. */
  readonly code: 'refused' | 'cancelled' | 'timeout' | 'too-much-output' | 'malformed' | 'out-of-memory' | 'crashed';
  readonly message: string;
}

const shownErrorLength = 500;

export const cancelled: JobFailure = { code: 'cancelled', message: 'the program was stopped' };

export function timeout(limitMs: number): JobFailure {
  return { code: 'timeout', message: `the program was stopped, because it took more than ${limitMs / 1_000} seconds` };
}

export function tooMuchOutput(limitBytes: number): JobFailure {
  return {
    code: 'too-much-output',
    message: `the program was stopped, because its answer has more than ${limitBytes / 2 ** 20} MiB`,
  };
}

export function malformed(reason: string): JobFailure {
  return { code: 'malformed', message: `the program's answer can't be read: ${reason.slice(0, shownErrorLength)}` };
}

/** Why a program has ended by itself, in the middle of a run. */
export function crash(exitCode: number | null, signal: string | null, errorOutput: string): JobFailure {
  if (errorOutput.includes('JavaScript heap out of memory'))
    return { code: 'out-of-memory', message: 'the program has run out of memory' };

  const end = signal === null ? `exit code ${exitCode}` : `signal ${signal}`;
  return { code: 'crashed', message: errorOutput.trim().slice(0, shownErrorLength) || end };
}
