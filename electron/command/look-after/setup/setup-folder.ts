/** The folder that `setup` writes. Only its owner can read it. Its subfolder `server` is copied to every server. */
import { execFile } from 'node:child_process';
import { constants, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { chmod, copyFile, mkdir, mkdtemp, rm, rmdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { parsePlace, type Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import { ruleId } from '../../../contract/shipped-rules.ts';
import { childEnvironment } from '../../../system/child-environment.ts';
import type { Programs } from '../../../system/programs.ts';
import { rename } from '../../../system/rename.ts';
import { savedText } from '../../../system/saved-file.ts';
import { writeWhole } from '../../../system/write-whole.ts';
import type { Certificates, PemFiles } from './certificates.ts';
import { parseServers } from './server-names.ts';

export const folderPaths = {
  caKey: 'ca-key.pem',
  ca: 'server/ca.pem',
  cert: 'server/cert.pem',
  key: 'server/key.pem',
  config: 'server/kapacitor.conf',
  servers: 'server/servers.txt',
  users: 'server/users.json',
} as const;

export const adminName = 'admin';

const ignoreFile = { path: '.gitignore', text: '*\n' } as const;

/** Copies keep a file's mode, and InfluxDB and Telegraf read these as other users. The folders around them are private. */
const isPublic = (path: string): boolean => path === folderPaths.ca || path === folderPaths.cert;
const modeOf = (path: string): number => (isPublic(path) ? 0o644 : 0o600);

/** Texts by their paths in the folder. */
export type FolderFiles = Readonly<Record<string, string>>;

/** What an earlier run has written, with the user's edits. */
export interface SavedFolder {
  readonly servers: readonly string[];
  readonly config: string;
  readonly pems: PemFiles;
}

/** The CA's key, if the user has deleted the subfolder `server` to start again. Otherwise null. */
export function leftOverKey(dir: string): Result<string | null, string> {
  try {
    return ok(isStartedAgain(dir) ? savedText(join(dir, folderPaths.caKey)) : null);
  } catch (error) {
    return err(`${join(dir, folderPaths.caKey)} can't be read: ${errorText(error)}`);
  }
}

function isStartedAgain(dir: string): boolean {
  return existsSync(join(dir, folderPaths.caKey)) && !existsSync(join(dir, 'server'));
}

/** The databases that the rules in the folder read. */
export function readRulePlaces(dir: string): Result<readonly Place[], string> {
  const tasks = join(dir, 'server/load/tasks');
  const files = ruleId.options.map((id) => join(tasks, `${id}.tick`));

  try {
    const lines = files.flatMap((file) => /^dbrp[ \t]+(\S.*)$/m.exec(savedText(file) ?? '')?.[1] ?? []);
    return ok([...new Set(lines)].flatMap((line) => parsePlace(line.trim()) ?? []));
  } catch (error) {
    return err(`the rules in ${tasks} can't be read: ${errorText(error)}`);
  }
}

/** Null if the folder is missing or empty, or has lost its subfolder `server`. Fails for a folder that `setup` has not written. */
export function readFolder(dir: string): Result<SavedFolder | null, string> {
  const read = (file: keyof typeof folderPaths): string | null => savedText(join(dir, folderPaths[file]));

  try {
    if (!existsSync(dir) || readdirSync(dir).length === 0 || isStartedAgain(dir)) return ok(null);

    const list = read('servers');
    if (list === null)
      return err(
        `the folder ${dir} exists, and setup has not written it; choose another name, or run this in another folder`,
      );

    const servers = parseServers(list.split(/\s+/).filter((word) => word !== ''));
    if (!servers.ok) return err(`${join(dir, folderPaths.servers)}: ${servers.error}`);

    const config = read('config');
    if (config === null) return err(`${join(dir, folderPaths.config)} is missing; copy it back from a server`);

    const pems = { caKey: read('caKey'), ca: read('ca'), cert: read('cert'), key: read('key') };
    return ok({ servers: servers.value, config, pems });
  } catch (error) {
    return err(`${dir} can't be read as a folder: ${errorText(error)}`);
  }
}

/** The files that follow the list of servers. That list comes last, so that the next run completes an interrupted one. */
export function managedFiles(
  config: string,
  { caKey, ca, cert, key }: Certificates,
  servers: readonly string[],
): FolderFiles {
  return {
    ...(caKey !== null && { [folderPaths.caKey]: caKey }),
    [folderPaths.ca]: ca,
    [folderPaths.key]: key,
    [folderPaths.cert]: cert,
    [folderPaths.config]: config,
    [folderPaths.servers]: `${servers.join('\n')}\n`,
  };
}

interface NewFolder {
  readonly files: FolderFiles;
  readonly adminPassword: string;
}

/** Writes the whole folder, or nothing. Returns what the member's own program has warned of. */
export async function createFolder(
  dir: string,
  { files, adminPassword }: NewFolder,
  programs: Programs,
): Promise<Result<readonly string[], string>> {
  let draft: string | undefined;
  try {
    draft = await mkdtemp(join(dirname(resolve(dir)), `.${basename(dir)}-`));
    for (const [path, text] of Object.entries({ [ignoreFile.path]: ignoreFile.text, ...files })) {
      await mkdir(dirname(join(draft, path)), { recursive: true, mode: 0o700 });
      await writeWhole(join(draft, path), text, modeOf(path));
    }

    const added = await addAdmin(draft, adminPassword, programs);
    if (!added.ok) return added;

    if (isStartedAgain(dir)) {
      await chmod(dir, 0o700);
      await restoreIgnoreFile(dir);
      await rename(join(draft, 'server'), join(dir, 'server'));
      return added;
    }

    // Windows can't rename a folder onto an empty one.
    if (existsSync(dir)) await rmdir(dir);
    await rename(draft, dir);
    return added;
  } catch (error) {
    return err(`the folder ${dir} can't be written: ${errorText(error)}`);
  } finally {
    if (draft !== undefined) await rm(draft, { recursive: true, force: true });
  }
}

/** Lets `kapacitord` hash the password, which it reads from a pipe. It thereby checks the configuration too. */
function addAdmin(dir: string, password: string, { kapacitord }: Programs): Promise<Result<readonly string[], string>> {
  const permissions = 'KapacitorAPI,KapacitorConfigAPI,WriteData';
  const words = [
    kapacitord,
    'user',
    '-config',
    join(dir, folderPaths.config),
    '-permissions',
    permissions,
    'add',
    adminName,
  ];
  const env = childEnvironment({ KAPACITOR_AUTH_USERS_FILE: join(dir, folderPaths.users) });

  return new Promise((done) => {
    const child = execFile(process.execPath, words, { env }, (error, _printed, complaints) => {
      if (error !== null) return done(err(`the admin could not be added: ${complaints.trim() || error.message}`));
      done(ok(complaints.match(/(?<=warning: ).+/g) ?? []));
    });
    // If the program has ended early, its exit code gives the reason.
    child.stdin?.on('error', () => undefined).end(password);
  });
}

/** Replaces the files that differ, and returns their paths. It also makes the folder private again after a restore. */
export async function updateFolder(dir: string, files: FolderFiles): Promise<Result<readonly string[], string>> {
  try {
    await chmod(dir, 0o700);
    await chmod(join(dir, 'server'), 0o700);

    const restored = await restoreIgnoreFile(dir);
    const changed = Object.entries(files).filter(([path, text]) => !isUpToDate(dir, path, text));
    for (const [path, text] of changed) await writeWhole(join(dir, path), text, modeOf(path));
    return ok([...restored, ...changed.map(([path]) => path)]);
  } catch (error) {
    return err(`the folder ${dir} can't be written: ${errorText(error)}`);
  }
}

/** Returns the file's path if it was missing. One that the user has edited stays. */
async function restoreIgnoreFile(dir: string): Promise<readonly string[]> {
  if (existsSync(join(dir, ignoreFile.path))) return [];

  await writeWhole(join(dir, ignoreFile.path), ignoreFile.text);
  return [ignoreFile.path];
}

function isUpToDate(dir: string, path: string, text: string): boolean {
  const file = join(dir, path);
  if (savedText(file) !== text) return false;
  if (!path.endsWith('.pem')) return true;

  // Other programs read these files too, and know neither a BOM nor UTF-16.
  const isPlain = readFileSync(file, 'utf8') === text;
  const isHiddenFromOthers = process.platform !== 'win32' && (statSync(file).mode & 0o004) === 0;
  return isPlain && !(isPublic(path) && isHiddenFromOthers);
}

/** Copies this release's packages for servers into the folder, from where `npm run dist` puts them or from the current folder. */
export async function addPackages(
  dir: string,
  { resources, version }: Programs,
): Promise<Result<'added' | 'kept' | 'missing', string>> {
  const serverDir = join(dir, 'server');
  const packagesIn = (folder: string, prefix: string): readonly string[] =>
    existsSync(folder) ? readdirSync(folder).filter((name) => name.startsWith(prefix) && name.endsWith('.deb')) : [];

  try {
    let hasAdded = false;
    for (const source of ['.', join(resources, '../release')]) {
      for (const name of packagesIn(source, `kapacitor-member_${version}_`)) {
        if (existsSync(join(serverDir, name))) continue;

        // Half a package must not pass for a whole one.
        const part = join(serverDir, `${name}.part`);
        await copyFile(join(source, name), part, constants.COPYFILE_FICLONE);
        await rename(part, join(serverDir, name));
        hasAdded = true;
      }
    }

    if (hasAdded) return ok('added');
    return ok(packagesIn(serverDir, 'kapacitor-member_').length > 0 ? 'kept' : 'missing');
  } catch (error) {
    return err(`the package can't be copied to ${serverDir}: ${errorText(error)}`);
  }
}
