/**
 * A log file with a size limit. When the file is full, it is renamed to `.1`, replacing any earlier `.1` file, and a
 * new file is started. Writes are synchronous, so that a file always exists before it is renamed. A failure (such as a
 * full disk) is reported once. Anything written during the failure is lost, but the lab keeps running. The next write
 * reopens the file.
 */
import { closeSync, fstatSync, mkdirSync, openSync, readSync, renameSync, writeSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { isHeld } from '../../../member/base/files/held-file.ts';

export class BoundedFile {
  private readonly file: string;
  private readonly limitBytes: number;
  private readonly onTrouble: (message: string) => void;
  private readonly firstLine: () => string;
  private descriptor: number | null = null;
  private size = 0;
  private isFailing = false;

  /** Each new file begins with the text from `firstLine`. */
  constructor(file: string, limitBytes: number, onTrouble: (message: string) => void, firstLine = () => '') {
    this.firstLine = firstLine;
    this.file = file;
    this.limitBytes = limitBytes;
    this.onTrouble = onTrouble;
    this.trying(() => this.open());
  }

  /** If this write fills the file, the file is rotated and then `onFull` is called. */
  append(text: string, onFull?: () => void): void {
    this.trying(() => {
      const descriptor = this.descriptor ?? this.open();
      this.size += writeSync(descriptor, text);
      this.isFailing = false;
      if (this.size < this.limitBytes) return;

      this.close();
      if (!this.rotate()) return;

      this.open();
      onFull?.();
    });
  }

  close(): void {
    if (this.descriptor !== null) closeSync(this.descriptor);
    this.descriptor = null;
  }

  /**
   * Returns false if another program holds the file. The next write then tries again, because waiting here would block
   * the lab. It becomes an error once the file has grown to twice its limit.
   */
  private rotate(): boolean {
    try {
      renameSync(this.file, `${this.file}.1`);
      return true;
    } catch (error) {
      if (isHeld(error, process.platform) && this.size < 2 * this.limitBytes) return false;
      throw error;
    }
  }

  private open(): number {
    mkdirSync(dirname(this.file), { recursive: true, mode: 0o700 });
    const descriptor = openSync(this.file, 'a+', 0o600);
    this.descriptor = descriptor;
    this.size = fstatSync(descriptor).size;

    // A crash or a full disk can leave a partial last line. End it with a line break, or the next line would be
    // appended to it and become unreadable too.
    const last = Buffer.from('\n');
    if (this.size > 0) readSync(descriptor, last, 0, 1, this.size - 1);
    if (last.toString() !== '\n') this.size += writeSync(descriptor, '\n');
    if (this.size === 0) this.size += writeSync(descriptor, this.firstLine());
    return descriptor;
  }

  private trying(work: () => void): void {
    try {
      work();
    } catch (error) {
      this.close();
      if (this.isFailing) return;
      this.isFailing = true;
      this.onTrouble(`${this.file} cannot be written: ${errorText(error)}`);
    }
  }
}
