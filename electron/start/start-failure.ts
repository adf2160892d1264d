/** Explains why Electron could not open a window, and what fixes it. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { shellWord } from '../contract/shell-word.ts';

export interface Ending {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
  /** Set if the program could not be started at all. */
  readonly error?: string;
}

const crashSignals: readonly (NodeJS.Signals | null)[] = ['SIGTRAP', 'SIGABRT', 'SIGILL', 'SIGSEGV'];
/** Windows reports a crash as an exit code with the highest bit set. */
const firstCrashCode = 0x8000_0000;
/** The exit code of Linux's loader when a shared library is missing. */
const missingLibraryCode = 127;

const sandboxHelper = (binary: string): string => join(dirname(binary), 'chrome-sandbox');

/** Returns a clause to append after "because", or null if Electron did start and ended for another reason. */
export function startFailure(
  { code, signal, error }: Ending,
  binary: string,
  isSandboxBlocked: boolean,
): string | null {
  if (error !== undefined) return `Electron did not start (${error})`;
  if (code === missingLibraryCode) return 'Electron needs the system library that is named above';
  if (!crashSignals.includes(signal) && (code ?? 0) < firstCrashCode) return null;
  if (!isSandboxBlocked)
    return `Electron cannot open a window here (it ended with ${signal ?? `0x${code?.toString(16)}`})`;
  const helper = shellWord(sandboxHelper(binary));
  return [
    "AppArmor blocks Electron's sandbox on this system, as it does on Ubuntu 24.04 and later.",
    "For a desktop window, let Electron's sandbox helper run as root:",
    '',
    `    sudo chown root ${helper} && sudo chmod 4755 ${helper}`,
    '',
    'Or install the .deb package, which brings its own AppArmor profile',
  ].join('\n');
}

/** The sandbox needs either user namespaces, or a helper program that runs as root. */
export function hasBlockedSandbox(binary: string): boolean {
  const setting = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';
  if (!existsSync(setting) || readFileSync(setting, 'utf8').trim() !== '1') return false;
  const helper = statSync(sandboxHelper(binary), { throwIfNoEntry: false });
  return helper !== undefined && (helper.uid !== 0 || (helper.mode & 0o4000) === 0);
}
