/** A mistake in the description of a series, and where it is. */
import { lineAt } from '../../../member/base/files/text-decoding.ts';

/** The line and the column begin at 1. */
export interface SeriesProblem {
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

export function problemText({ line, column, message }: SeriesProblem): string {
  return `line ${line}, column ${column}: ${message}`;
}

/**
 * Moves a problem of `text` to its place in the YAML file that holds the text. If YAML has changed the text, as it does
 * with escapes in quotes, the place stays that within the text.
 */
export function problemInFile(problem: SeriesProblem, text: string, file: string): string {
  const lines = text.split('\n').slice(0, problem.line);
  const pattern = lines.map((line) => line.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&')).join('\\r?\\n *');
  const found = new RegExp(`${pattern}(?=['"]|\\r?$)`, 'm').exec(file);
  if (found === null) return `in the series, ${problemText(problem)}`;
  const at = found.index + found[0].length - (lines.at(-1)?.length ?? 0);
  const indent = at - file.slice(0, at).lastIndexOf('\n') - 1;
  return problemText({ ...problem, line: lineAt(file, at), column: indent + problem.column });
}
