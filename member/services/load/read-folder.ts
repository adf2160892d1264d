/** Reads the `[load]` folder from the disk. */
import fs, { readdirSync } from 'node:fs';
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { DecodedText } from '../../base/files/text-decoding.ts';
import { readTextFile } from '../../base/files/text-file.ts';
import type { LoadedFile } from '../../tasks/load/loaded-file.ts';

/** Names of the files and subfolders in a folder. Undefined if there is no such folder. */
export function listFolder(dir: string): Result<Record<'files' | 'folders', readonly string[]>, string> | undefined {
  try {
    const entries = readdirSync(dir, { withFileTypes: true });
    const named = (isFolder: boolean): readonly string[] =>
      entries.filter((entry) => entry.isDirectory() === isFolder).map(({ name }) => name);
    return ok({ files: named(false), folders: named(true) });
  } catch (error) {
    return isMissing(error) ? undefined : err(`open ${dir}: ${errorText(error)}`);
  }
}

export function readText(path: string, syntax: LoadedFile['format']): Result<DecodedText, string> {
  try {
    return ok(readTextFile(fs, path, { syntax }));
  } catch (error) {
    return err(`failed to open file ${path}: ${errorText(error)}`);
  }
}

function isMissing(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ENOENT';
}
