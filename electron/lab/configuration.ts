/**
 * Reads, validates and replaces each lab member's kapacitor.conf.
 *
 * A save restarts the member, and restores the old file if that fails.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { isDeepStrictEqual } from 'node:util';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { tomlChanges, tomlEntries, tomlEntry } from '../../member/base/config/toml-text.ts';
import { explainConfig, optionAt, withOverrides } from '../../member/config/config.ts';
import { getConfig } from '../../member/api/routes/config.ts';
import { writeWhole } from '../system/write-whole.ts';
import { memberState } from '../watch/member-state.ts';
import { configCommand } from '../contract/config-command.ts';
import type { AppliedConfig, ConfigCheck, MemberConfigFile } from '../contract/configuration.ts';
import { optionsBySection } from '../deploy/server/overrides.ts';
import { hasSharedTasks } from '../contract/script-sharing.ts';
import { labFiles, savePlan } from './storage/lab-files.ts';
import { clientOf, clusterSettingsIn, showPlan, type LabContext } from './lab-context.ts';
import { failure, noSuchMember, type LabError } from './lab-error.ts';
import { lockedValues } from './provisioning/member-config.ts';
import { findMember, planSchema, type Plan, type PlannedMember } from './provisioning/plan.ts';
import { readEnvironment } from './processes/member-environment.ts';
import { readMemberConfig } from './processes/member-processes.ts';
import type { RunningLab } from './running-lab.ts';
import { withTaskSharing } from './provisioning/member-setting.ts';

const aliveLimitMs = 30_000;

export async function readConfig(
  plan: Plan,
  running: RunningLab | null,
  name: string,
): Promise<Result<MemberConfigFile, LabError>> {
  const member = memberNamed(plan, name);
  if (!member.ok) return member;

  const file = (await readMemberConfig(plan, name)) ?? '';
  const started = running?.startedWith.get(name) ?? { file, environment: {} };
  const { values } = explainConfig(started.file, started.environment);
  const previous = labFiles.previousConfig(plan.dir, name);

  return ok({
    file,
    ...(existsSync(previous) && { previous: await readFile(previous, 'utf8') }),
    running: started.file,
    values: withOverrides(values, await fetchOverrides(plan, member.value)),
    locked: Object.keys(lockedValues(plan, member.value)),
  });
}

/** Reads the member's configuration overrides. Empty if the member is down or does not allow overrides. */
async function fetchOverrides(plan: Plan, member: PlannedMember): Promise<Parameters<typeof withOverrides>[1]> {
  const config = await clientOf(plan, member).send(getConfig, { timeoutMs: 2_000 });
  return config.ok ? optionsBySection(config.value) : {};
}

/** Validates the text as the member would. Also rejects changes to options that the lab sets itself. */
export async function checkConfig(plan: Plan, name: string, text: string): Promise<Result<ConfigCheck, LabError>> {
  const member = memberNamed(plan, name);
  if (!member.ok) return member;

  const environment = readEnvironment(plan, member.value);
  const { problem, values, ...explained } = explainConfig(text, environment.variables);
  const warnings = [...explained.warnings, ...environment.warnings.map((message) => ({ line: null, message }))];
  if (problem !== null) return ok({ problem, warnings });

  const locked = Object.entries(lockedValues(plan, member.value));
  const changed = locked.find(([path, needed]) => values[path]?.text !== needed);
  if (changed === undefined) return ok({ problem: null, warnings });

  const [path, needed] = changed;
  const line = tomlEntry(tomlEntries(text), path)?.line ?? null;
  return ok({ problem: { line, message: lockedOptionText(path, values[path]?.text, needed) }, warnings });
}

function lockedOptionText(path: string, actual: string | undefined, needed: string): string {
  const { section = '', key = path, field } = optionAt(path) ?? {};
  const isSecret = field?.secret === true;
  const shown = isSecret ? '(a secret)' : actual;
  const allowed = isSecret ? 'as it was' : needed;
  const place = section === '' ? key : `[${section}] ${key}`;
  return `${place} = ${shown}: must be ${allowed}, because the lab sets it`;
}

/** The command line that has the same effect as replacing the member's kapacitor.conf with `text`. */
export async function applyCommand(plan: Plan, name: string, text: string): Promise<string> {
  const changes = tomlChanges((await readMemberConfig(plan, name)) ?? '', text);
  // If no option has changed (only comments, for example), the closest equivalent is opening the file in an editor.
  if (changes.length === 0) return `$EDITOR ${labFiles.memberConfig(plan.dir, name)}`;
  return configCommand(name, changes, (path) => optionAt(path)?.field.secret === true);
}

/**
 * Validates and writes the file. If the member fails to start with the new file, the old file is restored. A stopped
 * member is not started; it reads the new file on its next start.
 */
export async function applyConfig(
  running: RunningLab,
  name: string,
  text: string,
): Promise<Result<AppliedConfig, LabError>> {
  const { context } = running;
  const checked = await checkConfig(context.plan, name, text);
  if (!checked.ok) return checked;
  const { problem } = checked.value;
  if (problem !== null) return failure('invalid-input', problem.message);

  const file = labFiles.memberConfig(context.plan.dir, name);
  const old = (await readMemberConfig(context.plan, name)) ?? '';
  await writeWhole(file, text);

  const process = context.supervisor.info(name)?.state;
  const isUp = process === 'running' || process === 'frozen';
  const needsRestart = isUp && running.startedWith.get(name)?.file !== text;
  // The observers are noted only once, because after a failed restart nobody may see the member as alive.
  const observers = observersOf(context, name);

  const started = needsRestart ? await restart(running, name, observers) : ok(undefined);
  if (started.ok) {
    if (old !== text) await writeWhole(labFiles.previousConfig(context.plan.dir, name), old);
    await copySettingsToPlan(context);
    return ok({ isRunning: isUp });
  }

  await writeWhole(file, old);
  const restarted = await restart(running, name, observers);
  const outcome = restarted.ok
    ? 'is running with its old file again'
    : `has its old file back, but still fails: ${restarted.error}`;
  return failure('member-failed', `${started.error}; ${name} ${outcome}`);
}

async function restart(running: RunningLab, name: string, observers: readonly string[]): Promise<Result<void, string>> {
  const { context } = running;
  // The member may already have exited on its own.
  if (context.supervisor.info(name)?.pid !== null) await context.supervisor.stop(name);
  const restartedAt = Date.now();
  const started = await running.startMember(name);
  if (!started.ok) return err(started.error.message);

  const isBack = await context.store.until(() => hasRejoined(context, name, observers, restartedAt), aliveLimitMs);
  return isBack ? ok(undefined) : err(`the other members do not see ${name} alive`);
}

/**
 * Returns the members that currently see this member as alive. They must all see it as alive again after its restart.
 */
function observersOf(context: LabContext, name: string): readonly string[] {
  return context.store.state.members
    .filter((member) => member.name !== name && member.process === 'running' && listsAsAlive(member.views, name))
    .map((member) => member.name);
}

/**
 * Whether the restarted member and each running member in `observers` see each other as alive. It is not enough that
 * the observers see it as alive, because their view may date from before the restart.
 */
function hasRejoined(context: LabContext, name: string, observers: readonly string[], restartedAt: number): boolean {
  const member = memberState(context, name);
  return observers.every((observer) => {
    const other = memberState(context, observer);
    if (other?.process !== 'running') return true;

    const hasReportedSinceRestart = member !== undefined && (member.seenAt ?? 0) >= restartedAt;
    return hasReportedSinceRestart && listsAsAlive(member.views, observer) && listsAsAlive(other.views, name);
  });
}

function listsAsAlive(views: readonly { readonly member: string; readonly status: string }[], name: string): boolean {
  return views.some(({ member, status }) => member === name && status === 'alive');
}

/**
 * Copies the options `redundancy`, `delay-per-member` and `share-tasks` from the members' configuration files into the
 * lab's plan, if all members have the same values.
 */
async function copySettingsToPlan(context: LabContext): Promise<void> {
  const { plan } = context;
  const ownerSettings = [];
  const sharingSettings: boolean[] = [];

  for (const member of plan.members) {
    const file = await readMemberConfig(plan, member.name);
    const memberSettings = clusterSettingsIn(file, readEnvironment(plan, member).variables);
    if (memberSettings === null) return;

    ownerSettings.push(memberSettings);
    sharingSettings.push(hasSharedTasks(file ?? ''));
  }

  const agreedOwners = agreedValue(ownerSettings);
  const agreedSharing = agreedValue(sharingSettings);
  const settings = agreedSharing === undefined ? plan.settings : withTaskSharing(plan.settings, agreedSharing);

  const next = planSchema.safeParse({ ...plan, ...agreedOwners, settings });
  const hasChanged = next.success && JSON.stringify(next.data) !== JSON.stringify(plan);
  if (!hasChanged) return;

  context.plan = next.data;
  await savePlan(next.data);
  showPlan(context);
}

/** Undefined if the values differ. */
function agreedValue<T>(values: readonly T[]): T | undefined {
  const [first] = values;
  return values.every((value) => isDeepStrictEqual(value, first)) ? first : undefined;
}

function memberNamed(plan: Plan, name: string): Result<PlannedMember, LabError> {
  const member = findMember(plan, name);
  return member === undefined ? noSuchMember(name) : ok(member);
}
