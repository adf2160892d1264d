import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Position, ScriptError } from './node.ts';

/** An error in a script. The parser and the evaluator throw it, and their entry points catch it with `attempt`. */
export class Refusal extends Error {
  readonly scriptError: ScriptError;

  constructor(message: string, { line, char }: Pick<Position, 'line' | 'char'>) {
    super(message);
    this.scriptError = { message, line, char };
  }
}

export function attempt<T>(run: () => T): Result<T, ScriptError> {
  try {
    return ok(run());
  } catch (error) {
    if (error instanceof Refusal) return err(error.scriptError);
    throw error;
  }
}

/** Returns the result's value, or throws its error as a `Refusal`. */
export function orRefuse<T>(result: Result<T, string>, position: Position): T {
  if (result.ok) return result.value;
  throw new Refusal(result.error, position);
}

/** Creates an error whose message begins with `line … char …: `. */
export function refusalAt(message: string, position: Position): Refusal {
  return new Refusal(`line ${position.line} char ${position.char}: ${message}`, position);
}
