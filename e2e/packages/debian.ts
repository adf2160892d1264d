/** A minimal Debian with a running systemd, in a container. It needs root, `debootstrap` and `systemd-nspawn`. */
import { execFileSync, spawn, spawnSync, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { test as base } from '@playwright/test';
import { until } from '../../member/io/testing/until.ts';
import { root } from '../fixtures/lab-process.ts';
import { descendants } from '../fixtures/processes.ts';

const suite = 'bookworm';
const cache = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'kapacitor-lab');
const environment = { PATH: '/usr/local/bin:/usr/sbin:/usr/bin', DEBIAN_FRONTEND: 'noninteractive' };

export interface Debian {
  /** Runs a script before the boot, with this computer's network. */
  prepare(script: string): void;
  /** With `own`, it has nothing but its own loopback. With `shared`, it has this computer's network and X screens. */
  boot(network: 'own' | 'shared'): Promise<void>;
  /** Runs a script, and returns what it has printed. Throws if one of its commands fails. */
  readonly run: (script: string, user?: string) => string;
  start(script: string, user: string): ChildProcess;
}

/** Builds parts of `npm run dist` without compression, unless the caller has chosen one. */
export function build(...parts: readonly string[]): void {
  const env = { DPKG_DEB_COMPRESSOR_TYPE: 'none', ...process.env };
  execFileSync(process.execPath, ['.tools/dist.mjs', ...parts], { cwd: root, env, stdio: 'pipe' });
}

/** A script that packs `deb` again with a higher version, as /root/next.deb. */
export const nextVersionOf = (deb: string): string => `
  dpkg-deb --raw-extract ${deb} /root/next
  sed -i 's/^Version: .*/&+next/' /root/next/DEBIAN/control
  dpkg-deb -Znone --build /root/next /root/next.deb`;

function succeed(program: string, words: readonly string[]): string {
  const { status, stdout, stderr, error } = spawnSync(program, words, {
    env: environment,
    encoding: 'utf8',
    timeout: 1_200_000,
  });
  if (status !== 0) throw new Error(`${words.at(-1)}\n${error?.message ?? `exit ${status}`}\n${stdout}${stderr}`);
  return stdout.trim();
}

function pristineDebian(): string {
  const folder = join(cache, `debian-${suite}`);
  if (existsSync(folder)) return folder;
  mkdirSync(cache, { recursive: true });
  const unfinished = mkdtempSync(`${folder}.`);
  execFileSync('debootstrap', ['--variant=minbase', '--include=systemd-sysv', suite, join(unfinished, 'root')], {
    stdio: 'pipe',
  });
  renameSync(join(unfinished, 'root'), folder);
  rmSync(unfinished, { recursive: true });
  return folder;
}

function containerOptions(folder: string): readonly string[] {
  const downloads = join(cache, `debian-${suite}-downloads`);
  mkdirSync(join(downloads, 'partial'), { recursive: true });
  return [
    '--quiet',
    `--directory=${folder}`,
    '--register=no',
    '--link-journal=no',
    '--console=pipe',
    ...(existsSync('/run/systemd/system') ? [] : ['--keep-unit']),
    `--bind-ro=${join(root, 'release')}:/release`,
    `--bind=${downloads}:/var/cache/apt/archives`,
  ];
}

export const test = base.extend<{ readonly debian: Debian }>({
  debian: async ({ baseURL: _none }, use) => {
    // /tmp may be mounted with `nosuid`, as on Ubuntu 26.04. The helper of Chromium's sandbox could not start there.
    const parent = mkdtempSync('/var/tmp/kapacitor-debian-');
    const folder = join(parent, 'debian');
    execFileSync('cp', ['-a', pristineDebian(), folder]);
    writeFileSync(join(folder, 'etc/dpkg/dpkg.cfg.d/no-fsync'), 'force-unsafe-io\n');
    const booted: ChildProcess[] = [];
    let init = 0;
    const inside = (script: string, user = 'root'): readonly string[] => {
      return [`--target=${init}`, '--all', 'runuser', '-u', user, '--', 'sh', '-ec', `cd; ${script}`];
    };
    const run: Debian['run'] = (script, user) => succeed('nsenter', inside(script, user));
    await use({
      run,
      start: (script, user) => spawn('nsenter', inside(script, user), { env: environment, stdio: 'ignore' }),
      prepare: (script) =>
        void succeed('systemd-nspawn', [
          ...containerOptions(folder),
          '--resolv-conf=replace-host',
          '--as-pid2',
          '--setenv=DEBIAN_FRONTEND',
          'sh',
          '-ec',
          script,
        ]),
      async boot(network) {
        const option = network === 'own' ? '--private-network' : '--bind-ro=/tmp/.X11-unix';
        const container = spawn('systemd-nspawn', [...containerOptions(folder), option, '--boot'], {
          stdio: ['ignore', 'ignore', 'inherit'],
        });
        booted.push(container);
        const isUp = (pid: number): boolean =>
          existsSync(`/proc/${pid}/root/run/systemd/private`) && existsSync(`/proc/${pid}/root/release`);
        init = await until(
          () => descendants(container.pid ?? 0).find(isUp),
          120_000,
          () => 'systemd did not start',
        );
        // A container is often "degraded", which this command counts as a failure.
        run('systemctl is-system-running --wait || true');
      },
    });
    for (const container of booted) if (container.kill('SIGTERM')) await once(container, 'exit');
    // Its mounts were in a namespace of its own, and have ended with it.
    rmSync(parent, { recursive: true });
  },
});
