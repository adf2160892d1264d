/**
 * Prepares a rollout from a lab to a cluster. It compares three versions of the definitions: those originally copied
 * from the cluster, those now in the lab, and those now on the cluster's members.
 */
import { isDeepStrictEqual } from 'node:util';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { readDefinitions, type Definitions } from '../../definitions/definitions.ts';
import { KapacitorApi } from '../../definitions/kapacitor-api.ts';
import { readSamples, type Samples } from '../../lab/data/samples.ts';
import { ownerUrl } from '../../lab/lab-context.ts';
import { readPlan } from '../../lab/folder/lab-files.ts';
import type { LabFolder } from '../../lab/folder/lab-folder.ts';
import { inboxUrl } from '../../lab/plan/member-config.ts';
import type { Programs } from '../../lab/processes/programs.ts';
import type { ReachedMember } from '../remote-comparison.ts';
import { readCopy, recordRollout, type CopyRecord } from './copy-record.ts';
import { cleaned, definitionsOf, isSame, isTask, listOf, named, nameOf } from './definition.ts';
import { healthOf } from './health.ts';
import { changesOf, type Change } from './merge.ts';
import type { RolloutMember, RolloutOptions } from './rollout.ts';
import { checkChanges } from './run-checks.ts';

interface Prepared {
  readonly members: readonly RolloutMember[];
  readonly changes: readonly Change[];
  readonly record: RolloutOptions['record'];
}

const readLimitMs = 30_000;

/** The lab must be running, in this process or in another one. */
export async function prepareRollout(
  lab: LabFolder,
  programs: Pick<Programs, 'resources' | 'checkScripts'>,
  connection: string,
  reached: readonly ReachedMember[],
): Promise<Result<Prepared, string>> {
  const copied = await readCopy(lab.dir, connection);
  if (!copied.ok) return copied;
  const now = await labDefinitions(lab, programs.resources, copied.value);
  if (!now.ok) return now;
  const members: RolloutMember[] = [];
  for (const { name, api } of reached) {
    const before = await readDefinitions(api, AbortSignal.timeout(readLimitMs));
    if (!before.ok) return err(`${name}: ${before.error}`);
    const health = healthOf(name, api, Date.now);
    members.push({ name, api, before: before.value, health, earlier: await health.counts() });
  }
  if (members.length === 0) return err('no member of this cluster is responding');
  const { copied: list, logins } = copied.value;
  const changes = changesOf({ copied: definitionsOf(list), lab: now.value, members, logins });
  const checked = await checkChanges(changes, members, programs.checkScripts);
  if (!checked.ok) return checked;
  return ok({ members, changes: checked.value, record: (done) => recordRollout(lab.dir, connection, done) });
}

async function labDefinitions(
  lab: LabFolder,
  resources: string,
  record: CopyRecord,
): Promise<Result<Definitions, string>> {
  const plan = await readPlan(lab.dir);
  if (!plan.ok) return plan;
  let all: Result<Definitions, string> | null = null;
  for (const { api: port } of plan.value?.members ?? []) {
    const api = plan.value === null ? null : KapacitorApi.at(ownerUrl(plan.value, port));
    if (api?.ok === true) all = await readDefinitions(api.value, AbortSignal.timeout(readLimitMs));
    if (all?.ok === true) break;
  }
  if (plan.value === null || all?.ok !== true)
    return err(`start ${lab.name} first, because the changes are read from its members`);
  const samples = await readSamples(resources, inboxUrl(plan.value));
  return ok(withoutLabsOwn(all.value, record, samples));
}

/**
 * Leaves out two kinds of definitions that belong to the lab and must not be rolled out. The first is samples that were
 * not copied from the cluster. The second is definitions that merely share a name with one in the cluster, unless the
 * user has edited them since the last copy.
 */
export function withoutLabsOwn(lab: Definitions, { copied, unrelated }: CopyRecord, samples: Samples): Definitions {
  const kept = listOf(lab).flatMap((one) => {
    const name = nameOf(one);
    const before = named(copied, name);
    const handler = samples.handlers.find(({ id, topic }) => id === name.id && topic === name.topic);
    // At startup, the lab may change its sample handler to post to the lab's inbox. That does not count as a change by
    // the user.
    if (before !== null) return 'options' in one && isDeepStrictEqual(one.options, handler?.options) ? [before] : [one];
    const isSample = handler !== undefined || (isTask(one) && samples.tasks.some(({ id }) => id === one.id));
    return isSample || isSame(named(unrelated, name), cleaned(one)) ? [] : [one];
  });
  return { ...definitionsOf(kept), unreadable: lab.unreadable };
}
