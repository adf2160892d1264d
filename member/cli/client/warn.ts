/** Prints a warning on standard error. It doesn't change the exit status. */
export function warn(text: string): void {
  process.stderr.write(`warning: ${text}\n`);
}
