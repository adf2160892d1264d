/** Prepares each member's process from the plan: its folders, its configuration file, and the program to run. */
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { savedText } from '../../system/saved-file.ts';
import { childEnvironment } from '../../system/child-environment.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { influxConfigText } from '../data/influx-process.ts';
import { endpointOf } from '../lab-context.ts';
import { labFiles, readPlan, savePlan } from '../storage/lab-files.ts';
import { configToStartWith, memberDir } from '../provisioning/member-config.ts';
import type { Plan, PlannedMember } from '../provisioning/plan.ts';
import { writeLaunchers } from './launchers.ts';
import type { Programs } from '../../system/programs.ts';
import type { ProcessSpec } from './supervisor.ts';
import { rename } from '../../system/rename.ts';

/** Writes the lab's files. If any member's configuration is invalid, nothing is written. */
export async function writeLabFiles(plan: Plan, programs: Programs): Promise<Result<void, string>> {
  const texts = new Map<string, string>();
  for (const member of plan.members) {
    const text = await nextConfig(plan, member);
    if (!text.ok) return text;
    texts.set(member.name, text.value);
  }

  await savePlan(plan);
  for (const [name, text] of texts) await writeFolder(plan, name, text);

  if (plan.data.kind === 'spawn' && plan.influx !== null) {
    await mkdir(join(plan.dir, 'influxd'), { recursive: true, mode: 0o700 });
    await writeWhole(join(plan.dir, 'influxd', 'influxdb.conf'), influxConfigText(plan.dir, plan.influx));
  }

  await writeLaunchers(labFiles.bin(plan.dir), ['kapacitord', 'kapacitor', 'kapacitorctl', 'kapacitor-lab'], programs);
  const samples = join(plan.dir, 'samples');

  // Existing samples are kept, because the user may have changed them.
  if (!existsSync(samples)) await copyFolder(join(programs.resources, 'samples'), samples);
  return ok(undefined);
}

/**
 * Copies a folder by reading and rewriting each file. A plain copy would keep the read-only permissions of a packaged
 * app's files.
 */
async function copyFolder(from: string, to: string): Promise<void> {
  await mkdir(to, { recursive: true, mode: 0o700 });
  for (const entry of await readdir(from, { withFileTypes: true })) {
    const source = join(from, entry.name);
    const target = join(to, entry.name);
    if (entry.isDirectory()) await copyFolder(source, target);
    else await writeFile(target, await readFile(source), { mode: 0o600 });
  }
}

/**
 * Writes a member's files. This function reads the old plan from disk, so call it before saving the new plan. If the
 * user has edited the configuration file, that file is not regenerated: only the differences between the two plans are
 * applied to it.
 */
export async function writeMemberFiles(plan: Plan, member: PlannedMember): Promise<Result<void, string>> {
  const text = await nextConfig(plan, member);
  if (!text.ok) return text;

  await writeFolder(plan, member.name, text.value);
  return ok(undefined);
}

async function writeFolder(plan: Plan, name: string, config: string): Promise<void> {
  await mkdir(join(memberDir(plan, name), 'data'), { recursive: true, mode: 0o700 });
  await writeWhole(labFiles.memberConfig(plan.dir, name), config);
}

async function nextConfig(plan: Plan, member: PlannedMember): Promise<Result<string, string>> {
  const saved = await readPlan(plan.dir);
  return configToStartWith(plan, member, saved.ok ? saved.value : null, await readMemberConfig(plan, member.name));
}

/** Null if there is no file yet. */
export async function readMemberConfig(plan: Plan, name: string): Promise<string | null> {
  return savedText(labFiles.memberConfig(plan.dir, name));
}

/**
 * Renames the folder left by an earlier member with the same name, so that the new member starts with an empty folder.
 */
export async function setAsideOldFolder(plan: Plan, name: string): Promise<void> {
  const folder = memberDir(plan, name);
  if (!existsSync(folder)) return;
  await mkdir(join(plan.dir, 'removed'), { recursive: true, mode: 0o700 });
  await rename(folder, join(plan.dir, 'removed', `${name}-${Date.now()}`));
}

export function memberSpec(
  plan: Plan,
  member: PlannedMember,
  programs: Programs,
  variables: Readonly<Record<string, string>>,
): Result<ProcessSpec, string> {
  const config = labFiles.memberConfig(plan.dir, member.name);
  const isBundled = plan.engine.kind === 'bundled';
  if (plan.engine.kind === 'path' && !existsSync(plan.engine.path))
    return err(`there is no program ${plan.engine.path}`);

  return ok({
    name: member.name,
    file: plan.engine.kind === 'path' ? plan.engine.path : process.execPath,
    words: [...(isBundled ? [programs.kapacitord] : []), '-config', config],
    cwd: memberDir(plan, member.name),
    environment: childEnvironment(variables),
    hasChannel: isBundled,
    isServing: () => endpointOf(plan, member).isServing(),
    logFile: labFiles.memberLog(plan.dir, member.name),
  });
}

/**
 * If the lab runs a `kapacitord` supplied by the user, returns the `kapacitorctl` in the same folder. Null if there is
 * none, or if the lab runs the bundled `kapacitord`.
 */
export function foreignControl(plan: Plan): string | null {
  if (plan.engine.kind === 'bundled') return null;
  const file = join(dirname(plan.engine.path), process.platform === 'win32' ? 'kapacitorctl.exe' : 'kapacitorctl');
  return existsSync(file) ? file : null;
}
