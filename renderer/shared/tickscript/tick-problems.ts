/** Finds the errors that `kapacitor define` would report, and their positions. */
import type { Problem } from '../../ui/editor/problems.ts';
import { definePipeline } from '../../../member/pipeline/define.ts';
import type { Var } from '../../../member/tick/evaluate/vars.ts';

export interface ScriptKind {
  /** The values of the script's variables. */
  readonly vars?: ReadonlyMap<string, Var>;
  /** Whether the script is a template, which may leave variables without a value. */
  readonly isTemplate?: boolean;
}

export function scriptProblems(script: string, { vars, isTemplate = false }: ScriptKind): readonly Problem[] {
  if (script.trim() === '') return [];
  const defined = definePipeline(script, { isTemplate, ...(vars === undefined ? {} : { vars }) });
  if (defined.ok) return [];
  const { kind, message, line, char } = defined.error;
  const from = line === 0 ? firstWord(script) : offsetOf(script, line, char);
  // Ignore errors at UDF calls, because the list of UDFs is only available on the member.
  if (script.charAt(from - 1) === '@') return [];
  const [word = ''] = /^[\p{L}\p{N}_]+/u.exec(script.slice(from)) ?? [];
  const text = kind === 'script' ? `invalid TICKscript: ${message}` : message;
  return [{ from, to: from + Math.max(1, word.length), message: text }];
}

/** The position of the script's first word, where errors about the whole script are shown. */
function firstWord(script: string): number {
  return /^(\s|\/\/.*\n)*/.exec(script)?.[0].length ?? 0;
}

/** TICKscript errors give positions in UTF-8 bytes, but the page uses UTF-16 code units. */
function offsetOf(script: string, line: number, char: number): number {
  let start = 0;
  for (let i = 1; i < line; i++) start = script.indexOf('\n', start) + 1;
  const end = script.indexOf('\n', start);
  const bytes = new TextEncoder().encode(script.slice(start, end === -1 ? script.length : end));
  return start + new TextDecoder().decode(bytes.subarray(0, Math.max(0, char - 1))).length;
}
