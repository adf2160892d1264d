/** Runs real members for tests. Each runs the bundled program on loopback ports, in its own folder. */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import type { FromMember } from '../../api/private-channel.ts';
import { freePorts } from '../../io/testing/free-ports.ts';
import { MemberApi } from './member-api.ts';

export const root = join(dirname(fileURLToPath(import.meta.url)), '../../..');

export interface Bundle {
  readonly program: string;
  dispose(): void;
}

/**
 * Bundles a program's source file into a temporary folder, as the build does. The default is kapacitord's main
 * program, without the launcher script that normally loads it. Call `dispose` to remove the folder.
 */
export async function bundleMember(entry = 'member/cli/kapacitord-main.ts', checkout = root): Promise<Bundle> {
  const folder = mkdtempSync(join(tmpdir(), 'kapacitord-'));
  const program = join(folder, 'kapacitord.js');
  await build({
    absWorkingDir: checkout,
    nodePaths: [join(root, 'node_modules')],
    entryPoints: [entry],
    outfile: program,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node26',
    supported: { 'dynamic-import': false },
    external: ['lmdb', 'nodemailer', 'mqtt', 'net-snmp', 'kafkajs'],
    logLevel: 'warning',
    define: { 'import.meta.url': '__entryUrl' },
    banner: { js: "const __entryUrl = require('node:url').pathToFileURL(__filename).href;" },
  });
  writeFileSync(join(folder, 'package.json'), '{"type":"commonjs"}\n');
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  return { program, dispose: () => rmSync(folder, { recursive: true, force: true }) };
}

export interface MemberFolder {
  readonly dir: string;
  readonly config: string;
  /** The API client for the member that runs in this folder. */
  readonly api: MemberApi;
  readonly ports: { readonly api: number; readonly gossip: number; readonly rpc: number };
  dispose(): void;
}

/**
 * Creates a folder and a configuration with fixed, unused ports, so that a restarted member keeps its address. `extra`
 * is TOML to append. InfluxDB is not used unless `extra` configures it.
 */
export async function memberFolder(extra = ''): Promise<MemberFolder> {
  const dir = mkdtempSync(join(tmpdir(), 'member-'));
  const [api = 0, gossip = 0, rpc = 0] = await freePorts(3);
  const config = join(dir, 'kapacitor.conf');
  mkdirSync(join(dir, 'data'));
  const lines = [
    'hostname = "127.0.0.1"',
    `data_dir = "${dir}/data"`,
    `[http]\nbind-address = "127.0.0.1:${api}"\nlog-enabled = false\nallowed-origins = ["*"]`,
    `[cluster]\nbind-address = "127.0.0.1:${gossip}"`,
    `[rpc]\nbind-address = "127.0.0.1:${rpc}"`,
    `[storage]\nboltdb = "${dir}/data/kapacitor.db"`,
    `[replay]\ndir = "${dir}/data/replay"`,
    '[logging]\nlevel = "INFO"',
    '[stats]\nenabled = false',
    extra.includes('[[influxdb]]') ? '' : '[[influxdb]]\nenabled = false\nname = "default"',
    extra,
  ];
  writeFileSync(config, `${lines.join('\n')}\n`);
  return {
    dir,
    config,
    api: new MemberApi(`http://127.0.0.1:${api}/kapacitor/v1`),
    ports: { api, gossip, rpc },
    dispose: () => rmSync(dir, { recursive: true, force: true }),
  };
}

/** Builds the TOML section for one InfluxDB. `settings` holds additional options for the section. */
export function influxSection(urls: readonly string[], settings: Readonly<Record<string, string | boolean>>): string {
  const options = Object.entries({ enabled: true, name: 'default', default: true, urls, ...settings });
  return ['[[influxdb]]', ...options.map(([key, value]) => `${key} = ${JSON.stringify(value)}`)].join('\n');
}

export interface MemberProcess {
  readonly process: ChildProcess;
  /** The message that the member sent over its private channel once it was ready. */
  readonly listening: Extract<FromMember, { kind: 'listening' }>;
  log(): string;
  /** Terminates the member and waits for it to exit. Returns the exit code, or null if a signal killed it. */
  end(signal: NodeJS.Signals): Promise<number | null>;
}

/** Resolves once the member is listening. If it exits first, rejects with its log. */
export function startMember(
  program: string,
  folder: MemberFolder,
  args: readonly string[] = [],
  environment: Readonly<Record<string, string>> = {},
): Promise<MemberProcess> {
  const child = spawn(process.execPath, [program, '-config', folder.config, ...args], {
    stdio: ['ignore', 'pipe', 'pipe', 'ipc'],
    env: { ...process.env, ...environment },
  });
  let log = '';
  child.stdout?.on('data', (chunk: Buffer) => (log += chunk.toString()));
  child.stderr?.on('data', (chunk: Buffer) => (log += chunk.toString()));
  const exited = new Promise<number | null>((resolve) => child.once('exit', (code) => resolve(code)));
  return new Promise((resolve, reject) => {
    void exited.then((code) => reject(new Error(`the member ended with ${code}:\n${log}`)));
    child.on('message', (message: FromMember) => {
      if (message.kind !== 'listening') return;
      resolve({
        process: child,
        listening: message,
        log: () => log,
        end(signal) {
          child.kill(signal);
          return exited;
        },
      });
    });
  });
}
