/**
 * Everything that a command may use from its environment. It is passed in, so that tests can run commands without
 * spawning a process.
 */
import type { Connection } from './connection.ts';

export interface CommandContext {
  readonly connection: Connection;
  /** Writes to standard output as is. */
  out(text: string): void;
  /** Writes one line to standard error. */
  warn(line: string): void;
  readTextFile(path: string): string;
  writeFile(path: string, body: Buffer): void;
  nowMs(): number;
  wait(ms: number): Promise<void>;
  /** A signal that is aborted on SIGINT or SIGTERM. */
  readonly interrupted: AbortSignal;
}

export interface Command {
  /** First line of the help text: the arguments and flags. */
  readonly usage: string;
  readonly help: string;
  run(context: CommandContext, args: readonly string[]): Promise<void>;
}
