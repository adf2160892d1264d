/** A program's side of `electron/contract/job-messages.ts`. */
import type { z } from 'zod';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { jobFlag, splitLines, type JobMessage } from '../../contract/job-messages.ts';
import type { JobInput, JobName, JobProgram, JobProgress, jobs, JobsOf } from '../../contract/jobs.ts';

/** The engine's values are read-only, and the types of schemas are not. */
type Frozen<T> = T extends object ? { readonly [Key in keyof T]: Frozen<T[Key]> } : T;

export type SentOutput<Name extends JobName> = Frozen<z.input<(typeof jobs)[Name]['output']>>;

/** One function for each of a program's jobs. An error that it throws refuses the run. */
export type JobHandlers<Program extends JobProgram> = {
  readonly [Name in JobsOf<Program>]: (
    input: JobInput<Name>,
    report: (progress: JobProgress<Name>) => void,
  ) => SentOutput<Name> | Promise<SentOutput<Name>>;
};

type Handler = (input: never, report: (progress: unknown) => void) => unknown;

const [, , firstWord = ''] = process.argv;

/** False if the program has been started for a terminal or an editor. */
export const isStartedForJob = firstWord.startsWith(jobFlag);

/** Runs the job that the program's argument names, once for each line of input. The program ends with its input. */
export function serveJob(handlers: Readonly<Record<string, Handler>>): void {
  const handler = handlers[firstWord.slice(jobFlag.length)];
  if (handler === undefined) throw new Error(`the argument must be ${jobFlag}${Object.keys(handlers).join('|')}`);

  // If the program that asked has ended, nobody needs the rest.
  process.stdout.on('error', () => process.exit(1));
  process.stdin.setEncoding('utf8').on(
    'data',
    splitLines((line) => void answer(handler, line)),
  );
}

async function answer(handler: Handler, line: string): Promise<void> {
  try {
    // The runner is our own code, and its types pair each job with its input.
    const value = await handler(JSON.parse(line) as never, (progress) => send({ kind: 'progress', value: progress }));
    send({ kind: 'output', value });
  } catch (error) {
    send({ kind: 'refusal', message: errorText(error) });
  }
}

function send(message: JobMessage): void {
  process.stdout.write(`${JSON.stringify(message)}\n`);
}
