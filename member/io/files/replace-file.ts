/** Writes over a file so that readers find the old content or the new one, also after a crash or on a full disk. */
import { randomBytes } from 'node:crypto';
import { statSync } from 'node:fs';
import { access, constants, open, realpath, rm, writeFile, type FileHandle } from 'node:fs/promises';
import { rename } from './rename.ts';

interface Owner {
  readonly uid: number;
  readonly gid: number;
}

interface Replacement {
  readonly mode: number;
  /** Applies as far as this process may give a file away. */
  readonly owner?: Owner | undefined;
}

/** @throws the file system's error. The old file is then unchanged. */
export function replaceFile(path: string, content: string | Uint8Array, { mode, owner }: Replacement): Promise<void> {
  return replaceWith(path, content, mode, async (file) => owner && giveTo(file, owner).catch(unlessRefused));
}

/**
 * The same for a path that a user has named. A link is followed, an old file keeps its mode, owner and group, and a pipe
 * or device such as `/dev/stdout` is simply written. `mode` is for a new file. If this process may not put such a file
 * into the folder, it writes in place. That is safe on a full disk, but not in a crash.
 */
export async function replaceNamedFile(path: string, content: string | Uint8Array, mode = 0o666): Promise<void> {
  const old = statSync(path, { throwIfNoEntry: false });
  if (old === undefined) return replaceFile(path, content, { mode });
  if (!old.isFile() || path.startsWith('/dev/fd/') || path === '/dev/stdout') return writeFile(path, content);
  const mayOverwrite = await access(path, constants.R_OK | constants.W_OK).then(
    () => true,
    () => false,
  );
  try {
    await replaceWith(await realpath(path), content, old.mode & 0o700, async (file) => {
      await (mayOverwrite ? giveTo(file, old) : giveTo(file, old).catch(unlessRefused));
      // Some file systems have no modes.
      await file.chmod(old.mode & 0o777).catch(unlessRefused);
    });
  } catch (error) {
    if (!mayOverwrite || !isRefusal(error)) throw error;
    await overwrite(path, typeof content === 'string' ? Buffer.from(content) : content);
  }
}

async function replaceWith(
  path: string,
  content: string | Uint8Array,
  mode: number,
  prepare: (file: FileHandle) => Promise<void>,
): Promise<void> {
  const part = `${path}.${randomBytes(4).toString('hex')}.part`;
  const file = await open(part, 'wx', mode);
  try {
    try {
      await prepare(file);
      await file.writeFile(content);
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

/** Anybody may choose among their own groups. Only root may choose the user. */
async function giveTo(file: FileHandle, { uid, gid }: Owner): Promise<void> {
  const made = await file.stat();
  if (made.gid !== gid) await file.chown(made.uid, gid);
  if (made.uid !== uid) await file.chown(uid, gid);
}

/** No old byte changes until the disk has taken as many bytes as the new content has. */
async function overwrite(path: string, content: Uint8Array): Promise<void> {
  const file = await open(path, 'r+');
  try {
    const old = await file.readFile();
    try {
      // A sparse file has no space for its holes yet.
      await writeFrom(file, old, 0);
      await writeFrom(file, content, old.length);
      await file.sync();
    } catch (error) {
      await file.truncate(old.length);
      throw error;
    }
    await writeFrom(file, content.subarray(0, old.length), 0);
    await file.truncate(content.length);
    await file.sync();
  } finally {
    await file.close();
  }
}

async function writeFrom(file: FileHandle, bytes: Uint8Array, start: number): Promise<void> {
  for (let at = start; at < bytes.length;) at += (await file.write(bytes, at, bytes.length - at, at)).bytesWritten;
}

/** `EBUSY` comes from a file that is mounted into a container, and `EINVAL` from an owner that the container lacks. */
function isRefusal(error: unknown): boolean {
  return error instanceof Error && 'code' in error && /^E(ACCES|PERM|ROFS|BUSY|NOTSUP|INVAL)$/.test(String(error.code));
}

function unlessRefused(error: unknown): void {
  if (!isRefusal(error)) throw error;
}
