/** Sorts the Vitest files by what they need. System tests belong to `npm run test:system`, all others to `npm test`. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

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

/** Tests in which the product itself starts other programs, which their imports don't show. */
const alsoSystem = new Set([
  'electron/host/terminals.test.ts',
  'electron/remote/vendor-list.test.ts',
  'member/shell/outgoing/outgoing.test.ts',
]);

/**
 * A test is a system test if it starts programs or renders the whole app. Its imports show that, directly or through a
 * helper in a `testing` folder. Any other test can join them with a name that ends in `.system.test.ts`.
 */
export function isSystemTest(file: string, read = readText): boolean {
  if (/\.system\.test\.tsx?$/.test(file) || alsoSystem.has(file)) return true;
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

/**
 * The quick tests that can share a process, which saves a second for each file. Their code keeps no state in modules,
 * and they neither mock nor touch the process.
 */
export function pureTests(): string[] {
  return testFiles().filter(
    (file) =>
      /^(member|electron|renderer\/state)\/.*\.test\.ts$/.test(file) &&
      !/\b(vi|process|globalThis)\.|@vitest-environment/.test(readText(file)) &&
      !isSystemTest(file),
  );
}

function readText(file: string): string {
  return readFileSync(join(root, file), 'utf8');
}
