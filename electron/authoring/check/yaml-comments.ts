/** Warns of values such as `channel: #ops`, which YAML reads as a comment. Each warning begins with its line. */
export function commentedValues(text: string): { readonly key: string | undefined; readonly message: string }[] {
  const lines = text.split(/\r?\n/);
  const indentOf = (line: string): number => line.search(/\S/);
  let blockIndent: number | undefined;
  return lines.flatMap((line, at) => {
    if (blockIndent !== undefined && (line.trim() === '' || indentOf(line) > blockIndent)) return [];
    blockIndent = /[:-] +[|>][-+\d]* *(?:#|$)/.test(line) ? indentOf(line) : undefined;
    const [, key, value] = /^\s*(?:-|(?:- +)?([\w-]+):) +(#[\p{L}\p{N}{_-]\S*)/u.exec(line) ?? [];
    const next = value === undefined ? undefined : lines.slice(at + 1).find((one) => !/^\s*(#|$)/.test(one));
    const hasValueBelow =
      next !== undefined &&
      (indentOf(next) > indentOf(line) ||
        (key !== undefined && indentOf(next) === indentOf(line) && /^\s*- /.test(next)));
    if (value === undefined || hasValueBelow) return [];
    const message = `line ${at + 1}: YAML reads ${value} as a comment, so ${key === undefined ? 'this item' : `"${key}"`} is empty. Put it in quotes.`;
    return [{ key, message }];
  });
}

/** Replaces each `#` and the rest of its line with spaces, so that a search skips comments. Offsets stay the same. */
export function blankComments(text: string): string {
  return text.replace(/#.*/g, (comment) => ' '.repeat(comment.length));
}
