/** Hands a command over to its job's program, which uses this process's terminal. */
import { once } from 'node:events';
import type { z } from 'zod';
import { terminalJobs } from '../../contract/jobs.ts';
import { startProgram, type JobPrograms } from './start-program.ts';

type TerminalJobs = typeof terminalJobs;

/** A job takes its declared input, or else the command's arguments. */
type Order<Name extends keyof TerminalJobs> = TerminalJobs[Name] extends { readonly input: infer Schema }
  ? { readonly input: z.output<Schema> }
  : { readonly words: readonly string[] };

/** Returns the program's exit code. */
export async function runInTerminal<Name extends keyof TerminalJobs>(
  programs: JobPrograms,
  name: Name,
  order: Order<Name>,
): Promise<number> {
  const job = terminalJobs[name];
  const { words = [], input }: { readonly words?: readonly string[]; readonly input?: unknown } = order;
  const stdin = input === undefined ? 'inherit' : 'pipe';
  const child = startProgram(programs, job.program, [...job.words, ...words], { stdio: [stdin, 'inherit', 'inherit'] });
  child.stdin?.end(JSON.stringify(input));

  // Programs such as the language server run until they are stopped, and must not outlive this one.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => child.kill());

  await once(child, 'exit');
  return child.exitCode ?? 1;
}
