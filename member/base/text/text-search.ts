/** Searches for which a regular expression with `.*` would take more than linear time. */

/** An action of a Go template, with its inside as a group. The end is optional, so that an unclosed action is scanned once. */
export const templateAction = /\{\{((?:(?!\}\}).)*)(?:\}\})?/gs;

/** Whether `second` matches somewhere after the first match of `first`. */
export function hasInOrder(text: string, first: RegExp, second: RegExp): boolean {
  const found = first.exec(text);
  return found !== null && second.test(text.slice(found.index + found[0].length));
}

/** Whether the text consists of these pieces, with any text of at least `shortestGap` characters between them. */
export function fitsPieces(text: string, pieces: readonly string[], shortestGap = 0): boolean {
  const [first = '', ...middle] = pieces;
  const last = middle.pop();
  if (last === undefined) return text === first;
  if (!text.startsWith(first) || !text.endsWith(last)) return false;

  // The earliest place for a piece leaves the most room for those that follow.
  let end = first.length;
  for (const piece of middle) {
    const start = text.indexOf(piece, end + shortestGap);
    if (start < end + shortestGap) return false;
    end = start + piece.length;
  }

  return end + shortestGap <= text.length - last.length;
}
