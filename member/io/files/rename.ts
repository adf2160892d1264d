import { rename as renameOnce } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { retryWhileHeld } from '../../base/files/held-file.ts';

/** Use this instead of Node's `rename`. On Windows, it waits while a virus scanner has the file open. */
export function rename(from: string, to: string): Promise<void> {
  return retryWhileHeld(() => renameOnce(from, to), pause, process.platform);
}
