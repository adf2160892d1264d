import { onOneLine, print } from '../../base/commands/terminal-text.ts';

/** Prints a warning on standard error. It doesn't change the exit status. */
export function warn(text: string): void {
  print(process.stderr, `warning: ${onOneLine(text)}\n`);
}
