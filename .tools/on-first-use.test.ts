import { execFileSync } from 'node:child_process';
import { build } from 'esbuild';
import { expect, test } from 'vitest';
import { onFirstUse } from './on-first-use.mjs';

/** Bundles and runs a program. It has no packages beside it, as after an upgrade has removed them. */
async function outputOf(contents: string): Promise<string> {
  const { outputFiles } = await build({
    stdin: { contents },
    absWorkingDir: import.meta.dirname,
    bundle: true,
    platform: 'node',
    plugins: [onFirstUse],
    write: false,
  });
  return execFileSync(process.execPath, { input: outputFiles[0].text, cwd: '/', encoding: 'utf8' }).trim();
}

test('a module of Node is loaded by the first use of an export', async () => {
  const program = `
    import tls, { DEFAULT_MAX_VERSION } from 'node:tls';
    const isLoaded = () => process.moduleLoadList.includes('NativeModule tls');
    console.log([isLoaded(), DEFAULT_MAX_VERSION, isLoaded(), DEFAULT_MAX_VERSION, typeof tls.connect].join());`;

  expect(await outputOf(program)).toBe('false,TLSv1.3,true,TLSv1.3,function');
});

test('a package that runs late comes from the bundle', async () => {
  expect(await outputOf(`import { parse } from 'yaml'; console.log(parse('a: b').a);`)).toBe('b');
});
