/** Sorts the Vitest files by what they need. System tests and slow tests belong to `npm run test:system`. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';
import { slowPaths } from './slow-tests.ts';

export const root = join(dirname(fileURLToPath(import.meta.url)), '../..');

const generated = /^(node_modules|\.git|\.cache|dist|release)$/;

/** Every file that is named like a test of any runner, relative to the root and with forward slashes. */
export function testFiles(folder = ''): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true }).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    if (entry.isDirectory()) return entry.name === 'testdata' || generated.test(entry.name) ? [] : testFiles(path);
    return /\.(test|spec)\.[cm]?[jt]sx?$/.test(entry.name) ? [path] : [];
  });
}

/** System tests whose imports don't show it. */
const alsoSystem = new Set([
  // The product starts other programs.
  'electron/host/terminals.test.ts',
  'electron/connections/vendor-list.test.ts',
  'member/io/senders/outgoing.test.ts',
  // Needs Unix file modes.
  'electron/host/control/control.test.ts',
  // These wait for real timers on real sockets.
  'member/daemon/compose/real-members.test.ts',
  'member/io/gossip/gossip-sockets.test.ts',
  'member/io/rpc/rpc-port.test.ts',
]);

/**
 * A test is a system test if it starts programs or renders the whole app. Its imports show that, directly or through a
 * helper in a `testing` folder. Any other test can join them with a name that ends in `.system.test.ts`.
 */
export function isSystemTest(file: string, read = readText): boolean {
  if (/\.(system|nightly)\.test\.tsx?$/.test(file) || alsoSystem.has(file)) return true;
  // The set grows while the loop reads it.
  const files = new Set([file]);
  for (const importer of files) {
    for (const [, name = ''] of read(importer).matchAll(/^import (?!type )[^;']*'([^']+)';/gm)) {
      if (name === 'node:child_process' || name.endsWith('/render-lab.tsx')) return true;
      const imported = posix.join(posix.dirname(importer), name);
      if (name.startsWith('.') && /\/testing\/.*\.tsx?$/.test(imported)) files.add(imported);
    }
  }
  return false;
}

export function systemTests(): string[] {
  return testFiles().filter((file) => /\.test\.tsx?$/.test(file) && isSystemTest(file));
}

export function slowTests(): string[] {
  return testFiles().filter((file) => slowPaths.some((path) => file.startsWith(path)) && !isSystemTest(file));
}

/** What could reach other tests in the same process: mocks, a change to the environment, and the window's stores. */
const sharedState =
  /\bvi\.(?!fn\b)|\bprocess\.env\b(?!\['\w+'\] (\?\?|===) )|\bprocess\.(chdir|on|once)\b|\bglobalThis\b|@vitest-environment|\/session\.ts'/;

/** The unit tests that can share a process, which saves a second or more for each file. */
export function pureTests(): string[] {
  return testFiles().filter(
    (file) => file.endsWith('.test.ts') && !sharedState.test(readText(file)) && !isSystemTest(file),
  );
}

function readText(file: string): string {
  return readFileSync(join(root, file), 'utf8');
}
