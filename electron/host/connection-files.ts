import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { lastRolloutFile } from '../deploy/lab/last-rollout.ts';
import { ownVersionsFileOf } from '../deploy/rules/own-versions.ts';
import { unfinishedFileOf } from '../deploy/rules/unfinished-file.ts';
import { rename } from '../system/rename.ts';

/**
 * Gives a connection's last rollout, its unfinished changes and its rules' versions to its new name, or deletes them if
 * `to` is null. Otherwise a later connection with the old name would offer to undo them in another cluster.
 */
export async function moveConnectionFiles(home: string, name: string, to: string | null): Promise<void> {
  for (const fileOf of [lastRolloutFile, unfinishedFileOf, ownVersionsFileOf]) {
    const file = fileOf(home, name);
    if (to !== null && existsSync(file)) await rename(file, fileOf(home, to));
    else await rm(fileOf(home, to ?? name), { force: true });
  }
}
