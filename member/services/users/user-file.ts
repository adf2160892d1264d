/**
 * A member without a meta service (InfluxDB Enterprise's user store) keeps its users in a JSON file that only the
 * file's owner can read. The format matches the meta service's user list, so that list can be used as is. Changes take
 * effect on the next request.
 *
 * If the file is a symbolic link, `user add` and `user password` replace its target, which keeps its owner and mode.
 */
import fs, { chownSync, lstatSync, readlinkSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { errorText } from '../../base/errors/error-text.ts';
import { formatVersions } from '../../base/files/format-version.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isObject } from '../../base/values/shape.ts';
import { readTextFile } from '../../base/files/text-file.ts';
import { isRemoved } from '../../cluster/logins.ts';
import { makePrivateFolder, privateFileMode } from '../../io/files/private-files.ts';
import { replaceFile, replaceNamedFile } from '../../io/files/replace-file.ts';
import { jsonObject } from '../../io/documents/json-object.ts';
import type { Logger } from '../../io/log/log.ts';
import { costOf } from './bcrypt.ts';
import { readUsers, timeIn, type KnownUser, type UserSource } from './user-source.ts';

export interface UserFile extends UserSource {
  readonly path: string;
  /** The content when the file was last read successfully. */
  list(): UserList;
}

export interface UserList {
  readonly users: readonly KnownUser[];
  /** When each name was last removed from all members. `kapacitord user` has no other way to know. */
  readonly removals: ReadonlyMap<string, number>;
}

/** Fails if the file exists but can't be used. */
export function openUserFile(path: string, logger: Logger): Result<UserFile, string> {
  const first = readUserFile(path);
  if (!first.ok) return first;
  let list = first.value;
  let revision = revisionOf(path);
  return ok({
    revision() {
      const current = revisionOf(path);
      if (current === revision) return revision;
      revision = current;
      const read = readUserFile(path);
      if (read.ok) list = read.value;
      else logger.error('ignoring the changed users file; the previous users remain valid', ['err', read.error]);
      return revision;
    },
    find: (name) => Promise.resolve(ok(list.users.find((user) => user.name === name))),
    isPassword: () => Promise.resolve(ok(false)),
    path,
    list: () => list,
  });
}

/** A missing file means there are no users. */
export function readUserFile(path: string): Result<UserList, string> {
  try {
    const { mode } = statSync(path);
    if (process.platform !== 'win32' && (mode & 0o007) !== 0)
      return err(`every user of this computer can read or change ${path}. Run: chmod 600 ${path}`);
    const { text } = readTextFile(fs, path);
    const users = readUsers(text);
    if (!users.ok) return err(`${path}: ${users.error}`);
    const unusable = users.value.find(({ hash }) => costOf(hash) === undefined);
    if (unusable !== undefined) return err(`${path}: the hash of ${unusable.name} must be a bcrypt hash`);
    return ok({ users: users.value, removals: removalsIn(text) });
  } catch (error) {
    if (error instanceof Error && 'code' in error && error.code === 'ENOENT')
      return ok({ users: [], removals: new Map() });
    return err(`cannot read the users: ${errorText(error)}`);
  }
}

function removalsIn(text: string): UserList['removals'] {
  const document = jsonObject(text);
  const removed = document.ok ? document.value['removed'] : undefined;
  return new Map(Object.entries(isObject(removed) ? removed : {}).map(([name, time]) => [name, timeIn(time) ?? 0]));
}

/**
 * Deletes the users who were removed from all members, so that they stay out if the member goes back to an earlier
 * release. Resolves to their names. A managed file is left alone.
 */
export async function recordRemovals(
  path: string,
  shared: UserList['removals'],
): Promise<Result<readonly string[], string>> {
  const held = readUserFile(path);
  if (!held.ok) return held;
  if (!fs.existsSync(path) || isManaged(path)) return ok([]);
  const { users, removals } = held.value;
  const gone = users.filter(({ name, addedMs = 0 }) => isRemoved(addedMs, shared.get(name) ?? 0));
  const news = [...shared].filter(([name, ms]) => ms > (removals.get(name) ?? 0));
  if (gone.length === 0 && news.length === 0) return ok([]);
  const written = await writeUserFile(path, {
    users: users.filter((user) => !gone.includes(user)),
    removals: new Map([...removals, ...news]),
  });
  return written.ok ? ok(gone.map(({ name }) => name)) : written;
}

/** A file that is read-only or a link belongs to another program. */
export function isManaged(path: string): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats !== undefined && (!stats.isFile() || (stats.mode & 0o200) === 0);
}

/** Replaces the file atomically, so that a member never reads a partial one. A link stays, and its target is replaced. */
export async function writeUserFile(path: string, { users, removals }: UserList): Promise<Result<void, string>> {
  const timeText = (ms: number | undefined): string | undefined => (ms ? new Date(ms).toISOString() : undefined);
  const document = {
    version: formatVersions.users,
    users: users.map(({ addedMs, passwordId, ...user }) => ({
      ...user,
      added: timeText(addedMs),
      'password-id': passwordId,
    })),
    ...(removals.size > 0 && {
      removed: Object.fromEntries(Array.from(removals, ([name, ms]) => [name, timeText(ms)])),
    }),
  };
  try {
    await replaceUserFile(path, `${JSON.stringify(document, null, 2)}\n`);
    return ok(undefined);
  } catch (error) {
    return err(`cannot write the users: ${errorText(error)}`);
  }
}

async function replaceUserFile(path: string, content: string): Promise<void> {
  const old = statSync(path, { throwIfNoEntry: false });
  const isLink = lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() === true;
  // The target keeps its mode too, because the member may read it only through its group.
  if (isLink && old !== undefined) return replaceNamedFile(path, content);
  if (isLink) return replaceUserFile(resolve(realpathSync(dirname(path)), readlinkSync(path)), content);

  makeFolder(dirname(path));
  // This often runs as root, while the member runs under another account. That account must own the new file.
  const owner = old ?? statSync(dirname(path));
  return replaceFile(path, content, { mode: privateFileMode, owner });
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

/** Empty if the file is missing. */
function revisionOf(path: string): string {
  try {
    const stat = statSync(path, { throwIfNoEntry: false });
    return stat === undefined ? '' : `${stat.ino}/${stat.size}/${stat.ctimeMs}`;
  } catch (error) {
    // Reading the file then fails too, and logs the reason once.
    return errorText(error);
  }
}
