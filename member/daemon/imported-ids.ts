/**
 * If the store has no identity yet, reads the `server.id` and `cluster.id` that Kapacitor 1.5.4 left in the data folder
 * (rule D1).
 *
 * Files named `server.id` and `cluster.id`, as the original writes them, are imported once. Why: two copies of the same
 * fact drift apart.
 */
import fs from 'node:fs';
import { join } from 'node:path';
import { clusterId, isUuid, memberId, type ClusterId, type MemberId } from '../base/cluster/ids.ts';
import { readTextFile } from '../base/files/text-file.ts';

export function importedIds(dataDir: string): { readonly memberId: MemberId; readonly clusterId: ClusterId } | null {
  const server = readId(join(dataDir, 'server.id'));
  const cluster = readId(join(dataDir, 'cluster.id'));
  if (server === undefined || cluster === undefined) return null;
  return { memberId: memberId(server), clusterId: clusterId(cluster) };
}

function readId(path: string): string | undefined {
  try {
    const text = readTextFile(fs, path).text.trim().toLowerCase();
    return isUuid(text) ? text : undefined;
  } catch {
    return undefined;
  }
}
