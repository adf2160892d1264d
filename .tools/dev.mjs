// Live development in the browser: rebuilds on every change, and restarts the host when the host's code changes.
//
//   npm run dev
//
// Reload the page after a rebuild. A restarted host stops its lab cleanly and keeps the lab's data.
import { spawn, spawnSync } from 'node:child_process';
import { watch } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const partOf = (path) => {
  if (/\.test\.tsx?$|testdata/.test(path)) return [];
  if (path.startsWith('renderer')) return ['renderer'];
  if (path.startsWith('electron/contract')) return ['lab', 'renderer'];
  if (path.startsWith('electron')) return ['lab'];
  if (/^member\/(base|health|api|config)/.test(path)) return ['member', 'lab'];
  return ['member'];
};

let host = null;
let closing = false;
function startHost() {
  host = spawn(process.execPath, [join(root, 'dist/lab/browser.js'), '--no-open'], {
    stdio: ['inherit', 'inherit', 'inherit', 'ipc'],
  });
}

async function stopHost() {
  if (host === null || host.exitCode !== null || host.signalCode !== null) return;
  const gone = new Promise((resolve) => host.once('exit', resolve));
  // The host stops its labs when this channel closes. On Windows, a signal would kill it at once.
  if (host.connected) host.disconnect();
  await gone;
}

const build = (parts) =>
  spawnSync(process.execPath, [join(root, '.tools/build.mjs'), ...parts], { stdio: 'inherit' }).status === 0;

const pending = new Set();
let timer = null;
async function apply() {
  const parts = [...pending];
  pending.clear();
  if (!build(parts) || !parts.some((part) => part !== 'renderer')) return;
  await stopHost();
  if (!closing) startHost();
}

if (!build([])) process.exit(1);
startHost();
for (const folder of ['member', 'electron', 'renderer']) {
  watch(join(root, folder), { recursive: true }, (_event, file) => {
    for (const part of partOf(`${folder}/${file}`.replaceAll('\\', '/'))) pending.add(part);
    clearTimeout(timer);
    if (pending.size > 0) timer = setTimeout(() => void apply(), 200);
  });
}
for (const signal of ['SIGINT', 'SIGTERM']) {
  process.once(signal, () => {
    closing = true;
    void stopHost().then(() => process.exit(0));
  });
}
