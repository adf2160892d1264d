/** Appends to a file for the `log` handler. The file is reopened for each write, so that it can be moved or rotated. */
import { open } from 'node:fs/promises';
import { errorText } from '../../base/error-text.ts';

/** `mode` and the process's umask determine the mode of a new file. Writes to the same path happen in order. */
export function createFileAppender(): (
  path: string,
  text: string,
  mode: number,
  done: (error: string | null) => void,
) => void {
  const queues = new Map<string, Promise<void>>();
  return (path, text, mode, done) => {
    const before = queues.get(path) ?? Promise.resolve();
    const mine = before.then(async () => {
      done(await append(path, text, mode));
    });
    queues.set(path, mine);
    void mine.then(() => {
      if (queues.get(path) === mine) queues.delete(path);
    });
  };
}

async function append(path: string, text: string, mode: number): Promise<string | null> {
  try {
    const file = await open(path, 'a', mode);
    try {
      await file.appendFile(text);
    } finally {
      await file.close();
    }
    return null;
  } catch (error) {
    return `failed to append to ${path}: ${errorText(error)}`;
  }
}
