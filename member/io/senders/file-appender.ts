/** Appends to a file for the `log` handler. The file is reopened for each write, so that it can be moved or rotated. */
import { appendFile } from 'node:fs/promises';
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { AppendRequest } from '../../handlers/ports.ts';

/** `mode` and the process's umask determine a new file's permissions. Writes to the same path happen in order. */
export function createFileAppender(): (request: Omit<AppendRequest, 'port'>) => Promise<Result<null, string>> {
  const latest = new Map<string, Promise<unknown>>();
  return async ({ path, body, mode }) => {
    const appended = Promise.resolve(latest.get(path))
      .then(() => appendFile(path, body, { mode }))
      .then(
        () => ok(null),
        (error: unknown) => err(`failed to append to ${path}: ${errorText(error)}`),
      );
    latest.set(path, appended);
    const result = await appended;
    if (latest.get(path) === appended) latest.delete(path);
    return result;
  };
}
