/** Writes over a file so that readers find the old content or the new one, also after a crash or on a full disk. */
import { randomBytes } from 'node:crypto';
import { statSync } from 'node:fs';
import { open, realpath, rm, writeFile } from 'node:fs/promises';
import { rename } from './rename.ts';

interface Replacement {
  readonly mode: number;
  /** Applies only if this process runs as root. */
  readonly owner?: { readonly uid: number; readonly gid: number } | undefined;
}

/** @throws the file system's error. The old file is then unchanged. */
export async function replaceFile(
  path: string,
  content: string | Uint8Array,
  { mode, owner }: Replacement,
): Promise<void> {
  const part = `${path}.${randomBytes(4).toString('hex')}.part`;
  const file = await open(part, 'wx', mode);
  try {
    try {
      await file.writeFile(content);
      const made = await file.stat();
      const isOthers = owner !== undefined && (owner.uid !== made.uid || owner.gid !== made.gid);
      if (isOthers && process.getuid?.() === 0) await file.chown(owner.uid, owner.gid);
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(part, path);
  } catch (error) {
    await rm(part, { force: true });
    throw error;
  }
}

/**
 * The same for a path that a user has named. A link is followed, an old file passes on its mode and owner, and a pipe or
 * device such as `/dev/stdout` is simply written. `mode` is for a new file.
 */
export async function replaceNamedFile(path: string, content: string | Uint8Array, mode = 0o666): Promise<void> {
  const old = statSync(path, { throwIfNoEntry: false });
  if (old === undefined) return replaceFile(path, content, { mode });
  if (!old.isFile() || path.startsWith('/dev/fd/') || path === '/dev/stdout') return writeFile(path, content);
  return replaceFile(await realpath(path), content, { mode: old.mode, owner: old });
}
