import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorText } from '../base/errors/error-text.ts';
import { err, ok, type Result } from '../base/errors/result.ts';

/** Tolerates a full disk, because a restarted member must still send alerts even if it can't write its pid file. */
function writePid(path: string): void {
  try {
    writeFileSync(path, `${process.pid}`);
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'ENOSPC')) throw error;
    process.stderr.write(`run: cannot write the pid file ${path}, so it is left empty: ${error.message}\n`);
  }
}

/** Writes this process's ID to a file, and removes the file on exit. Creates the folder if necessary. */
export function keepPidFile(path: string): Result<void, string> {
  try {
    mkdirSync(dirname(path), { recursive: true });
    writePid(path);
    process.once('exit', () => removeOwn(path));
    return ok(undefined);
  } catch (error) {
    return err(`cannot write the pid file ${path}: ${errorText(error)}`);
  }
}

/** Removes the pid file, unless another member that was started with the same path has overwritten it. */
function removeOwn(path: string): void {
  try {
    if (existsSync(path) && ['', `${process.pid}`].includes(readFileSync(path, 'utf8'))) rmSync(path);
  } catch (error) {
    process.stderr.write(`run: cannot remove the pid file: ${errorText(error)}\n`);
  }
}
