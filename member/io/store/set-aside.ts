/**
 * Saves data that a member can no longer use. The files go to `removed/` in its data folder. There are three cases: a
 * joining member's handlers whose IDs the cluster already uses (rule D9), a removed member's copy of the shared data
 * (rule D11), and a task or service that a shared save has displaced (rules D46 and D48).
 * The member continues only after the data is on disk.
 */
import { readdirSync, statSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { errorText } from '../../base/errors/error-text.ts';
import { fewNames } from '../../base/text/few-names.ts';
import { formatVersions } from '../../base/files/format-version.ts';
import { grouped } from '../../base/values/grouped.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isObject } from '../../base/values/shape.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import { setAsideTime } from '../../tasks/set-aside-name.ts';
import { makePrivateFolder, privateFileMode } from '../files/private-files.ts';
import { replaceFile } from '../files/replace-file.ts';

const warnForMs = 86_400_000;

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

/** Returns a function that warns of the tasks, templates and services that were set aside in the last day, while their files exist. */
export function setAsideWarnings(dataDir: string): (wallMs: number) => readonly Warning[] {
  const folder = join(dataDir, 'removed');
  let listed: { readonly changedMs: number; readonly files: readonly string[] } = { changedMs: 0, files: [] };
  return (wallMs) => {
    try {
      const changedMs = statSync(folder, { throwIfNoEntry: false })?.mtimeMs ?? 0;
      // A folder's time may be as coarse as two seconds.
      if (changedMs !== listed.changedMs || Math.abs(wallMs - changedMs) < 3_000)
        listed = { changedMs, files: changedMs === 0 ? [] : readdirSync(folder).sort() };
    } catch {
      // The folder can't be read just now, so the last listing stands.
    }
    const files = listed.files.filter((file) => (setAsideTime(file) ?? -Infinity) > wallMs - warnForMs);
    const groups = grouped(files, (file) => (file.startsWith('service.') ? 'services-set-aside' : 'tasks-set-aside'));
    const summary = "shared saves have displaced this member's own versions, which are kept";
    return Array.from(groups, ([code, names]) => warning(code, names, summary, ` in ${folder}: ${fewNames(names)}`));
  };
}
