/**
 * When a line of a log file was written. A member states that in `ts`, by its own clock. While the lab makes this clock
 * wrong, it adds the field `true_ts` to the stored line. That can't be worked out later, because a clock that has been
 * set back shows some times twice.
 */

const trueTimeField = / true_ts=(\d{4}-[\d:.T-]+Z)$/;

/** The line as it is stored. `trueTime` corrects a time on the member's clock. */
export function withTrueTime(text: string, trueTime: (at: number) => number): string {
  const stated = statedTime(text);
  const at = stated === null ? null : trueTime(stated);
  return at === null || at === stated ? text : `${text} true_ts=${new Date(at).toISOString()}`;
}

/** Splits a stored line into its true time, if it has a time, and the text that the member wrote. */
export function readStoredLine(stored: string): { readonly at: number | null; readonly text: string } {
  const field = trueTimeField.exec(stored);
  const at = parseTime(field?.[1]);
  return field === null || at === null
    ? { at: statedTime(stored), text: stored }
    : { at, text: stored.slice(0, field.index) };
}

function statedTime(text: string): number | null {
  return parseTime(/^ts=(\S+)/.exec(text)?.[1]);
}

function parseTime(text = ''): number | null {
  const at = Date.parse(text);
  return Number.isNaN(at) ? null : at;
}
