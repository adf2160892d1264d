import { randomBytes } from 'node:crypto';
import { chmod, rm, writeFile } from 'node:fs/promises';
import { rename } from './rename.ts';

/**
 * Replaces a file atomically: readers see either the old contents or the new, never a partial write, even after a
 * crash.
 */
export async function writeWhole(file: string, text: string | Uint8Array, mode = 0o600): Promise<void> {
  const part = `${file}.${randomBytes(4).toString('hex')}.part`;
  try {
    await writeFile(part, text, { mode, flush: true });
    await chmod(part, mode);
    await rename(part, file);
  } catch (error) {
    // The first error says more than a failure to clean up.
    await rm(part, { force: true }).catch(() => undefined);
    throw error;
  }
}
