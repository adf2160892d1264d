/** Prints a command's output: JSON lines or text on standard output, and errors on standard error. */
import type { EventLine } from './event-lines.ts';
import { ProgressLine, type ProgressStream } from '../../../member/base/commands/progress-line.ts';
import { print } from '../../../member/base/commands/terminal-text.ts';

export interface Output {
  /** Prints one JSON line. Prints nothing in text mode. */
  event(line: EventLine): void;
  /**
   * Prints one line of human-readable text, with the empty lines that it begins or ends with. Any other line break becomes
   * a space, because it may come from data. Prints nothing in JSON mode.
   */
  text(text: string): void;
  /** Like `text`, for several lines. The caller must have put text from data on one line, as `table` and `joinLines` do. */
  block(text: string): void;
  /** Prints an error or a warning on standard error, in both modes. All lines but the first are indented. */
  trouble(text: string): void;
  /** Says what the command is doing, if that takes long. It ends with any other output, or with an empty text. */
  progress(text: string): void;
}

const redrawMs = 250;

/** Creates the output for one run of a command, in JSON mode or in text mode. */
export function createOutput(stdout: NodeJS.WritableStream, stderr: ProgressStream, isJson: boolean): Output {
  const line = new ProgressLine(stderr, isJson);
  let timer: NodeJS.Timeout | undefined;

  const progress = (text: string): void => {
    clearInterval(timer);
    if (text === '') return line.end();
    line.show(text, performance.now());
    timer = setInterval(() => line.show(text, performance.now()), redrawMs).unref();
  };

  const printLine = (stream: ProgressStream, text: string): void => {
    progress('');
    print(stream, `${text}\n`);
  };

  return {
    event({ event, ...rest }) {
      if (isJson) printLine(stdout, JSON.stringify({ event, time: new Date().toISOString(), ...rest }));
    },
    text(text) {
      if (!isJson) printLine(stdout, withoutInnerBreaks(text));
    },
    block(text) {
      if (!isJson) printLine(stdout, text);
    },
    trouble: (text) => printLine(stderr, `kapacitor-lab: ${text.replace(/\n(?=\S)/g, '\n  ')}`),
    progress,
  };
}

function withoutInnerBreaks(text: string): string {
  return text.replace(/[\r\n]+/g, (breaks, at: number) =>
    at === 0 || at + breaks.length === text.length ? breaks : ' ',
  );
}

/** Reports why a command failed, and returns its exit code. */
export function refuse(message: string, output: Output): number {
  output.trouble(message);
  output.event({ event: 'failed', message });
  return 1;
}
