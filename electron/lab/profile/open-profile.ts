/**
 * Creates a new lab from a profile. The profile's definitions, data and faults are applied when the lab first starts
 * (apply-profile.ts).
 */
import { randomInt } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { parse } from 'node:path';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { alertsIn } from '../../../member/health/routes/outline.ts';
import type { Exercise } from '../../contract/exercise.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { compileOutline } from '../../watch/outlines.ts';
import { saveExercise, type SavedExercise } from '../exercise/exercise-file.ts';
import { labFiles, savePlan } from '../storage/lab-files.ts';
import { newFolder, type LabFolder } from '../storage/lab-folder.ts';
import { inboxUrl, memberConfig, memberDir } from '../provisioning/member-config.ts';
import type { Plan } from '../provisioning/plan.ts';
import { makeValidPlan } from '../provisioning/valid-plan.ts';
import { saveOwnScenario } from '../scenarios/own-scenarios.ts';
import { inboxPlaceholder, profileText, readProfile, withCause, withReplaced, type Profile } from './profile-file.ts';
import { withOptions } from './profile-options.ts';
import { shareTasksPath } from '../../contract/script-sharing.ts';
import { withTaskSharing } from '../provisioning/member-setting.ts';

/**
 * Names the lab after the file, avoiding names that are already in use (`taken`). Nothing is written if the profile is
 * invalid.
 */
export async function openProfile(
  file: { readonly name: string; readonly text: string },
  home: string,
  taken: readonly string[],
): Promise<Result<LabFolder, string>> {
  const read = readProfile(file.text);
  if (!read.ok) return read;
  const profile = withCause(read.value, randomInt);
  const folder = newFolder(home, taken, labNameFor(file.name));

  const plan = await planFor(profile, folder);
  if (!plan.ok) return plan;

  const written = await writeConfigs(plan.value, profile);
  if (!written.ok) return written;

  for (const { name, text } of profile.scenarios ?? []) {
    const saved = await saveOwnScenario(folder.dir, name, text);
    if (!saved.ok) return saved;
  }

  await writeWhole(labFiles.pendingProfile(folder.dir), profileText(profile));
  if (profile.exercise !== undefined)
    await saveExercise(folder.dir, await completeExercise(profile.exercise, read.value));

  // The plan is written last, because a folder without one is not listed as a lab.
  await savePlan(plan.value);
  return ok(folder);
}

/** Undefined if the file's name has no letters or digits. */
function labNameFor(fileName: string): string | undefined {
  const words = parse(fileName).name.slice(0, 40).match(/\w+/g);
  return words?.join('-');
}

async function planFor(profile: Profile, folder: LabFolder): Promise<Result<Plan, string>> {
  const { members, redundancy, delayPerMemberMs, data, joined } = profile;
  const sharesTasks = members.every(({ options }) => options[shareTasksPath] === true);
  const wanted = {
    ...folder,
    members: members.length,
    redundancy,
    delayPerMemberMs,
    data: { kind: data.source },
    isUnjoined: joined === false,
    // Profiles are untrusted, so their handlers must not run programs or page anyone.
    isSandboxed: true,
    settings: withTaskSharing([], sharesTasks),
  };

  const planned = await makeValidPlan(wanted, null);
  if (!planned.ok) return planned;

  const named = planned.value.members.map((member, index) => ({ ...member, name: members[index]?.name ?? '' }));
  return ok({ ...planned.value, members: named });
}

/** Writes each member's kapacitor.conf with the profile's options. If one is invalid, none is written. */
async function writeConfigs(plan: Plan, profile: Profile): Promise<Result<void, string>> {
  const { members } = withReplaced(profile, inboxPlaceholder, inboxUrl(plan));
  const configs = new Map<string, string>();

  for (const [index, member] of plan.members.entries()) {
    const usual = memberConfig(plan, member);
    const config = usual.ok ? withOptions(usual.value, members[index]?.options ?? {}) : usual;
    if (!config.ok) return err(`${member.name}: ${config.error}`);
    configs.set(member.name, config.value);
  }

  for (const [name, text] of configs) {
    await mkdir(memberDir(plan, name), { recursive: true, mode: 0o700 });
    await writeWhole(labFiles.memberConfig(plan.dir, name), text);
  }
  return ok(undefined);
}

/** From this version of profiles on, an exercise can name a receiver, and each receiver is judged by itself. */
const versionWithReceivers = 5;

/** Decides whose messages count, if the exercise names no receiver. `original` is the profile without a cause. */
async function completeExercise(exercise: Exercise, original: Profile): Promise<SavedExercise> {
  const usesNewFields = exercise.explanation !== undefined || exercise.check.receiver !== undefined;
  const countsTogether = original.profile < versionWithReceivers && !usesNewFields;

  // Log files usually don't count as receivers, but here they may be the only ones.
  const judgesLogs = (await reliesOnLogs(original)) && !countsTogether;
  const defaults = judgesLogs ? { receiver: 'log' } : {};
  return { ...exercise, check: { ...defaults, ...exercise.check }, countsTogether };
}

/** Whether a topic or a script writes to a log file, and no topic has another kind of handler. */
async function reliesOnLogs({ handlers: topicHandlers, tasks }: Profile): Promise<boolean> {
  const outlines = await Promise.all(tasks.map(compileOutline));
  const scriptHandlers = outlines.flatMap(alertsIn).flatMap((alert) => alert.handlers);

  const isLog = ({ kind }: { readonly kind: string }): boolean => kind === 'log';
  return topicHandlers.every(isLog) && [...topicHandlers, ...scriptHandlers].some(isLog);
}
