/**
 * Converts variables from the API's JSON format to script values. Used when a script is checked or run without being
 * defined as a task.
 */
import type { Result } from '../base/errors/result.ts';
import type { WireValue } from '../base/values/wire-value.ts';
import type { Var } from '../tick/evaluate/vars.ts';
import { parseLambda } from '../tick/syntax/parser.ts';
import { checkPattern } from '../tick/text/pattern.ts';
import { readVars, scriptVars, type VarCompiler } from './task-vars.ts';

export const varCompiler: VarCompiler = {
  parseLambda(text) {
    const parsed = parseLambda(text);
    return parsed.ok ? parsed : { ok: false, error: parsed.error.message };
  },
  regexProblem: checkPattern,
};

export function jsonVars(json: WireValue | undefined): Result<ReadonlyMap<string, Var>, string> {
  const read = readVars(json);
  return read.ok ? scriptVars(read.value, varCompiler) : read;
}
