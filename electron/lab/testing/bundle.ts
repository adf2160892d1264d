/** Bundles a test program into a temporary file, as the build does, so that child processes start quickly. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';

const root = fileURLToPath(new URL('../../..', import.meta.url));

/** `source` is relative to the repository. The system cleans up the temporary folder. */
export async function bundled(source: string): Promise<string> {
  const dir = mkdtempSync(join(tmpdir(), 'lab-test-bundle-'));
  const outfile = join(dir, `${source.split('/').at(-1)?.replace(/\.ts$/, '') ?? 'program'}.mjs`);
  await build({
    absWorkingDir: root,
    entryPoints: [source],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    target: 'node26',
    logLevel: 'warning',
    banner: { js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);" },
  });
  return outfile;
}
