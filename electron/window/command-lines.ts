/**
 * Installs and uninstalls the command-line programs in a folder on the user's PATH. Only files that Kapacitor Lab
 * created are ever replaced or removed.
 */
import { existsSync } from 'node:fs';
import { lstat, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { delimiter, join } from 'node:path';
import { isLauncher, type Launcher } from '../lab/processes/launchers.ts';
import { writeWhole } from '../system/write-whole.ts';

/** Returns the folder for the command-line programs. It is normally on the user's PATH, except on macOS. */
export function commandFolder(environment = process.env): string {
  return process.platform === 'win32'
    ? join(environment['LOCALAPPDATA'] ?? join(homedir(), 'AppData/Local'), 'Microsoft/WindowsApps')
    : join(homedir(), '.local/bin');
}

/**
 * Installs the launchers in `folder`. Returns a message for the user that lists the installed commands and any
 * conflicts with other programs.
 */
export async function installCommands(
  folder: string,
  launchers: readonly Launcher[],
  path = process.env['PATH'] ?? '',
): Promise<string> {
  await mkdir(folder, { recursive: true });
  const folders = path.split(delimiter);
  const installed: string[] = [];
  const remarks: string[] = [];
  for (const launcher of launchers) {
    const file = join(folder, launcher.name);
    if (await install(file, launcher.text)) installed.push(launcher.name);
    else remarks.push(`${file} belongs to another program, so it was not replaced.`);
    const other = folders.map((each) => join(each, launcher.name)).find((each) => each !== file && existsSync(each));
    if (other !== undefined) remarks.push(`There is also ${other}. The folder that comes first on your PATH wins.`);
  }
  if (installed.length === 0) return ['Nothing was changed.', ...remarks].join('\n');
  if (!folders.includes(folder)) remarks.push(`If a terminal does not find them, add ${folder} to your PATH.`);
  return [`New terminals can run ${installed.join(', ')}.`, ...remarks].join('\n');
}

export async function removeCommands(folder: string, launchers: readonly Launcher[]): Promise<void> {
  for (const { name } of launchers) if (await isOurs(join(folder, name))) await rm(join(folder, name));
}

export async function hasCommands(folder: string, launchers: readonly Launcher[]): Promise<boolean> {
  const ours = await Promise.all(launchers.map(({ name }) => isOurs(join(folder, name))));
  return ours.includes(true);
}

/** Returns false if the path is occupied by a file or link that we did not create. */
async function install(file: string, text: string): Promise<boolean> {
  if (await isOurs(file)) {
    await writeWhole(file, text, 0o755);
    return true;
  }
  // The `wx` flag makes this fail if the file already exists, even if it was created a moment ago.
  return writeFile(file, text, { flag: 'wx', mode: 0o755 }).then(
    () => true,
    (error: NodeJS.ErrnoException) => {
      if (error.code === 'EEXIST') return false;
      throw error;
    },
  );
}

/** Whether the file is a launcher that this app installed. A symbolic link never counts, no matter where it points. */
async function isOurs(file: string): Promise<boolean> {
  const isFile = await lstat(file).then(
    (found) => found.isFile(),
    () => false,
  );
  return isFile && isLauncher(await readFile(file, 'utf8'));
}
