/** Reads a lab's text files line by line, even while the lab is still writing to them. */
import { closeSync, createReadStream, fstatSync, openSync } from 'node:fs';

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
