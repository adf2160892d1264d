/**
 * The browser host: the app without Electron. Serves the page on loopback, prints a one-time link, and opens it in the
 * user's browser unless `--no-open` is given. The host and its lab stop on SIGINT or SIGTERM, or when `npm start`
 * exits.
 */
import { spawn } from 'node:child_process';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { errorStack } from '../member/base/errors/error-text.ts';
import { BrowserServer } from './host/transport/browser-server.ts';
import { filmAsked } from './host/film-file.ts';
import { PageHost } from './host/page-host.ts';
import { labHome } from './system/lab-home.ts';
import { findPrograms } from './system/programs.ts';
import { writeWhole } from './system/write-whole.ts';

function say(text: string): void {
  process.stdout.write(`${text}\n`);
}

/**
 * Opens the page without putting a secret on a command line, where any user could read it. On Linux the URL needs no
 * token, because the kernel identifies the caller. Elsewhere, the browser opens a file, readable only by this user,
 * that redirects to the link.
 */
async function openPage({
  origin,
  newLink,
}: {
  readonly origin: string;
  readonly newLink: () => string;
}): Promise<void> {
  if (process.platform === 'linux') return openInBrowser(origin);
  const file = join(labHome(), 'open.html');
  await mkdir(labHome(), { recursive: true, mode: 0o700 });
  await writeWhole(file, `<!doctype html><meta http-equiv="refresh" content="0; url=${newLink()}">\n`);
  openInBrowser(file);
}

/** Opens the link in the user's browser. Failure is harmless, because the link is also printed. */
function openInBrowser(link: string): void {
  const options = { detached: true, stdio: 'ignore' } as const;
  // On Windows the link is passed in a variable, so that cmd.exe does not interpret a & or % in the user's name.
  const opener =
    process.platform === 'win32'
      ? spawn('start "" "%LAB_PAGE%"', { ...options, shell: true, env: { ...process.env, LAB_PAGE: link } })
      : spawn(process.platform === 'darwin' ? 'open' : 'xdg-open', [link], options);
  opener.on('error', () => say('Could not open a browser. Open the link manually.'));
  opener.unref();
}

function portAsked(): number | undefined {
  const word = process.argv.find((one) => /^--port=\d+$/.test(one));
  return word === undefined ? undefined : Number(word.slice('--port='.length));
}

async function main(): Promise<number> {
  const programs = findPrograms(fileURLToPath(import.meta.url));
  const film = filmAsked(process.argv);
  if (!film.ok) {
    process.stderr.write(`kapacitor-lab: ${film.error}\n`);
    return 2;
  }
  let page: BrowserServer | null = null;
  const host = await PageHost.open({
    kind: 'browser',
    programs,
    newLink: () => page?.newLink() ?? null,
    onTrouble: (message) => process.stderr.write(`${message}\n`),
    film: film.value,
  });
  if (!host.ok) {
    process.stderr.write(`kapacitor-lab: ${host.error}\n`);
    return 1;
  }
  const opened = await BrowserServer.open({
    folder: programs.renderer,
    wire: host.value,
    home: labHome(),
    port: portAsked(),
  });
  if (!opened.ok) {
    process.stderr.write(`kapacitor-lab: ${opened.error}\n`);
    return 1;
  }
  page = opened.value;
  if (host.value.following !== null) say(host.value.following);
  say(`Open ${page.newLink()} (once)`);
  if (!process.argv.includes('--no-open'))
    await openPage({ origin: page.origin, newLink: () => opened.value.newLink() });
  await new Promise<void>((resolve) => {
    let count = 0;
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
      process.on(signal, () => (++count > 1 ? process.exit(1) : resolve()));
    }
    // Fires if the launcher was killed before it could forward a signal.
    process.on('disconnect', resolve);
  });
  await host.value.close();
  await page.close();
  return 0;
}

main().then(
  (code) => process.exit(code),
  (error: unknown) => {
    process.stderr.write(`${errorStack(error)}\n`);
    process.exit(1);
  },
);
