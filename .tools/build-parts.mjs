// The steps that build each part of dist/. build.mjs decides which of them run.
import { spawnSync } from 'node:child_process';
import { build } from 'esbuild';
import { chmodSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { tsImport } from 'tsx/esm/api';
import { makeBytecode, workAsClient, workAsCommand, workAsMember } from './bytecode.mjs';
import { onFirstUse } from './on-first-use.mjs';

const { collectInputs, writeNotices } = await tsImport('./package/notices.ts', import.meta.url);
const { bytecodePath } = await tsImport('../member/cli/run-program.ts', import.meta.url);

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
/** The commit that the `version` command prints, or "unknown" if the source tree is not a git checkout. */
const commit =
  spawnSync('git', ['rev-parse', '--short', 'HEAD'], { cwd: root, encoding: 'utf8' }).stdout?.trim() || 'unknown';
/**
 * Packages that are not bundled. gRPC needs `@grpc/proto-loader` only for its own diagnostics, which members don't
 * expose.
 */
const external = ['electron', '@lydell/node-pty', 'bufferutil', 'utf-8-validate', '@grpc/proto-loader'];

/**
 * Protocol libraries for rarely used alert handlers. Each is built as a separate file and loaded when its first message
 * is sent. If they were bundled, every member would load twice as much code at startup. A worker thread loads bcryptjs
 * from there too.
 */
const protocols = {
  nodemailer: 'nodemailer',
  mqtt: 'mqtt',
  'net-snmp': 'net-snmp',
  'kafka-library': './member/io/senders/kafka-library.ts',
  bcryptjs: 'bcryptjs',
};
const besideTheProgram = {
  name: 'beside-the-program',
  setup: ({ onResolve }) =>
    onResolve({ filter: new RegExp(`^(\\./)?(${Object.keys(protocols).join('|')})(\\.ts)?$`) }, ({ path }) => ({
      path: `./protocols/${basename(path, '.ts')}.js`,
      external: true,
    })),
};

/** esbuild can't tell that zod's translations are unused. They are a tenth of what the app would compile at each launch. */
const withoutTranslations = {
  name: 'without-translations',
  setup: ({ onLoad }) =>
    onLoad({ filter: /zod[\\/]v4[\\/]locales[\\/]index\.js$/ }, () => ({ contents: 'export {};' })),
};

/**
 * Bundles lmdb's JavaScript, which would take a seventh of a member's start to find and compile. It still loads its
 * native code from the installed package, which it finds from `__filename`. The store has JSON, so it doesn't need the
 * native helper for MessagePack.
 */
const bundledLmdb = {
  name: 'bundled-lmdb',
  setup({ onResolve, onLoad }) {
    const installed = "require('node:module').createRequire(__entryUrl).resolve('lmdb')";
    onResolve({ filter: /^lmdb$/ }, () => ({ path: createRequire(import.meta.url).resolve('lmdb') }));
    onLoad({ filter: /lmdb[\\/]dist[\\/]index\.cjs$/ }, ({ path }) => ({
      contents: `'use strict'; const __filename = ${installed};${readFileSync(path, 'utf8')}`,
    }));
    onLoad({ filter: /msgpackr-extract[\\/]index\.js$/ }, () => ({ contents: 'module.exports = null;' }));
  },
};

export const builders = { member: buildMember, lab: buildLab, renderer: buildRenderer };

async function buildMember() {
  removeBytecode('member');
  const programs = await bundle({
    'member/kapacitord': 'member/cli/launcher.ts',
    'member/kapacitord-main': 'member/cli/kapacitord-main.ts',
    'member/kapacitor': 'member/cli/launcher.ts',
    'member/kapacitor-main': 'member/cli/kapacitor.ts',
    'member/kapacitorctl': 'member/cli/kapacitorctl.ts',
    'member/gossip-peer': 'e2e/gossip-peer/gossip-peer.ts',
    'member/script-tests': 'electron/authoring/programs/script-tests.ts',
    'member/replay-recording': 'electron/authoring/programs/replay-recording.ts',
    'member/script-files': 'electron/authoring/programs/script-files.ts',
    'member/backtest': 'electron/authoring/programs/backtest.ts',
    'member/lab-store': 'electron/authoring/programs/lab-store.ts',
    'member/check-scripts': 'electron/authoring/programs/check-scripts.ts',
  });
  requireNoZod(join(root, 'dist/member/kapacitord-main.js'));
  writeNotices(join(root, 'dist/member'), [...programs, ...(await bundleProtocols())]);
  await addBytecode('member/kapacitor', workAsClient);
  await addBytecode('member/kapacitord', workAsMember);
}

async function buildLab() {
  const { bundledScenarios } = await tsImport('../electron/lab/scenarios/bundled-scenarios.ts', import.meta.url);
  const scenarios = JSON.stringify(await bundledScenarios(join(root, 'resources')));
  const define = { BUILD_SCENARIOS: JSON.stringify(scenarios) };

  removeBytecode('lab');
  const lab = await bundle(
    {
      'lab/kapacitor-lab': 'member/cli/launcher.ts',
      'lab/kapacitor-lab-main': 'electron/cli.ts',
      'lab/browser': 'electron/browser.ts',
      'lab/watchdog': 'electron/watchdog.ts',
      'lab/start': 'electron/start.ts',
      'lab/run-installer': 'electron/start/run-installer.ts',
    },
    { define },
  );
  writeNotices(join(root, 'dist/lab'), lab);
  await addBytecode('lab/kapacitor-lab', workAsCommand);
  const main = await bundle(
    { 'electron/main': 'electron/main.ts', 'electron/watchdog': 'electron/watchdog.ts' },
    { extension: '.cjs', define },
  );
  // A sandboxed preload can load only electron, so everything else is bundled into it.
  const preload = await bundle(
    { 'electron/preload': 'electron/preload.ts' },
    { extension: '.cjs', locatesFiles: false },
  );
  writeNotices(join(root, 'dist/electron'), [...main, ...preload]);
}

async function buildRenderer() {
  const vite = await import('vite');
  // Tailwind copies its base styles into the page without telling the bundler.
  const inputs = [join(root, 'node_modules/tailwindcss/preflight.css')];
  const plugins = () => [collectInputs(inputs, join(root, 'renderer'))];
  await vite.build({
    root: join(root, 'renderer'),
    configFile: join(root, 'vite.config.ts'),
    logLevel: 'warn',
    plugins: plugins(),
    worker: { plugins },
  });
  writeNotices(join(root, 'dist/renderer'), inputs);
}

/** V8 checks only the length of the source, so it would run stale bytecode if the new source were equally long. */
function removeBytecode(part) {
  const folder = join(root, 'dist', part);
  for (const name of existsSync(folder) ? readdirSync(folder) : [])
    if (name.endsWith('.bytecode')) rmSync(join(folder, name));
}

async function addBytecode(launcher, work) {
  const bytecode = bytecodePath(join(root, 'dist', `${launcher}-main.js`));
  await makeBytecode(join(root, 'dist', `${launcher}.js`), bytecode, work).catch((error) => {
    removeBytecode(dirname(launcher));
    const cause = error.message.trim().split('\n').slice(0, 6).join('\n  ');
    console.warn(`build: warning: ${basename(launcher)} will start slower, because no bytecode was made: ${cause}`);
  });
}

/** The paths of the source files that esbuild has read. */
const inputsOf = ({ inputs }) => Object.keys(inputs).map((input) => join(root, input));

/** Returns the paths of the bundled source files. */
async function bundle(entries, { extension = '.js', locatesFiles = true, define = {} } = {}) {
  const { metafile } = await build({
    metafile: true,
    absWorkingDir: root,
    entryPoints: Object.fromEntries(Object.entries(entries).map(([output, source]) => [output, source])),
    outdir: 'dist',
    outExtension: { '.js': extension },
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    // Turn every import() into require(), even for built-in modules. A program that runs from bytecode can't use
    // import().
    supported: { 'dynamic-import': false },
    // The package ships `ws` as a dependency; .tools/package/prepare.mjs says why.
    external: [...external, 'ws'],
    plugins: [besideTheProgram, withoutTranslations, bundledLmdb, onFirstUse],
    sourcemap: 'linked',
    // Makes the program a third smaller, so that it is read and compiled faster at each start. Names are kept for stack
    // traces and profiles.
    minifyWhitespace: true,
    minifySyntax: true,
    logLevel: 'warning',
    define: {
      ...define,
      'import.meta.url': '__entryUrl',
      BUILD_COMMIT: JSON.stringify(commit),
      BUILD_DOWNLOADS: JSON.stringify(process.env.RELEASE_DOWNLOADS ?? ''),
    },
    // CommonJS has no import.meta. Modules that look for files beside the program read this variable instead.
    banner: locatesFiles ? { js: "const __entryUrl = require('node:url').pathToFileURL(__filename).href;" } : {},
  });
  // The package is "type": "module", but the build output is CommonJS.
  mkdirSync(join(root, 'dist'), { recursive: true });
  // Another part's program may be reading it just now.
  const manifest = join(root, 'dist/package.json');
  if (!existsSync(manifest)) writeFileSync(manifest, '{"type":"commonjs"}\n');
  for (const output of Object.keys(entries)) {
    const file = join(root, 'dist', output + extension);
    if (extension === '.js') chmodSync(file, 0o755);
    requireAscii(file);
  }
  return inputsOf(metafile);
}

async function bundleProtocols() {
  const { metafile } = await build({
    metafile: true,
    absWorkingDir: root,
    entryPoints: protocols,
    outdir: 'dist/member/protocols',
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    external,
    minify: true,
    keepNames: true,
    logLevel: 'error',
  });
  return inputsOf(metafile);
}

/**
 * Fails the build if the file has a character outside ASCII. Even one would make Node hold the whole program with two
 * bytes per character. esbuild escapes them itself, except in regular expressions and tagged templates.
 */
function requireAscii(file) {
  const [found] = /.{0,30}[^\0-\x7f].{0,30}/.exec(readFileSync(file, 'utf8')) ?? [];
  if (found !== undefined) throw new Error(`${file}: write ${JSON.stringify(found)} with an escape such as \\u03bc`);
}

/**
 * Fails the build if the member contains zod, which would slow down every start. Import only types from schema files.
 */
function requireNoZod(file) {
  if (readFileSync(file, 'utf8').includes('ZodError'))
    throw new Error(`${file} contains zod; import only types from the files in member/api that use it`);
}
