/** Reads a lab's text files line by line, even while the lab is still writing to them. */
import { closeSync, createReadStream, fstatSync, openSync, read } from 'node:fs';
import { promisify } from 'node:util';

/** A snapshot of a file at the time it was opened. Reading still works if the file is renamed in the meantime. */
export interface OpenedFile {
  readonly descriptor: number;
  readonly size: number;
}

/** Null if there is no such file. For example, a log has no rotated file (`.1`) until it first fills up. */
export function openPart(file: string): OpenedFile | null {
  try {
    const descriptor = openSync(file, 'r');
    return { descriptor, size: fstatSync(descriptor).size };
  } catch {
    return null;
  }
}

/** Calls `take` with each complete line, then closes the file. An unfinished last line is left out. */
export async function eachLine(file: OpenedFile | null, take: (line: string) => void): Promise<void> {
  if (file === null) return;

  const { descriptor: fd, size } = file;
  if (size === 0) return closeSync(fd);

  let rest = '';
  for await (const chunk of createReadStream('', {
    fd,
    start: 0,
    end: size - 1,
    encoding: 'utf8',
    highWaterMark: 1 << 20,
  })) {
    const lines = `${rest}${String(chunk)}`.split('\n');
    rest = lines.pop() ?? '';
    lines.forEach(take);
  }
}

const readAt = promisify(read);
const chunkBytes = 256 * 1024;
const lineFeed = 0x0a;

/**
 * Calls `take` with the complete lines of a rotated file, newest first, until it returns false. Then closes the parts,
 * which are given oldest first.
 */
export async function eachLineFromEnd(
  parts: readonly (OpenedFile | null)[],
  take: (line: string) => boolean,
): Promise<void> {
  const files = parts.filter((part) => part !== null);

  try {
    for (const file of files.toReversed()) {
      for await (const lines of readLinesFromEnd(file)) if (!lines.every(take)) return;
    }
  } finally {
    for (const { descriptor } of files) closeSync(descriptor);
  }
}

async function* readLinesFromEnd({ descriptor, size }: OpenedFile): AsyncGenerator<readonly string[]> {
  /** The end of a line whose start has not been read yet. */
  let lineEnd = Buffer.alloc(0);

  for (let end = size; end > 0; end -= chunkBytes) {
    const start = Math.max(0, end - chunkBytes);
    const chunk = Buffer.alloc(end - start);
    await readAt(descriptor, chunk, 0, chunk.length, start);

    const bytes = Buffer.concat([chunk, lineEnd]);
    const firstLineStart = start === 0 ? 0 : bytes.indexOf(lineFeed) + 1;
    lineEnd = bytes.subarray(0, firstLineStart);

    const lines = bytes.toString('utf8', firstLineStart).split('\n');
    // What follows the last line break is empty, or unfinished.
    lines.pop();
    yield lines.toReversed();
  }
}
