/** Basic troubleshooting checks for a running lab: ports, leftover processes, disk space and folder access. */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { stat, statfs } from 'node:fs/promises';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import type { TroubleFacts } from '../../contract/requests.ts';
import { listEntriesBelow } from '../../system/entries-below.ts';
import type { Lab } from '../lab.ts';
import { labFiles } from '../storage/lab-files.ts';

type Check = TroubleFacts['checks'][number];

const answerMs = 1_000;
/** The process that adopts those whose parent has exited. */
const initPid = '1';

export async function checkLab(lab: Lab): Promise<Check[]> {
  const checks = await Promise.all([checkPorts(lab), checkLeftovers(lab), checkDisk(lab), checkFolder(lab)]);
  return [...checks.flat(), ...busyPorts(lab)];
}

async function checkPorts({ plan, store }: Lab): Promise<Check[]> {
  const running = plan.members.filter(({ name }) =>
    store.state.members.some((member) => member.name === name && member.process === 'running'),
  );
  const wanted = [...running.flatMap(({ gossip, rpc, api }) => [gossip, rpc, api]), plan.inboxPort];

  const answered = await Promise.all(wanted.map(answers));
  const silent = wanted.filter((_, index) => !answered[index]);
  const text =
    silent.length === 0
      ? `${wanted.length} of ${wanted.length} responding`
      : `no response on ${silent.toSorted((a, b) => a - b).join(', ')}`;
  return [{ name: 'Ports', isFine: silent.length === 0, text }];
}

function answers(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1' });
    const done = (isThere: boolean): void => {
      socket.destroy();
      resolve(isThere);
    };

    socket.setTimeout(answerMs, () => done(false));
    socket.once('connect', () => done(true));
    socket.once('error', () => done(false));
  });
}

function busyPorts({ plan }: Lab): Check[] {
  return plan.portNotes.map(({ port, holder, instead }) => ({
    name: `Port ${port}`,
    isFine: false,
    text: `in use by ${holder}; the lab uses ${instead} instead`,
  }));
}

/**
 * Finds members that are still running although their lab has stopped. The watchdog process (`electron/watchdog.ts`)
 * should have killed them, so finding one is a bug worth reporting.
 */
async function checkLeftovers({ programs }: Lab): Promise<Check[]> {
  if (process.platform === 'win32') return [];

  const list = await new Promise<string>((resolve) => {
    execFile('ps', ['-axo', 'pid=,ppid=,args='], { timeout: 3_000, maxBuffer: 16 << 20 }, (_error, output) =>
      resolve(output),
    );
  });

  const pids = list.split('\n').flatMap((line) => {
    const [, pid, parent, command = ''] = /^\s*(\d+)\s+(\d+)\s+(.*)/.exec(line) ?? [];
    const isOrphan = parent === initPid;
    return isOrphan && isLabMember(command, programs.kapacitord) ? [pid] : [];
  });

  const text = pids.length === 0 ? 'none from earlier labs' : `still running: pid ${pids.join(', ')}`;
  return [{ name: 'Leftover processes', isFine: pids.length === 0, text }];
}

/** A service, or a member that the user has started, runs the same program with a file outside any lab's folder. */
export function isLabMember(command: string, kapacitord: string): boolean {
  const [, config] = / -config (.+)/.exec(command) ?? [];
  if (config === undefined || !command.includes(kapacitord)) return false;

  const memberDir = dirname(config);
  const labDir = dirname(memberDir);
  return existsSync(labFiles.plan(labDir));
}

const littleSpace = 1 << 30;

async function checkDisk({ plan }: Lab): Promise<Check[]> {
  const { bavail, bsize } = await statfs(plan.dir);
  const free = bavail * bsize;
  const text = `${size(free)} free, the lab uses ${size(await folderSize(plan.dir))}`;
  return [{ name: 'Disk', isFine: free > littleSpace, text }];
}

async function folderSize(dir: string): Promise<number> {
  const entries = await listEntriesBelow(dir);
  const sizes = entries
    .filter((entry) => entry.isFile())
    // A file may have been replaced since the folder was listed, so errors are ignored.
    .map((entry) =>
      stat(join(entry.parentPath, entry.name)).then(
        ({ size: bytes }) => bytes,
        () => 0,
      ),
    );
  return (await Promise.all(sizes)).reduce((sum, bytes) => sum + bytes, 0);
}

async function checkFolder({ plan }: Lab): Promise<Check[]> {
  if (process.platform === 'win32') return [];

  const { mode } = await stat(plan.dir);
  const groupAndOthers = 0o077;
  const isPrivate = (mode & groupAndOthers) === 0;
  const text = isPrivate ? 'only you can read it' : `other users can read it; run chmod 700 ${plan.dir}`;
  return [{ name: 'Lab folder', isFine: isPrivate, text }];
}

function size(bytes: number): string {
  return bytes >= 1 << 30 ? `${(bytes / (1 << 30)).toFixed(0)} GB` : `${Math.ceil(bytes / (1 << 20))} MB`;
}
