// npm's `prepare` script. It builds dist/ when npm packs this folder or installs from it, also from a fresh clone or a
// git URL. It is JavaScript because it runs before any dependency is installed.
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = realpathSync(join(dirname(fileURLToPath(import.meta.url)), '../..'));
const { env } = process;
const isGlobal = env['npm_config_global'] === 'true' || env['npm_config_location'] === 'global';
const isInstallInRoot =
  /^(ci|install|update|uninstall)$/.test(env['npm_command'] ?? '') &&
  realpathSync(env['npm_config_local_prefix'] ?? root) === root;

if (isInstallInRoot && isGlobal && env['_PACOTE_NO_PREPARE_'] !== undefined) {
  undoGlobalLink();
} else if (isGlobal || !isInstallInRoot) {
  // A plain `npm ci` in a checkout does not get here. `npm start` and `npm test` build what they need.
  if (!existsSync(join(root, 'node_modules/esbuild'))) {
    // The flags cancel what this npm would inherit from the one that runs the script.
    const here = ['--no-global', '--location=project', `--prefix=${root}`, '--include=dev', '--no-dry-run'];
    runNode([
      env['npm_execpath'] ?? '',
      'ci',
      ...here,
      '--ignore-scripts',
      '--no-audit',
      '--no-fund',
      '--loglevel=error',
    ]);
  }
  runNode([join(root, '.tools/build.mjs'), '--stale']);
}

/**
 * For a git URL, npm clones the repository, runs `npm install` in the clone, and then packs it. That inner npm inherits
 * `--global` by mistake. It replaces the folder that the package is about to be unpacked into with a link to the clone,
 * which is deleted a moment later. This puts the folder back. The script then runs a second time, to build.
 *
 * Dependencies that npm had already unpacked into that folder would be lost. But npm unpacks a package that has
 * `bundleDependencies` before all others, which is why package.json lists one.
 */
function undoGlobalLink() {
  const modules = process.platform === 'win32' ? 'node_modules' : 'lib/node_modules';
  const folder = join(env['npm_config_global_prefix'] ?? '', modules, env['npm_package_name'] ?? '');
  if (lstatSync(folder, { throwIfNoEntry: false })?.isSymbolicLink() !== true || realpathSync(folder) !== root) return;
  unlinkSync(folder);
  mkdirSync(folder);
}

/**
 * All output goes to standard error, because scripts read the name of the packed file from standard output.
 * @param {string[]} words
 */
function runNode(words) {
  const { status } = spawnSync(process.execPath, words, { cwd: root, stdio: ['ignore', 2, 2] });
  if (status !== 0) process.exit(status ?? 1);
}
