/**
 * Records the ports used by all of this user's running labs. While a member is crashed or stopped, its ports look free.
 * If another lab took them, the member could not restart.
 *
 * There is one file per running lab, always under the user's home directory, regardless of where the lab is. The
 * temporary folder would be unsafe, because another user could create the files first. A file is ignored and removed if
 * the process that wrote it has exited.
 */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { z } from 'zod';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readPlan } from '../storage/lab-files.ts';
import { labHome } from '../../system/lab-home.ts';
import { portsOf } from './plan.ts';

const entry = z.object({ pid: z.number().int(), dir: z.string(), ports: z.array(z.number().int()) });

function registryFolder(): string {
  return join(homedir(), '.kapacitor-lab', 'port-book');
}

/**
 * Replaces the ports that this process has reserved for the lab in `dir`. On failure, the lab still runs, but other
 * labs may take its ports.
 */
export function reservePorts(dir: string, ports: readonly number[]): Result<void, string> {
  try {
    mkdirSync(registryFolder(), { recursive: true, mode: 0o700 });
    writeFileSync(fileOf(dir), JSON.stringify({ pid: process.pid, dir, ports }), { mode: 0o600 });
    return ok(undefined);
  } catch (error) {
    return err(`the lab's ports could not be reserved: ${errorText(error)}`);
  }
}

export function releasePorts(dir: string): void {
  rmSync(fileOf(dir), { force: true });
}

/**
 * Returns the ports reserved by all running labs except the lab in `dir`. Each port maps to a description of the lab
 * that holds it.
 */
export function reservedPorts(dir: string): ReadonlyMap<number, string> {
  const reserved = new Map<number, string>();
  for (const file of pathsIn(registryFolder())) {
    const reservation = read(file);
    if (reservation === null || !isAlive(reservation.pid)) rmSync(file, { force: true });
    else if (reservation.dir !== dir)
      for (const port of reservation.ports) reserved.set(port, `the lab in ${reservation.dir}`);
  }
  return reserved;
}

/** The ports of the user's saved labs, except the lab in `dir`. Applications and handlers still name them. */
export async function savedPorts(dir: string): Promise<readonly number[]> {
  const plans = await Promise.all(
    pathsIn(labHome())
      .filter((other) => resolve(other) !== resolve(dir))
      .map(readPlan),
  );
  // A lab whose plan can't be read says so when it is opened.
  return plans.flatMap((plan) => (plan.ok && plan.value !== null ? portsOf(plan.value).map(({ port }) => port) : []));
}

function fileOf(dir: string): string {
  const key = createHash('sha256').update(dir).digest('hex').slice(0, 16);
  return join(registryFolder(), `${key}.json`);
}

function pathsIn(folder: string): string[] {
  try {
    return readdirSync(folder).map((name) => join(folder, name));
  } catch {
    // This user has never run a lab.
    return [];
  }
}

/** Null if the entry is invalid or no longer exists. */
function read(file: string): z.infer<typeof entry> | null {
  try {
    const parsed = entry.safeParse(JSON.parse(readFileSync(file, 'utf8')));
    return parsed.success ? parsed.data : null;
  } catch {
    return null;
  }
}

function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // The process is alive but belongs to another user.
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
}
