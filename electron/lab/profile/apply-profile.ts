/**
 * Applies a profile (a YAML file that describes a lab) to the lab created from it. Runs as the last step of that lab's
 * first startup.
 */
import fs from 'node:fs';
import { rm } from 'node:fs/promises';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readTextFile } from '../../../member/base/files/text-file.ts';
import { writeWhole } from '../../system/write-whole.ts';
import { copyDefinitions } from '../../deploy/write/copy.ts';
import { retryingClient } from '../../watch/api-transport.ts';
import { causeFault } from '../faults/process-faults.ts';
import { labFiles } from '../storage/lab-files.ts';
import { ownerUrl } from '../lab-context.ts';
import type { LabError } from '../lab-error.ts';
import { inboxUrl } from '../provisioning/member-config.ts';
import type { Plan } from '../provisioning/plan.ts';
import type { RunningLab } from '../running-lab.ts';
import { inboxPlaceholder, profileText, readProfile, withReplaced, type Profile } from './profile-file.ts';

/** On success, returns the text to show in the list of startup steps. */
export async function applyProfile(running: RunningLab): Promise<Result<string, string>> {
  const { plan } = running.context;
  const file = labFiles.pendingProfile(plan.dir);
  const read = readProfile(readTextFile(fs, file).text);
  if (!read.ok) return err(`${file}: ${read.error}`);
  // A profile is untrusted, and its handlers could run programs. Continue only if `isSandboxed` is set, which sends all
  // alerts to the inbox instead of running the handlers.
  if (!plan.isSandboxed) return err(`this lab was not opened from a profile; delete ${file}`);

  const profile = withReplaced(read.value, inboxPlaceholder, inboxUrl(plan));
  const refused = await define(plan, profile);
  if (!refused.ok) return refused;

  if (refused.value.length > 0) {
    // Remove all definitions from the profile, so that the next start applies only its other parts. The members have
    // already stored the valid definitions, and would reject the invalid ones again.
    await writeWhole(file, profileText({ ...profile, templates: [], tasks: [], handlers: [] }));
    return err(`the members refused ${refused.value.join('; ')}. Start the lab again to run the rest of the profile.`);
  }

  const restored = await restoreState(running, profile);
  if (!restored.ok) return restored;

  await rm(file);
  return ok([...new Set(profile.tasks.map(({ id }) => id))].join(', '));
}

/** Sends the profile's definitions to the members. Returns those that were rejected, each with the reason. */
async function define(plan: Plan, { templates, tasks, handlers }: Profile): Promise<Result<string[], string>> {
  const refused = new Set<string>();
  for (const [index, { name, api: port }] of plan.members.entries()) {
    const api = retryingClient(ownerUrl(plan, port));
    if (!api.ok) return api;

    const ofMember = <T extends { members: string[] }>(definitions: readonly T[]): Omit<T, 'members'>[] =>
      definitions.flatMap(({ members, ...definition }) => (members.includes(name) ? [definition] : []));
    const copied = await copyDefinitions(
      // Handlers are shared across the cluster, so it is enough to send them to the first member of one.
      {
        templates: ofMember(templates),
        tasks: ofMember(tasks),
        handlers: index === 0 || plan.isUnjoined === true ? handlers : [],
        unreadable: [],
      },
      {
        targets: [{ name, api: api.value }],
        replaces: true,
        isLab: true,
        signal: AbortSignal.timeout(120_000),
        onItem: ({ kind, id, reason }) => {
          if (reason !== null) refused.add(`the ${kind} ${id}: ${reason}`);
        },
      },
    );
    if (!copied.ok) return copied;
  }
  return ok([...refused]);
}

async function restoreState(running: RunningLab, { data, links, members }: Profile): Promise<Result<void, string>> {
  const { context } = running;
  const changes: Result<unknown, LabError>[] = await Promise.all(
    data.incidents.map(({ host, incident }) => running.data.incident(host, incident)),
  );
  for (const series of data.series ?? []) changes.push(running.data.startSeries(series));
  if (data.paused) changes.push(await running.data.setPaused({ isPaused: true }));
  for (const change of changes) if (!change.ok) return err(change.error.message);

  for (const { from, to, ...settings } of links) context.faults.setLinks([{ from, to }], settings, Date.now());
  running.faultsChanged();

  for (const { name, fault } of members) {
    const caused = fault === null ? ok(undefined) : await causeFault(context, name, fault);
    if (!caused.ok) return caused;
  }
  return ok(undefined);
}
