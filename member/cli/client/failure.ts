/** Makes a command exit with the given status and one line on standard error. */
export class Failure extends Error {
  override readonly name = 'Failure';
  readonly exitCode: number;

  constructor(exitCode: number, message: string) {
    super(message);
    this.exitCode = exitCode;
  }
}

/** Exit codes of the command-line programs (commands.md#exit-codes). */
export const exit = { done: 0, noCommand: 1, badArguments: 2, failed: 3, badUrl: 4 } as const;

/** No connection could be made to the server at `origin`. */
export class Unreachable extends Failure {
  readonly origin: string;

  constructor(origin: string, reason: string) {
    super(exit.failed, `cannot reach ${origin}: ${reason}`);
    this.origin = origin;
  }
}

export function badArguments(message: string): Failure {
  return new Failure(exit.badArguments, message);
}

export function failed(message: string): Failure {
  return new Failure(exit.failed, message);
}
