/**
 * Determines which program is using a port, with whatever tools the system has. Falls back to "unknown process". Needs
 * no special privileges.
 */
import { execFile } from 'node:child_process';
import { readFile, readdir, readlink } from 'node:fs/promises';

const unknownHolder = 'unknown process';

export interface Port {
  readonly port: number;
  readonly udp: boolean;
}

/** Describes the process that is using the port, for example `kafka (pid 2114)` or `unknown process`. */
export async function portHolder({ port, udp }: Port): Promise<string> {
  const holder = await findHolder({ port, udp });
  return holder === null ? unknownHolder : `${holder.name} (pid ${holder.pid})`;
}

function findHolder({ port, udp }: Port): Promise<Holder | null> {
  if (process.platform === 'linux') return fromProc(port, udp);
  if (process.platform === 'win32') return fromNetstat(port, udp);
  return fromLsof(port, udp);
}

interface Holder {
  readonly name: string;
  readonly pid: number;
}

async function fromProc(port: number, udp: boolean): Promise<Holder | null> {
  const tables = udp ? ['tcp', 'tcp6', 'udp', 'udp6'] : ['tcp', 'tcp6'];
  const inodes = new Set<string>();

  for (const table of tables) {
    const text = await readFile(`/proc/net/${table}`, 'utf8').catch(() => '');
    for (const inode of socketInodes(text, port, table.startsWith('tcp'))) inodes.add(`socket:[${inode}]`);
  }

  if (inodes.size === 0) return null;

  for (const pid of await readdir('/proc')) {
    if (/^\d+$/.test(pid) && (await holdsAnySocket(pid, inodes)))
      return { name: await processName(pid), pid: Number(pid) };
  }
  return null;
}

/** The positions of the columns in a table in /proc/net. */
const columns = { localAddress: 1, state: 3, inode: 9 };
const listeningState = '0A';

/** Inodes of the sockets bound to the port, from a table in /proc/net. For TCP, only listening sockets count. */
export function socketInodes(table: string, port: number, tcp: boolean): string[] {
  const hexPort = port.toString(16).toUpperCase().padStart(4, '0');
  const [_heading, ...rows] = table.split('\n').map((line) => line.trim().split(/\s+/));

  return rows
    .filter((cells) => cells[columns.localAddress]?.endsWith(`:${hexPort}`) === true)
    .filter((cells) => !tcp || cells[columns.state] === listeningState)
    .flatMap((cells) => cells[columns.inode] ?? []);
}

async function holdsAnySocket(pid: string, inodes: ReadonlySet<string>): Promise<boolean> {
  // Other users' processes, and those that have just exited, can't be read and are skipped.
  const descriptors = await readdir(`/proc/${pid}/fd`).catch((): string[] => []);
  for (const descriptor of descriptors) {
    const target = await readlink(`/proc/${pid}/fd/${descriptor}`).catch(() => '');
    if (inodes.has(target)) return true;
  }
  return false;
}

/** The program's name. For an interpreter, this includes the script, because `node` alone isn't informative. */
async function processName(pid: string): Promise<string> {
  const words = (await readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => ''))
    .split('\0')
    .filter((word) => word !== '');
  const program = lastPart(words[0] ?? '') || 'process';
  const script = words.slice(1).find((word) => !word.startsWith('-'));
  return /^(node|nodejs|python[\d.]*|java|ruby|perl|bash|sh)$/.test(program) && script !== undefined
    ? `${program} ${lastPart(script)}`
    : program;
}

function lastPart(path: string): string {
  return path.split('/').at(-1) ?? path;
}

async function fromLsof(port: number, udp: boolean): Promise<Holder | null> {
  // Without the state, lsof would also list the programs that are only connected to the port.
  const listening = await run('lsof', ['-nP', `-iTCP:${port}`, '-sTCP:LISTEN', '-Fpc']);
  const output = listening === '' && udp ? await run('lsof', ['-nP', `-iUDP:${port}`, '-Fpc']) : listening;
  const pid = /^p(\d+)$/m.exec(output)?.[1];
  return pid === undefined ? null : { pid: Number(pid), name: /^c(.+)$/m.exec(output)?.[1] ?? 'process' };
}

/**
 * The process that has bound the port, from the output of `netstat -ano`. The names of states are translated, so a
 * listening socket is recognized by its remote port, which is 0.
 */
export function netstatPid(output: string, { port, udp }: Port): string | undefined {
  const rows = output.split('\n').map((line) => line.trim().split(/\s+/));
  const isBound = ([protocol, local = '', remote = '']: readonly string[]): boolean =>
    local.endsWith(`:${port}`) && (protocol === 'UDP' ? udp : remote.endsWith(':0'));
  return rows.find(isBound)?.at(-1);
}

/** Windows' list of sockets. */
export function netstat(): Promise<string> {
  return run('netstat', ['-ano']);
}

async function fromNetstat(port: number, udp: boolean): Promise<Holder | null> {
  const pid = netstatPid(await netstat(), { port, udp });
  if (pid === undefined) return null;
  const tasks = await run('tasklist', ['/FI', `PID eq ${pid}`, '/FO', 'CSV', '/NH']);
  return { pid: Number(pid), name: /^"([^"]+)"/.exec(tasks.trim())?.[1] ?? 'process' };
}

/**
 * Runs a system tool such as `lsof` and returns its output. If the tool is missing or fails, returns an empty string,
 * and the port is reported as used by an "unknown process".
 */
function run(program: string, words: readonly string[]): Promise<string> {
  return new Promise((resolve) => {
    execFile(program, words, { timeout: 3_000, windowsHide: true }, (error, stdout) =>
      resolve(error === null ? stdout : ''),
    );
  });
}
