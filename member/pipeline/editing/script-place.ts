/**
 * Where the cursor is in an unfinished script: in a comment, a string or a lambda, or after an operator such as `|`.
 */
export interface OpenCall {
  /** The operator before the call: `|`, `.` or `@`. Empty for a plain function call. */
  readonly sign: string;
  readonly name: string;
}

export interface ScriptPlace {
  readonly kind: 'code' | 'comment' | 'string' | 'reference' | 'regex';
  /** The start offset of the string, comment or field reference (such as `"value"`) that contains the cursor. */
  readonly start: number;
  /** The calls that enclose the cursor, outermost first. */
  readonly calls: readonly OpenCall[];
  readonly isInLambda: boolean;
}

/**
 * Matches a comment, a string, a reference, a regular expression, `lambda:`, a name with its opening bracket, or any
 * other bracket.
 */
const token = new RegExp(
  [
    String.raw`\/\/[^\n]*`,
    String.raw`'''[\s\S]*?(?:'''|$)`,
    String.raw`'(?:\\[\s\S]|[^'\\])*(?:'|$)`,
    String.raw`"(?:\\[\s\S]|[^"\\])*(?:"|$)`,
    String.raw`[=!]~\s*\/(?:\\.|[^/\\\n])*(?:\/|$)`,
    String.raw`lambda\s*:`,
    String.raw`(?:([|.@])\s*)?(?<![\p{L}\p{N}_])([\p{L}_][\p{L}\p{N}_]*)\s*\(`,
    '[()]',
  ].join('|'),
  'gu',
);

/** Determines what kind of code the cursor is in. `text` is everything before the cursor. */
export function placeAtEnd(text: string): ScriptPlace {
  const calls: (OpenCall & { isLambda: boolean })[] = [];
  let kind: ScriptPlace['kind'] = 'code';
  let start = text.length;
  let lambdaAt = -1;
  for (const match of text.matchAll(token)) {
    const [found, sign = '', name = ''] = match;
    const isAtEnd = match.index + found.length === text.length;
    const open = isAtEnd ? openKind(found) : null;
    if (open !== null) [kind, start] = [open, match.index];
    const call = calls.at(-1);
    if (found.startsWith('lambda')) {
      if (call === undefined) lambdaAt = match.index;
      else call.isLambda = true;
    } else if (found === ')') calls.pop();
    else if (found.endsWith('(') && (found === '(' || name !== ''))
      calls.push({ sign, name, isLambda: call?.isLambda ?? lambdaAt !== -1 });
  }
  // Outside a call, a lambda ends at the end of the line.
  const isInLambda = calls.at(-1)?.isLambda ?? (lambdaAt !== -1 && !text.slice(lambdaAt).includes('\n'));
  return { kind, start, calls: calls.map(({ sign, name }) => ({ sign, name })), isInLambda };
}

/** The kind of token that is unfinished. Null if the token is complete. */
function openKind(found: string): ScriptPlace['kind'] | null {
  if (found.startsWith('//')) return 'comment';
  if (found.startsWith("'''")) return found.length >= 6 && found.endsWith("'''") ? null : 'string';
  if (found.startsWith("'")) return /^'(\\[\s\S]|[^'\\])*'$/.test(found) ? null : 'string';
  if (found.startsWith('"')) return /^"(\\[\s\S]|[^"\\])*"$/.test(found) ? null : 'reference';
  if (/^[=!]~/.test(found)) return /^..\s*\/(\\.|[^/\\])*\/$/.test(found) ? null : 'regex';
  return null;
}
