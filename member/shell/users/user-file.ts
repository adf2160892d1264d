/**
 * A member without a meta service (InfluxDB Enterprise's user store) keeps its users in a JSON file that only the
 * file's owner can read. The format matches the meta service's user list, so that list can be used as is. Changes take
 * effect on the next request.
 */
import fs, { chownSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { errorText } from '../../base/error-text.ts';
import { formatVersions } from '../../base/format-version.ts';
import { err, ok, type Result } from '../../base/result.ts';
import { readTextFile } from '../../base/text-file.ts';
import { makePrivateFolder } from '../files/private-files.ts';
import { rename } from '../files/rename.ts';
import type { Logger } from '../log/log.ts';
import { costOf } from './bcrypt.ts';
import { readUsers, type KnownUser, type UserSource } from './user-source.ts';

export interface UserFile extends UserSource {
  /** The number of users when the file was last read successfully. */
  count(): number;
}

/** Fails if the file exists but can't be used. */
export function openUserFile(path: string, logger: Logger): Result<UserFile, string> {
  const first = readUserFile(path);
  if (!first.ok) return first;
  let users = first.value;
  let revision = revisionOf(path);
  return ok({
    revision() {
      const current = revisionOf(path);
      if (current === revision) return revision;
      revision = current;
      const read = readUserFile(path);
      if (read.ok) users = read.value;
      else logger.error('ignoring the changed users file; the previous users remain valid', ['err', read.error]);
      return revision;
    },
    find: (name) => Promise.resolve(ok(users.find((user) => user.name === name))),
    isPassword: () => Promise.resolve(ok(false)),
    count: () => users.length,
  });
}

/** A missing file means there are no users. */
export function readUserFile(path: string): Result<readonly KnownUser[], string> {
  try {
    const { mode } = statSync(path);
    if (process.platform !== 'win32' && (mode & 0o007) !== 0)
      return err(`every user of this computer can read or change ${path}. Run: chmod 600 ${path}`);
    const users = readUsers(readTextFile(fs, path).text);
    if (!users.ok) return err(`${path}: ${users.error}`);
    const unusable = users.value.find(({ hash }) => costOf(hash) === undefined);
    return unusable === undefined ? users : err(`${path}: the hash of ${unusable.name} must be a bcrypt hash`);
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT') return ok([]);
    return err(`cannot read the users: ${errorText(error)}`);
  }
}

/** Replaces the file atomically, so that a member never reads a partial one. */
export async function writeUserFile(path: string, users: readonly KnownUser[]): Promise<Result<void, string>> {
  const next = `${path}.${process.pid}`;
  try {
    makeFolder(dirname(path));
    writeFileSync(next, `${JSON.stringify({ version: formatVersions.users, users }, null, 2)}\n`, { mode: 0o600 });
    // This often runs as root, while the member runs under another account. That account must own the new file.
    const { uid, gid } = statSync(path, { throwIfNoEntry: false }) ?? statSync(dirname(path));
    if (process.getuid?.() === 0) chownSync(next, uid, gid);
    await rename(next, path);
    return ok(undefined);
  } catch (error) {
    return err(`cannot write the users: ${errorText(error)}`);
  }
}

/**
 * Creates the data folder, which is missing if the member has never started. When run as root, it gives the new folders
 * the same owner as their parent folder.
 */
function makeFolder(path: string): void {
  const first = makePrivateFolder(path);
  if (first === undefined || process.getuid?.() !== 0) return;
  const { uid, gid } = statSync(dirname(first));
  for (let folder = path; folder.startsWith(first); folder = dirname(folder)) chownSync(folder, uid, gid);
}

function revisionOf(path: string): string {
  const stat = statSync(path, { throwIfNoEntry: false });
  return stat === undefined ? '' : `${stat.ino}/${stat.size}/${stat.ctimeMs}`;
}
