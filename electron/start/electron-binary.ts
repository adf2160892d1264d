/**
 * Finds Electron's binary. The npm package does not contain it, so it is downloaded on first launch with the package's
 * own installer.
 */
import { fork } from 'node:child_process';
import { accessSync, constants, cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { errorText } from '../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { labHome } from '../system/lab-home.ts';
import { rename } from '../system/rename.ts';
import { installerNetwork, npmrcTexts } from './npm-network.ts';
import type { Arrived, InstallerReport } from './run-installer.ts';

export const fileInDistribution =
  { darwin: 'Electron.app/Contents/MacOS/Electron', win32: 'electron.exe' }[process.platform as string] ?? 'electron';

/**
 * Returns the path to the binary, downloading it first if necessary. The error text is a clause that the caller can
 * append after "because".
 */
export async function electronBinary(entry: string, output: NodeJS.WriteStream): Promise<Result<string, string>> {
  const override = process.env['ELECTRON_OVERRIDE_DIST_PATH'];
  if (override !== undefined && override !== '') {
    const file = join(override, fileInDistribution);
    return existsSync(file) ? ok(file) : err(`ELECTRON_OVERRIDE_DIST_PATH is set, but there is no ${file}`);
  }
  let folder: string;
  try {
    folder = dirname(createRequire(entry).resolve('electron/package.json'));
  } catch {
    return err('the npm package "electron" is not installed');
  }
  const place = isInstalled(folder) || isWritable(dirname(folder)) ? folder : ownFolder(folder);
  if (!isInstalled(place)) {
    const problem = await install(folder, place, join(dirname(entry), 'run-installer.js'), output);
    if (problem !== null) return err(`Electron could not be downloaded (${problem}); the next start tries again`);
  }
  return ok(join(place, 'dist', fileInDistribution));
}

function isWritable(folder: string): boolean {
  try {
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** After `sudo npm install -g`, the package belongs to root. Each user then keeps the binary beside their labs. */
function ownFolder(electronPackage: string): string {
  return join(labHome(), '.electron', versionOf(electronPackage));
}

function versionOf(electronPackage: string): string {
  return (JSON.parse(readFileSync(join(electronPackage, 'package.json'), 'utf8')) as { version: string }).version;
}

/** The installer writes `path.txt` last: without it, `dist` may be incomplete. */
function isInstalled(folder: string): boolean {
  return existsSync(join(folder, 'path.txt')) && existsSync(join(folder, 'dist', fileInDistribution));
}

/**
 * Runs the installer in a copy of the `electron` package, and moves the result to `place` only when it is complete.
 * This prevents partial installs and makes concurrent launches safe. Returns the error, or null on success.
 */
async function install(
  folder: string,
  place: string,
  runner: string,
  output: NodeJS.WriteStream,
): Promise<string | null> {
  let copy: string | null = null;
  try {
    mkdirSync(place, { recursive: true, mode: 0o700 });
    // The copy is on the same file system as `place`, so that a rename can move its output there.
    copy = mkdtempSync(join(dirname(place), '.electron-'));
    cpSync(folder, copy, { recursive: true, filter: (path) => path !== join(folder, 'dist') });
    const problem = await runInstaller(copy, dirname(folder), runner, output);
    if (problem !== null || isInstalled(place)) return problem;
    rmSync(join(place, 'dist'), { recursive: true, force: true });
    await rename(join(copy, 'dist'), join(place, 'dist'));
    await rename(join(copy, 'path.txt'), join(place, 'path.txt'));
    return null;
  } catch (error) {
    return errorText(error);
  } finally {
    if (copy !== null) rmSync(copy, { recursive: true, force: true, maxRetries: 3 });
  }
}

/** `modules` is the folder in which the installer finds its dependencies. */
function runInstaller(
  folder: string,
  modules: string,
  runner: string,
  output: NodeJS.WriteStream,
): Promise<string | null> {
  const network = installerNetwork(npmrcTexts(dirname(modules), process.env), process.env);
  const child = fork(runner, [join(folder, 'install.js')], {
    // Use the temporary copy of the package as the installer's temp folder, so that a partial download is deleted along
    // with that copy.
    env: {
      // Under Rosetta, the installer would choose arm64, although npm has installed the native modules for x64.
      npm_config_arch: process.arch,
      ...process.env,
      ...network,
      TMPDIR: folder,
      TEMP: folder,
      TMP: folder,
      NODE_PATH: modules,
      NODE_NO_WARNINGS: '1',
    },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  let errors = '';
  child.stderr?.setEncoding('utf8').on('data', (text: string) => (errors += text));
  const progress = new Progress(output, versionOf(folder));
  child.on('message', (report: InstallerReport) => {
    if (report === 'waiting') progress.showWaiting();
    else progress.show(report);
  });
  return new Promise((resolve) => {
    child.on('error', (error) => resolve(error.message));
    child.on('close', (code, signal) => {
      progress.end();
      if (code === 0) return resolve(null);
      const [said = ''] = errors.split('\n');
      resolve(said.replace(/^\w*Error: |\.$/g, '') || `the installer ended with ${signal ?? code}`);
    });
  });
}

/** Prints what is being downloaded, then the progress: updated in place on a terminal, otherwise one line every 25%. */
class Progress {
  private readonly output: NodeJS.WriteStream;
  private readonly version: string;
  private shown: string | null = null;

  constructor(output: NodeJS.WriteStream, version: string) {
    this.output = output;
    this.version = version;
  }

  showWaiting(): void {
    this.end();
    this.output.write(
      'Still waiting for the download of Electron. To use your browser instead, press Ctrl+C and start with --browser.\n',
    );
  }

  show({ bytes, total }: Arrived): void {
    const megabytes = (count: number): number => Math.ceil(count / 1e6);
    if (this.shown === null) {
      const size = total === null ? 'size unknown' : `${megabytes(total)} MB`;
      this.output.write(`Downloading Electron ${this.version} for the desktop window (${size}, only this once)\n`);
    }
    const step = this.output.isTTY ? 1 : 25;
    const count = Math.floor((total === null ? megabytes(bytes) : (100 * bytes) / total) / step) * step;
    const text = `${count} ${total === null ? 'MB' : '%'}`;
    if (text !== this.shown) this.output.write(this.output.isTTY ? `\r${text}` : `${text}\n`);
    this.shown = text;
  }

  end(): void {
    if (this.output.isTTY && this.shown !== null) this.output.write('\n');
  }
}
