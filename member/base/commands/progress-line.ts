/** How commands show that long work goes on. It belongs on standard error, so it never gets into a pipe's data. */
import { onOneLine, printable } from './terminal-text.ts';

export interface ProgressStream {
  write(text: string): unknown;
  readonly isTTY?: boolean;
  readonly columns?: number;
}

/** A terminal has one line that is replaced, and removed in the end. A log gets a plain line, and only after a long silence. */
const terminal = { firstMs: 1_000, everyMs: 200 };
const log = { firstMs: 60_000, everyMs: 60_000 };
const eraseLine = '\r\x1b[K';

export class ProgressLine {
  readonly #stream: ProgressStream;
  readonly #isLogged: boolean;
  #work: { readonly startMs: number; dueMs: number } | undefined;
  #isShown = false;

  /** With `isJson`, a log gets nothing, because programs may read both outputs as one. */
  constructor(stream: ProgressStream, isJson: boolean) {
    this.#stream = stream;
    this.#isLogged = !isJson;
  }

  /** Call it as often as you like. */
  show(text: string, nowMs: number): void {
    const { isTTY = false, columns = 0 } = this.#stream;
    const { firstMs, everyMs } = isTTY ? terminal : log;
    this.#work ??= { startMs: nowMs, dueMs: nowMs + firstMs };
    if (nowMs < this.#work.dueMs || !(isTTY || this.#isLogged)) return;
    this.#work.dueMs = nowMs + everyMs;
    const line = printable(onOneLine(`${text} (${Math.floor((nowMs - this.#work.startMs) / 1_000)} s)`));
    // A line that wraps can't be erased.
    this.#stream.write(isTTY ? eraseLine + line.slice(0, (columns || 80) - 1) : `kapacitor-lab: ${line}\n`);
    this.#isShown = isTTY;
  }

  /** Call it before anything else is printed. */
  end(): void {
    if (this.#isShown) this.#stream.write(eraseLine);
    this.#isShown = false;
    this.#work = undefined;
  }
}
