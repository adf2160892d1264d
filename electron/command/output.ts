/** Prints a command's output: JSON lines or text on standard output, and errors on standard error. */
import type { EventLine } from './event-lines.ts';
import { print, printable } from '../../member/base/terminal-text.ts';

export interface Output {
  /** Prints one JSON line. Prints nothing in text mode. */
  event(line: EventLine): void;
  /** Prints human-readable text. Prints nothing in JSON mode. */
  text(text: string): void;
  trouble(text: string): void;
}

export function outputTo(stdout: NodeJS.WritableStream, stderr: NodeJS.WritableStream, isJson: boolean): Output {
  return {
    event(line) {
      const { event, ...rest } = line;
      if (isJson) print(stdout, `${JSON.stringify({ event, time: new Date().toISOString(), ...rest })}\n`);
    },
    text(text) {
      if (!isJson) print(stdout, `${text}\n`);
    },
    trouble(text) {
      print(stderr, `kapacitor-lab: ${text}\n`);
    },
  };
}

/** Reports why a command failed, and returns its exit code. */
export function refuse(message: string, output: Output): number {
  output.trouble(message);
  output.event({ event: 'failed', message });
  return 1;
}

/** Replaces the line of progress in a terminal. An empty text removes it. */
export function showProgress(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\x1b[K${printable(text)}`);
}
