/**
 * `control.json` in the lab's folder says which process supervises the lab and how to reach it. Only the user who runs
 * the lab can read this file.
 */
import { createHash, randomBytes } from 'node:crypto';
import { link, readFile, rm, writeFile } from 'node:fs/promises';
import { z } from 'zod';
import { foreignFolder, labFiles } from '../../lab/storage/lab-files.ts';
import { rename } from '../../system/rename.ts';

const controlFile = z.object({
  pid: z.number(),
  /** Path of the Unix socket, or name of the Windows pipe. */
  address: z.string(),
  token: z.string(),
});

export type ControlFile = z.infer<typeof controlFile>;

export async function readControlFile(dir: string): Promise<ControlFile | null> {
  // Ignore the file if another user owns the folder, because that user could make the file point to a process that
  // impersonates the lab.
  return (await foreignFolder(dir)) === null ? parsed(await textOf(labFiles.control(dir))) : null;
}

/** Returns an empty string if the file does not exist. */
function textOf(file: string): Promise<string> {
  return readFile(file, 'utf8').catch(() => '');
}

function parsed(text: string): ControlFile | null {
  try {
    return controlFile.parse(JSON.parse(text));
  } catch {
    return null;
  }
}

/**
 * Makes this process the supervisor of the folder. Returns null on success. Otherwise returns the details of the
 * current supervisor. If several processes try at once, exactly one succeeds, even if a killed supervisor left its file
 * behind. The socket in `content` must already be listening, because the other processes check it with `isThere`.
 */
export async function claimControlFile(
  dir: string,
  content: ControlFile,
  isThere: (other: ControlFile) => Promise<boolean>,
): Promise<ControlFile | null> {
  const file = labFiles.control(dir);
  const part = `${file}.${randomBytes(4).toString('hex')}.part`;
  await writeFile(part, JSON.stringify(content), { mode: 0o600 });
  try {
    for (;;) {
      const found = await textOf(file);
      const holder = parsed(found);
      if (holder !== null && (await isThere(holder))) return holder;
      if (await replace(file, found, part, isThere)) return null;
    }
  } finally {
    await rm(part, { force: true });
  }
}

/**
 * If the control file still has the expected contents (`found`), replaces it with the temporary file (`part`). A hard
 * link named after those contents acts as a lock: only the process that creates the link may replace the file.
 */
async function replace(
  file: string,
  found: string,
  part: string,
  isThere: (other: ControlFile) => Promise<boolean>,
): Promise<boolean> {
  const gate = `${file}.${createHash('sha256').update(found).digest('hex').slice(0, 16)}.next`;
  if (!(await isLinked(part, gate))) {
    const other = parsed(await textOf(gate));
    // Another process holds the lock. If that process has died, remove its stale lock.
    if (other !== null && !(await isThere(other))) await rm(gate, { force: true });
    return false;
  }
  try {
    // Another process may have just replaced the control file and released the lock, so check that the file still has
    // the expected contents (`found`).
    if ((await textOf(file)) !== found) return false;
    await rename(part, file);
    await removeSocket(parsed(found));
    return true;
  } finally {
    await rm(gate, { force: true });
  }
}

/** Creates a hard link, and returns whether that succeeded. Unlike a rename, this fails if the target exists. */
function isLinked(file: string, at: string): Promise<boolean> {
  return link(file, at).then(
    () => true,
    (error: NodeJS.ErrnoException) => {
      if (error.code === 'EEXIST') return false;
      throw error;
    },
  );
}

async function removeSocket(of: ControlFile | null): Promise<void> {
  if (of !== null && process.platform !== 'win32') await rm(of.address, { force: true });
}

/** Removes the control file if it is still this process's own. Call this before closing the control socket. */
export async function removeControlFile(dir: string, content: ControlFile): Promise<void> {
  if ((await readControlFile(dir))?.token === content.token) await rm(labFiles.control(dir), { force: true });
  await removeSocket(content);
}
