/** Writes new files into a folder: all of them, or none. */
import { lstatSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';

/** Writes `files`, which are keyed by their paths in `dir`, and returns those paths. Existing `optional` ones are skipped. */
export function writeNewFiles(
  dir: string,
  files: Readonly<Record<string, string>>,
  optional: readonly string[] = [],
): Result<readonly string[], string> {
  const written: string[] = [];

  try {
    const existing = Object.keys(files).filter((path) => lstatSync(join(dir, path), { throwIfNoEntry: false }));
    const clashes = existing.filter((path) => !optional.includes(path));
    if (clashes.length > 0) return err(`${dir} already has ${clashes.join(', ')}, so nothing was written`);

    for (const [path, text] of Object.entries(files)) {
      if (existing.includes(path)) continue;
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
