import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Program } from '../../tick/syntax/node.ts';
import { parseScript } from '../../tick/syntax/parser.ts';
import { formatProgram } from '../../tick/syntax/printer.ts';

/** A few expressions that span lines change their layout more than once before they settle. */
const mostPasses = 30;

/**
 * Formats a script as Kapacitor 1.5.4 does, for editors and `kapacitor-lab fmt`. The original's formatter drops
 * comments in some places. The result replaces the user's file, so such a script is refused.
 */
export function formatScript(script: string): Result<string, string> {
  const program = parseScript(script);
  if (!program.ok) return err(program.error.message);
  let text = formatProgram(program.value);
  for (let pass = 0; pass < mostPasses; pass++) {
    const again = parseScript(text);
    if (!again.ok || meaningOf(again.value) !== meaningOf(program.value))
      return err('formatting would change the meaning of this script');
    const next = formatProgram(again.value);
    if (next === text) break;
    text = next;
  }
  const kept = new Set(commentsIn(text));
  const lost = commentsIn(script).find((comment) => !kept.has(comment));
  if (lost !== undefined) return err(`formatting would drop the comment "${lost}"; move it above its statement`);
  // Keep the line endings of a file from Windows. Strings that span lines have kept theirs already.
  return ok(
    script.includes('\r\n')
      ? text.replace(/'''[^]*?'''|(?<!\\)'(?:\\.|[^'\\])*'|\/\/[^\r\n]*(?:\r?\n)?|\r?\n/g, withCrlf)
      : text,
  );
}

const withCrlf = (found: string): string => (found.startsWith("'") ? found : found.replace(/\r?\n$/, '\r\n'));

const layoutKeys = new Set(['position', 'comment', 'isMultiLine']);

function meaningOf({ statements }: Program): string {
  return JSON.stringify(
    statements.filter(({ kind }) => kind !== 'comment'),
    (key, value: unknown) => (layoutKeys.has(key) ? undefined : typeof value === 'bigint' ? String(value) : value),
  );
}

function commentsIn(script: string): readonly string[] {
  return [
    ...script.matchAll(/'''[^]*?'''|(?<!\\)(?:'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*")|~\s*\/(?:\\.|[^/\\])*\/|\/\/(.*)/g),
  ].flatMap(([, comment]) => (comment === undefined || comment.trim() === '' ? [] : [comment.trim()]));
}
