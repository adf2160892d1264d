/** Writes new files into a folder: all of them, or none. */
import { lstatSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorText } from '../../member/base/error-text.ts';
import { err, ok, type Result } from '../../member/base/result.ts';

/** `files` are by their paths in `dir`. Those in `optional` are left out if they exist. Returns the written paths. */
export function writeNewFiles(
  dir: string,
  files: Readonly<Record<string, string>>,
  optional: readonly string[] = [],
): Result<readonly string[], string> {
  const written: string[] = [];
  try {
    const taken = Object.keys(files).filter((path) => lstatSync(join(dir, path), { throwIfNoEntry: false }));
    const clashes = taken.filter((path) => !optional.includes(path));
    if (clashes.length > 0) return err(`${dir} already has ${clashes.join(', ')}, so nothing was written`);
    for (const [path, text] of Object.entries(files).filter(([one]) => !taken.includes(one))) {
      mkdirSync(dirname(join(dir, path)), { recursive: true });
      writeFileSync(join(dir, path), text, { flag: 'wx' });
      written.push(path);
    }
    return ok(written);
  } catch (error) {
    for (const path of written) rmSync(join(dir, path));
    return err(`the files can't be written to ${dir}: ${errorText(error)}`);
  }
}
