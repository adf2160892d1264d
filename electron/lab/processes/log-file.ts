/**
 * Stores one process's output in a size-limited file (plus one rotated file). The most recent lines also stay in
 * memory, and each line is forwarded as it arrives. Long lines are truncated, so that a misbehaving process can't
 * exhaust memory.
 */
import { BoundedFile } from '../storage/bounded-file.ts';
import { withTrueTime } from './log-time.ts';

export interface KeptLine {
  /** The line's sequence number. Starts at 1 each time the lab starts. */
  readonly seq: number;
  /** When the line arrived, in wall-clock milliseconds. */
  readonly at: number;
  readonly text: string;
}

export const keptLines = 5_000;
/** Old lines are dropped in bulk, once there are this many. */
const trimAboveLines = keptLines * 1.2;
const lineLimit = 16_384;

export interface LogFileOptions {
  readonly file: string;
  readonly limitBytes?: number;
  readonly onLine: (line: KeptLine) => void;
  /** Corrects a time on the process's clock. */
  readonly trueTime: (at: number) => number;
}

export class LogFile {
  private readonly options: LogFileOptions;
  private readonly file: BoundedFile;
  private unfinishedLine = '';
  private seq = 0;
  private readonly kept: KeptLine[] = [];

  constructor(options: LogFileOptions) {
    this.options = options;
    // If the file can't be written, the log's subscribers get a line reporting the error.
    const onTrouble = (text: string): void => options.onLine({ seq: ++this.seq, at: Date.now(), text });
    this.file = new BoundedFile(options.file, options.limitBytes ?? 16 * 1024 * 1024, onTrouble);
  }

  /** Appends a chunk of output, which may end in the middle of a line. */
  write(chunk: string): void {
    const lines = (this.unfinishedLine + chunk).split('\n');
    this.unfinishedLine = (lines.pop() ?? '').slice(-lineLimit);
    for (const line of lines) this.addLine(line.slice(0, lineLimit));
  }

  /** Call this when the process has exited. An unfinished last line then counts as complete. */
  flush(): void {
    if (this.unfinishedLine !== '') this.addLine(this.unfinishedLine);
    this.unfinishedLine = '';
  }

  /** The last lines, oldest first. */
  recent(count = keptLines): readonly KeptLine[] {
    return this.kept.slice(-count);
  }

  close(): void {
    this.flush();
    this.file.close();
  }

  private addLine(text: string): void {
    const line = { seq: ++this.seq, at: Date.now(), text };
    this.kept.push(line);
    if (this.kept.length > trimAboveLines) this.kept.splice(0, this.kept.length - keptLines);
    this.file.append(`${withTrueTime(text, this.options.trueTime)}\n`);
    this.options.onLine(line);
  }
}
