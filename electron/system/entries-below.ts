import type { Dirent } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';

/** Lists all that is in a folder, at any depth, and follows no link. From Node 26 on, a recursive `readdir` does. */
export async function listEntriesBelow(dir: string): Promise<readonly Dirent[]> {
  const entries = await readdir(dir, { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory());

  const below = await Promise.all(folders.map(({ name }) => listEntriesBelow(join(dir, name))));
  return [...entries, ...below.flat()];
}
