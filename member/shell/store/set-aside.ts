/**
 * Saves data that a member can no longer use. The files go to `removed/` in its data folder. There are two cases: a
 * joining member's handlers whose IDs the cluster already uses (rule D9), and a removed member's copy of the shared
 * data (rule D11). The member continues only after the files are on disk.
 */
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { errorText } from '../../base/error-text.ts';
import { formatVersions } from '../../base/format-version.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { isObject } from '../../base/shape.ts';
import type { JsonValue } from '../../base/store.ts';
import { makePrivateFolder, privateFileMode } from '../files/private-files.ts';
import { replaceFile } from '../files/replace-file.ts';

export function createSetAside(dataDir: string) {
  return {
    /** The data is durable when `done` is called. */
    write(name: string, content: JsonValue, done: (result: Result<void, string>) => void): void {
      void writeDurably(join(dataDir, 'removed'), name, content).then(done);
    },
  };
}

async function writeDurably(folder: string, name: string, content: JsonValue): Promise<Result<void, string>> {
  try {
    makePrivateFolder(folder);
    const path = join(folder, `${name}.json`);
    const versioned = { version: formatVersions.setAside, ...(isObject(content) ? content : { rows: content }) };
    await replaceFile(path, `${JSON.stringify(versioned, undefined, 2)}\n`, { mode: privateFileMode });
    return ok(undefined);
  } catch (error) {
    return err(`cannot set aside ${name}: ${errorText(error)}`);
  }
}

/** Names of the files in `removed/`, without their extension. */
export async function listSetAside(dataDir: string): Promise<readonly string[]> {
  try {
    const names = await readdir(join(dataDir, 'removed'));
    return names.filter((name) => name.endsWith('.json')).map((name) => name.slice(0, -'.json'.length));
  } catch {
    return [];
  }
}
