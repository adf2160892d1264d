/**
 * Simulated hosts for tests: network namespaces on one bridge, each with its own host name resolution. Creating them
 * requires root.
 */
import { execFile, execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { until } from '../../io/testing/until.ts';
import { MemberApi } from './member-api.ts';

export const canMakeHosts = process.getuid?.() === 0 && spawnSync('ip', ['netns', 'list']).status === 0;

export interface Host {
  /** The name that the other hosts use for this one. */
  readonly name: string;
  readonly address: string;
  readonly api: MemberApi;
  /** The path of the member's kapacitor.conf. */
  readonly config: string;
  /** Runs a command line on this host, such as `kapacitorctl member list`, and returns what it has printed. */
  run(line: string): Promise<string>;
  /** The log of the member on this host. */
  log(): string;
  /** Starts a member, reusing the data of the previous member on this host. `settings` holds environment variables. */
  start(settings?: Readonly<Record<string, string>>): Promise<void>;
  end(signal: NodeJS.Signals): Promise<number | null>;
  /** Sets how this host resolves the other hosts' names. */
  resolve(names: Readonly<Record<string, string>>): void;
}

export interface Hosts {
  readonly hosts: readonly Host[];
  /** The address at which the hosts reach the test's own servers. */
  readonly gateway: string;
  dispose(): Promise<void>;
}

let networks = 0;

export function makeHosts(program: string, names: readonly string[]): Hosts {
  // Simultaneous test runs have different process IDs, so each gets its own subnet.
  const run = process.pid;
  const subnet = `10.${200 + (run % 50)}.${Math.floor(run / 50) % 250}`;
  // The kernel removes the links of a deleted namespace some time later, so no name is used twice.
  const bridge = `kb${run}n${networks++}`;
  const dir = mkdtempSync(join(tmpdir(), 'hosts-'));
  ip(`link add ${bridge} type bridge`, `address add ${subnet}.254/24 dev ${bridge}`, `link set ${bridge} up`);
  const addresses = Object.fromEntries(names.map((name, i) => [name, `${subnet}.${i + 1}`]));
  const hosts = names.map((name) => makeHost({ name, addresses, bridge, program, dir: join(dir, name) }));
  return {
    hosts,
    gateway: `${subnet}.254`,
    async dispose() {
      await Promise.all(hosts.map((host) => host.end('SIGKILL')));
      ip(`link delete ${bridge}`, ...names.map((name) => `netns delete ${bridge}-${name}`));
      rmSync(dir, { recursive: true, force: true });
    },
  };
}

interface HostOptions {
  readonly name: string;
  readonly addresses: Readonly<Record<string, string>>;
  readonly bridge: string;
  readonly program: string;
  readonly dir: string;
}

function makeHost({ name, addresses, bridge, program, dir }: HostOptions): Host {
  const namespace = `${bridge}-${name}`;
  // A link's name has at most 15 characters.
  const link = `${bridge}h${Object.keys(addresses).indexOf(name)}`;
  const address = addresses[name] ?? '';
  ip(
    `netns add ${namespace}`,
    `link add ${link} type veth peer name eth0 netns ${namespace}`,
    `link set ${link} master ${bridge} up`,
    `-n ${namespace} address add ${address}/24 dev eth0`,
    `-n ${namespace} link set eth0 up`,
    `-n ${namespace} link set lo up`,
  );
  const names = `${dir}.hosts`;
  const resolve = (known: Readonly<Record<string, string>>): void =>
    writeFileSync(
      names,
      Object.entries(known).reduce((text, [one, at]) => `${text}${at} ${one}\n`, '127.0.0.1 localhost\n'),
    );
  resolve(addresses);
  const config = `${dir}.conf`;
  // To the member, the test is another computer.
  const http = '[http]\nlog-enabled = false\nallow-without-login = true\n';
  writeFileSync(
    config,
    `hostname = "${name}"\ndata_dir = "${dir}"\n[storage]\nboltdb = "${dir}/kapacitor.db"\n[replay]\ndir = "${dir}/replay"\n${http}[[influxdb]]\nenabled = false\nname = "default"\n`,
  );
  const api = new MemberApi(`http://${address}:9092/kapacitor/v1`);
  // `ip netns exec` creates a private mount namespace, so the bind mount disappears when the program exits.
  const withNames = ['netns', 'exec', namespace, 'sh', '-c', 'mount --bind "$0" /etc/hosts && exec "$@"', names];
  let log = '';
  let end: Host['end'] = () => Promise.resolve(null);
  return {
    name,
    address,
    api,
    config,
    async run(line) {
      const [command, ...args] = line.split(' ');
      const script = join(dirname(program), `${command}.js`);
      const env = { PATH: process.env['PATH'], HOME: dir };
      const { stdout } = await promisify(execFile)('ip', [...withNames, process.execPath, script, ...args], { env });
      return stdout;
    },
    log: () => log,
    async start(settings = {}) {
      const child = spawn('ip', [...withNames, process.execPath, program, '-config', config], {
        stdio: ['ignore', 'ignore', 'pipe'],
        env: { ...process.env, ...settings },
      });
      log = '';
      child.stderr.on('data', (chunk) => (log += String(chunk)));
      const exited = new Promise<number | null>((done) => child.once('exit', done));
      end = (signal) => {
        child.kill(signal);
        return exited;
      };
      await until(() => log.includes('listening on'), Boolean, 60_000);
    },
    end: (signal) => end(signal),
    resolve,
  };
}

function ip(...commands: readonly string[]): void {
  for (const command of commands) execFileSync('ip', command.split(' '));
}
