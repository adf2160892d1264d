/** The folder that `setup` writes. Only its owner can read it. Its subfolder `server` is copied to every server. */
import { execFile } from 'node:child_process';
import { constants, existsSync, readdirSync } from 'node:fs';
import { chmod, copyFile, mkdir, mkdtemp, rm, rmdir, writeFile } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { errorText } from '../../../member/base/error-text.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { childEnvironment } from '../../system/child-environment.ts';
import type { Programs } from '../../system/programs.ts';
import { rename } from '../../system/rename.ts';
import { savedText } from '../../system/saved-file.ts';
import { writeWhole } from '../../system/write-whole.ts';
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

/** Texts by their paths in the folder. */
export type FolderFiles = Readonly<Record<string, string>>;

/** What an earlier run has written, with the user's edits. */
export interface SavedFolder {
  readonly servers: readonly string[];
  readonly config: string;
  readonly pems: PemFiles;
}

/** Null if the folder is missing or empty. Fails for a folder that `setup` has not written. */
export function readFolder(dir: string): Result<SavedFolder | null, string> {
  const read = (file: keyof typeof folderPaths): string | null => savedText(join(dir, folderPaths[file]));

  try {
    if (!existsSync(dir) || readdirSync(dir).length === 0) return ok(null);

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
    for (const [path, text] of Object.entries({ '.gitignore': '*\n', ...files })) {
      await mkdir(dirname(join(draft, path)), { recursive: true, mode: 0o700 });
      await writeFile(join(draft, path), text, { mode: 0o600, flush: true });
    }

    const added = await addAdmin(draft, adminPassword, programs);
    if (!added.ok) return added;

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

    const changed = Object.entries(files).filter(([path, text]) => savedText(join(dir, path)) !== text);
    for (const [path, text] of changed) await writeWhole(join(dir, path), text);
    return ok(changed.map(([path]) => path));
  } catch (error) {
    return err(`the folder ${dir} can't be written: ${errorText(error)}`);
  }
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
