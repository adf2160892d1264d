/** Finds and runs the programs that the suites need, on any operating system. */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { createInterface } from 'node:readline';
import { root } from './test-files.ts';

export type Command = readonly [program: string, ...args: string[]];

export interface Ended {
  readonly code: number;
  readonly stdout: string;
  /** Includes every process that its parent has waited for. Not a number on Windows. */
  readonly cpuSeconds: number;
}

/** Tests make much short-lived garbage. A large young generation collects it less often. */
export const runnerFlags = ['--min-semi-space-size=64', '--max-semi-space-size=64'];

/** Runs a package's script with Node itself. On Windows, the shims in `node_modules/.bin` start only in a shell. */
export function tool(packageName: string, name: string, ...args: string[]): Command {
  const folder = join(root, 'node_modules', packageName);
  const { bin }: { bin: string | Record<string, string> } = JSON.parse(
    readFileSync(join(folder, 'package.json'), 'utf8'),
  );
  const script = typeof bin === 'string' ? bin : bin[name];
  if (script === undefined) throw new Error(`The package ${packageName} has no program ${name}.`);
  return [process.execPath, ...runnerFlags, join(folder, script), ...args];
}

/** Node can't tell a child's CPU time, but a POSIX shell can. It writes that to descriptor 3. */
function measured(command: Command, hasLowPriority: boolean): Command {
  if (process.platform === 'win32') return command;
  // At the lowest priority, a runner could give up on workers that are still starting.
  const nice = hasLowPriority ? ['nice', '-n', '10'] : [];
  return ['sh', '-c', '"$@" 3>&-; code=$?; times >&3; exit $code', 'sh', ...nice, ...command];
}

function sumOfTimes(text: string): number {
  const times = [...text.replaceAll(',', '.').matchAll(/(\d+)m([\d.]+)s/g)];
  if (times.length === 0) return Number.NaN;
  return times.reduce((sum, [, minutes, seconds]) => sum + 60 * Number(minutes) + Number(seconds), 0);
}

export function run(
  command: Command,
  environment: Readonly<Record<string, string>>,
  onLine: (line: string) => void,
  hasLowPriority = false,
): Promise<Ended> {
  return new Promise((resolve, reject) => {
    const [program, ...args] = measured(command, hasLowPriority);
    const child = spawn(program, args, {
      cwd: root,
      // With extra authorities, Node parses all certificates at each start. No test leaves this computer.
      env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined, ...environment },
      stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    });
    let [stdout, times] = ['', ''];
    child.stdout?.setEncoding('utf8').on('data', (chunk: string) => (stdout += chunk));
    child.stdio[3]?.on('data', (chunk: Buffer) => (times += chunk.toString()));
    for (const input of [child.stdout, child.stderr]) if (input !== null) createInterface({ input }).on('line', onLine);
    child.on('error', reject);
    child.on('close', (code) => resolve({ code: code ?? 1, stdout, cpuSeconds: sumOfTimes(times) }));
  });
}

function onPath(...names: readonly string[]): string | undefined {
  const folders = (process.env['PATH'] ?? '').split(delimiter);
  return names.flatMap((name) => folders.map((folder) => join(folder, name))).find((file) => existsSync(file));
}

export function findChromium(): string | undefined {
  return process.env['CHROMIUM'] || onPath('chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable');
}

/** The folder of the Electron that was named, or of the one that `npm start` has downloaded if it can show a window. */
export function findElectron(): string | undefined {
  const { ELECTRON_OVERRIDE_DIST_PATH: named, DISPLAY, WAYLAND_DISPLAY } = process.env;
  const hasVirtualScreen = ['Xvfb', 'openbox', 'xdotool'].every((name) => onPath(name) !== undefined);
  const hasScreen = process.platform !== 'linux' || Boolean(DISPLAY || WAYLAND_DISPLAY) || hasVirtualScreen;
  const own = join(root, 'node_modules/electron');
  return named ?? (hasScreen && existsSync(join(own, 'path.txt')) ? join(own, 'dist') : undefined);
}
