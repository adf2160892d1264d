import type { CommandHelp } from '../../base/commands/command-help.ts';
import type { Connection } from './connection.ts';

/** What the program passes to each command. */
export interface CommandContext {
  readonly connection: Connection;
  /** Writes to standard output, with control characters escaped. */
  readonly out: (text: string) => void;
  /** A signal that is aborted on SIGINT or SIGTERM. */
  readonly interrupted: AbortSignal;
}

export interface Command extends CommandHelp {
  run(context: CommandContext, args: readonly string[]): Promise<void>;
}
