/**
 * Creates a new lab from a profile. The profile's definitions, data and faults are applied when the lab first starts
 * (apply-profile.ts).
 */
import { randomInt } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { parse } from 'node:path';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { alertsIn } from '../../../member/health/routes/outline.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { compileOutline } from '../../watch/outlines.ts';
import { keepExercise } from '../exercise/exercise-file.ts';
import { labFiles, savePlan } from '../storage/lab-files.ts';
import { newFolder, type LabFolder } from '../storage/lab-folder.ts';
import { inboxUrl, memberConfig, memberDir } from '../provisioning/member-config.ts';
import { soundPlan } from '../provisioning/sound-plan.ts';
import { keepOwnScenario } from '../scenarios/own-scenarios.ts';
import { inboxPlaceholder, profileText, readProfile, withCause, withReplaced } from './profile-file.ts';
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
  const { members, redundancy, delayPerMemberMs, data, joined, exercise } = profile;
  const folder = newFolder(home, taken, parse(file.name).name.slice(0, 40).match(/\w+/g)?.join('-'));
  // Profiles are untrusted. Setting `isSandboxed` prevents their handlers from running programs or paging anyone.
  const wanted = {
    members: members.length,
    redundancy,
    delayPerMemberMs,
    isUnjoined: joined === false,
    isSandboxed: true,
    settings: withTaskSharing(
      [],
      members.every(({ options }) => options[shareTasksPath] === true),
    ),
  };
  const planned = await soundPlan({ ...folder, ...wanted, data: { kind: data.source } }, null);
  if (!planned.ok) return planned;
  const named = planned.value.members.map((member, index) => ({ ...member, name: members[index]?.name ?? '' }));
  const plan = { ...planned.value, members: named };

  const filled = withReplaced(profile, inboxPlaceholder, inboxUrl(plan));
  const configs = new Map<string, string>();
  for (const [index, member] of named.entries()) {
    const usual = memberConfig(plan, member);
    const config = usual.ok ? withOptions(usual.value, filled.members[index]?.options ?? {}) : usual;
    if (!config.ok) return err(`${member.name}: ${config.error}`);
    configs.set(member.name, config.value);
  }
  for (const [name, text] of configs) {
    await mkdir(memberDir(plan, name), { recursive: true, mode: 0o700 });
    await writeWhole(labFiles.memberConfig(plan.dir, name), text);
  }
  for (const { name, text } of profile.scenarios ?? []) {
    const kept = await keepOwnScenario(plan.dir, name, text);
    if (!kept.ok) return kept;
  }
  await writeWhole(labFiles.pendingProfile(plan.dir), profileText(profile));
  if (exercise !== undefined) {
    const countsTogether = profile.profile < 5 && (exercise.explanation ?? exercise.check.receiver) === undefined;
    // A file need not name its receiver, which may be a log file.
    const { handlers, tasks } = read.value;
    const inScripts = (await Promise.all(tasks.map(compileOutline)))
      .flatMap(alertsIn)
      .flatMap((alert) => alert.handlers);
    const onlyLogs =
      handlers.every(({ kind }) => kind === 'log') && [...handlers, ...inScripts].some(({ kind }) => kind === 'log');
    const check = { ...(onlyLogs && !countsTogether && { receiver: 'log' }), ...exercise.check };
    await keepExercise(plan.dir, { ...exercise, check, countsTogether });
  }
  // The plan is written last, because a folder without one is not listed as a lab.
  await savePlan(plan);
  return ok(folder);
}
