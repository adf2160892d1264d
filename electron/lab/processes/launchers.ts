/** Small launcher scripts that make the command-line programs callable by name. They use the same binary as the lab. */
import { mkdir } from 'node:fs/promises';
import { dirname, join, relative, sep } from 'node:path';
import type { Programs } from '../../system/programs.ts';
import { writeWhole } from '../../system/write-whole.ts';

export interface Launcher {
  /** The file's name, such as `kapacitor`, or `kapacitor.cmd` on Windows. */
  readonly name: string;
  readonly text: string;
}

type Command = 'kapacitord' | 'kapacitor' | 'kapacitorctl' | 'kapacitor-lab';

/**
 * `image` is the path of the AppImage that contains the programs, or null. Pass it if the launchers must still work
 * after the app has exited.
 */
export function launchersFor(commands: readonly Command[], programs: Programs, image: string | null): Launcher[] {
  const scripts: Readonly<Record<Command, string>> = { ...programs, 'kapacitor-lab': programs.lab };
  return commands.map((command) => {
    const script = scripts[command];
    return process.platform === 'win32'
      ? { name: `${command}.cmd`, text: windowsText(process.execPath, script, process.env) }
      : { name: command, text: image === null ? shellText([process.execPath, script]) : imageText(image, script) };
  });
}

/** Writes the launchers into a folder that is on the PATH in the app's terminals. */
export async function writeLaunchers(folder: string, commands: readonly Command[], programs: Programs): Promise<void> {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  for (const { name, text } of launchersFor(commands, programs, null))
    await writeWhole(join(folder, name), text, 0o700);
}

/**
 * The AppImage that this process runs from, or null. The environment variables alone aren't proof: they may be
 * inherited from a terminal that is itself an AppImage.
 */
export function ownAppImage({ APPIMAGE: image, APPDIR: folder } = process.env): string | null {
  return image !== undefined && folder !== undefined && process.execPath.startsWith(folder + sep) ? image : null;
}

const remark = 'Made by Kapacitor Lab.';

export function isLauncher(text: string): boolean {
  return text.split(/\r?\n/)[1]?.endsWith(remark) === true;
}

/** The variables that name a user's folders on Windows, the innermost folder first. */
const userFolders = ['LOCALAPPDATA', 'APPDATA', 'USERPROFILE'];

/**
 * `cmd.exe` reads a batch file in the console's code page, so it would misread `C:\Users\José` in UTF-8. The user's
 * folder is therefore written as a variable. If other characters outside ASCII remain, the file switches to UTF-8 for
 * the line that contains them.
 */
export function windowsText(program: string, script: string, environment: NodeJS.ProcessEnv): string {
  const written = (path: string): string => {
    for (const name of userFolders) {
      const folder = environment[name];
      if (folder !== undefined && path.toLowerCase().startsWith(`${folder.toLowerCase()}\\`))
        return `"%${name}%${path.slice(folder.length).replaceAll('%', '%%')}"`;
    }
    return `"${path.replaceAll('%', '%%')}"`;
  };

  const call = `${written(program)} ${written(script)}`;
  const lines = /^[ -~]*$/.test(call)
    ? [`${call} %*`]
    : [
        // Without `<nul`, chcp would consume the input that is meant for the program.
        `for /f "tokens=2 delims=:." %%p in ('chcp ^<nul') do @set LAUNCHER_CODE_PAGE=%%p`,
        'chcp 65001 <nul >nul',
        `set LAUNCHER_CALL=${call}`,
        'chcp %LAUNCHER_CODE_PAGE% <nul >nul',
        '%LAUNCHER_CALL% %*',
      ];

  return ['setlocal DisableDelayedExpansion', `rem ${remark}`, 'set ELECTRON_RUN_AS_NODE=1', ...lines]
    .map((line) => `@${line}\r\n`)
    .join('');
}

function shellText(words: readonly string[]): string {
  return `#!/bin/sh\n# ${remark}\nELECTRON_RUN_AS_NODE=1 exec ${words.map(shellQuoted).join(' ')} "$@"\n`;
}

/**
 * An AppImage mounts its files in a different folder on each run, so the script's path is derived from the running
 * binary's path. With `-e`, `process.argv` has no script name. The trailing `--no-sandbox` fills that position, so the
 * user's arguments keep their usual indexes.
 */
function imageText(image: string, script: string): string {
  const place = JSON.stringify(relative(dirname(process.execPath), script));
  // If --no-sandbox is missing, the AppImage may add it as the first argument, where Node rejects it. So we pass it
  // ourselves, after `--`.
  return shellText([
    image,
    '-e',
    `require(require('node:path').join(process.execPath, '..', ${place}))`,
    '--',
    '--no-sandbox',
  ]);
}

function shellQuoted(text: string): string {
  return `'${text.replaceAll("'", String.raw`'\''`)}'`;
}
