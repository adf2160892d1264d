/**
 * How the runner and a job's program talk. The program's first argument names the job. Each line on its standard input
 * is the JSON for one run, so that no password appears in the list of processes. It prints one `JobMessage` per line.
 */

/** The job's name follows it. */
export const jobFlag = '--job=';

/** Each run ends with one `output` or one `refusal`. */
export type JobMessage =
  | { readonly kind: 'progress' | 'output'; readonly value: unknown }
  | { readonly kind: 'refusal'; readonly message: string };

/**
 * Returns a function that takes a stream's text piece by piece. Unlike `node:readline`, it drops the half line that a
 * killed process may leave, and doesn't split at U+2028, which JSON leaves unescaped.
 */
export function splitLines(onLine: (line: string) => void): (piece: string) => void {
  let unfinished = '';

  return (piece) => {
    const lines = piece.split('\n');
    lines[0] = unfinished + lines[0];
    unfinished = lines.pop() ?? '';
    for (const line of lines) onLine(line);
  };
}
