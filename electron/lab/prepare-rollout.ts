/**
 * Prepares a rollout from a lab to a cluster. It compares three versions of the definitions: those originally copied
 * from the cluster, those now in the lab, and those now on the cluster's members.
 */
import { isDeepStrictEqual } from 'node:util';
import { ignoredLines } from '../../member/api/ignored-lines.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { Definitions } from '../deploy/server/definitions.ts';
import { retryingClient } from '../watch/api-transport.ts';
import { fetchCheckTarget } from '../deploy/server/script-sharing.ts';
import { withoutShortTimes } from '../deploy/lab/short-times.ts';
import type { Programs } from '../system/programs.ts';
import { readCopy, recordRollout, type CopyRecord } from '../deploy/lab/copy-record.ts';
import {
  redactDefinition,
  groupDefinitions,
  isSameDefinition,
  isTask,
  flattenDefinitions,
  findDefinition,
  nameOfDefinition,
} from '../deploy/definition.ts';
import { describeRollout, readLastRollout, saveLastRollout, undoChanges } from '../deploy/lab/last-rollout.ts';
import type { Change } from '../deploy/change.ts';
import { withInboxBlocked } from '../deploy/lab/lab-inbox.ts';
import { mergeLabChanges } from '../deploy/lab/merge.ts';
import { changesOfRule, ruleChanges, ruleDefinitions } from '../deploy/lab/one-rule.ts';
import { readMember, type LongWork, type ReachedMember } from '../deploy/server/reached-member.ts';
import type { RolloutOptions } from '../deploy/write/rollout.ts';
import { checkRollout, readMembers, type CheckedRollout, type FetchedMember } from '../deploy/checks/run-checks.ts';
import { namesOf, type ProjectReview } from '../contract/connections.ts';
import type { RequestInput } from '../contract/requests.ts';
import { readProjectOnce } from '../deploy/folder/project-reader.ts';
import { preparePlan, readPlanSource } from '../deploy/plan.ts';
import { readSamples, type Samples } from './data/samples.ts';
import { ownerUrl } from './lab-context.ts';
import { readPlan } from './storage/lab-files.ts';
import type { LabFolder } from './storage/lab-folder.ts';
import type { Plan } from './provisioning/plan.ts';
import { inboxUrl } from './provisioning/member-config.ts';
import { readProjectRecord } from './project/project-record.ts';

interface Prepared extends Omit<CheckedRollout, 'alerts' | 'routes'>, Pick<RolloutOptions, 'alerts' | 'routes'> {
  readonly project?: ProjectReview;
  /** Saves what the rollout has done, once it is over. */
  readonly record: RolloutOptions['record'];
  /** The lines that name the files of a project that were left out. */
  readonly ignored?: readonly string[];
}

interface Source {
  readonly lab: LabFolder;
  readonly programs: Pick<Programs, 'resources' | 'jobs'>;
  readonly connection: string;
  /** Where the cluster's last rollout is kept. */
  readonly lastFile: string;
  readonly work?: LongWork | undefined;
  readonly order: RequestInput<'rollout.compare'>;
  readonly isCluster: boolean;
}

/** The lab must be running, in this process or in another one. */
export async function prepareRollout(
  source: Source,
  reached: readonly ReachedMember[],
): Promise<Result<Prepared, string>> {
  const { lab, connection, lastFile } = source;
  const project = readProjectRecord(lab.dir);
  if (!project.ok) return project;

  const { dir, isTrusted } = project.value;
  if (dir !== null) return prepareProject(source, reached, { dir, isTrusted });
  if (source.order.environment !== undefined) return err(`${lab.name} follows no folder, so it has no environments`);

  const { task } = source.order;
  const copy = await readCopy(lab.dir, connection);
  if (!copy.ok && task === undefined) return copy;

  const inLab = await fetchLabDefinitions(source);
  if (!inLab.ok) return inLab;

  const { definitions, inbox, samples } = inLab.value;
  const rule = task === undefined ? null : ruleDefinitions(definitions, task, inbox);
  if (rule?.ok === false) return rule;

  const known = copy.ok ? copy.value : { copied: [], unrelated: [], logins: [] };
  const { copied, logins } = known;
  return compareWithMembers(source, reached, {
    changesFor(members) {
      if (rule !== null) return withInboxBlocked(ruleChanges(rule.value, members, known), inbox);

      const edited = withoutLabsOwn(definitions, known, samples);
      const changes = mergeLabChanges({ copied: groupDefinitions(copied), lab: edited, members, logins });
      return withInboxBlocked(changes, inbox);
    },
    async record(done, members) {
      await saveLastRollout(lastFile, describeRollout({ lab: lab.name, at: Date.now(), copied }, done, members));
      return copy.ok ? recordRollout(lab.dir, connection, done) : ok(undefined);
    },
  });
}

/** If the lab follows a folder, the saved files are applied, whatever its members have. */
async function prepareProject(
  source: Source,
  reached: readonly ReachedMember[],
  { dir, isTrusted }: { readonly dir: string; readonly isTrusted: boolean },
): Promise<Result<Prepared, string>> {
  const { lab, programs, lastFile, work, order } = source;
  const { environment = null, prunes = false, isCommand = false } = order;
  const read = await readProjectOnce(programs, { dir });
  if (!read.ok) return read;

  const { environments } = read.value;
  const isClusterOfSeveral = source.isCluster && reached.length > 1;
  const check = await fetchCheckTarget(isClusterOfSeveral, reached);
  if (!check.ok) return check;

  // Only a trusted folder may read this computer's variables.
  const request = { variables: isTrusted ? process.env : {}, leavesUnset: true };
  const files = await readPlanSource({ dir, environment, prunes }, { ...request, check: check.value }, programs);

  // A command fails on a broken project. The window shows the problem in place of the changes.
  if (!files.ok) {
    const project = { environments, problem: files.error, left: [], remarks: [], warnings: [] };
    return isCommand ? files : ok({ members: [], changes: [], record: async () => ok(undefined), project });
  }

  const loginNotes: string[] = [];
  const onTokenWithheld = (note: string) => loginNotes.push(note);
  const influx = isTrusted ? { address: files.value.project.influx, variables: process.env, onTokenWithheld } : {};
  const plan = await preparePlan(files.value, reached, programs, work, influx);
  if (!plan.ok) return plan;

  const { members, changes, alerts, routes, left, sideload, warnings } = plan.value;
  const hasSilences = files.value.project.files.some(({ kind }) => kind === 'silence');

  return ok({
    members,
    changes: order.task === undefined ? changes : changesOfRule(changes, order.task),
    alerts,
    routes,
    async record(done) {
      await saveLastRollout(lastFile, describeRollout({ lab: lab.name, at: Date.now(), copied: [] }, done, members));
      return ok(undefined);
    },
    ignored: ignoredLines(files.value.project.ignored),
    project: {
      environments,
      problem: null,
      left: [...left, ...sideload.left],
      warnings,
      remarks: reviewRemarks(plan.value, { loginNotes, hasSilences }),
    },
  });
}

type ProjectPlan = Extract<Awaited<ReturnType<typeof preparePlan>>, { ok: true }>['value'];

/** The plan's own remarks, and what a rollout leaves unchecked or untouched. */
function reviewRemarks(
  { remarks, uncompared, sideload, extras }: ProjectPlan,
  { loginNotes, hasSilences }: { readonly loginNotes: readonly string[]; readonly hasSilences: boolean },
): string[] {
  const all = [...remarks, ...loginNotes, ...uncompared, ...sideload.unchecked];
  if (hasSilences) all.push('A rollout leaves out the files in silences/. kapacitor-lab apply deploys them.');
  if (extras.length > 0) all.push(`Only in the cluster, and left as it is: ${namesOf(extras)}.`);
  return all;
}

/** Prepares a rollout that takes the last one back. The lab need not be running, and may be gone. */
export async function prepareUndo(
  source: Source,
  reached: readonly ReachedMember[],
): Promise<Result<Prepared, string>> {
  const { lab, connection, lastFile } = source;
  const read = readLastRollout(lastFile);
  if (!read.ok) return read;

  const last = read.value;
  if (last === null) return err(`nothing has been rolled out to ${connection} from this computer`);
  if (last.lab !== lab.name)
    return err(`the last rollout to ${connection} came from ${last.lab}, not from ${lab.name}`);

  const project = readProjectRecord(lab.dir);
  const followsFolder = project.ok && project.value.dir !== null;

  // Only a lab that was copied from the cluster keeps a record of what it has rolled out.
  const hasRecord = !followsFolder && (await readCopy(lab.dir, connection)).ok;
  return compareWithMembers(source, reached, {
    changesFor: (members) => undoChanges(last, members),
    record: async (done) => (hasRecord ? recordRollout(lab.dir, connection, done) : ok(undefined)),
  });
}

/** What differs between a rollout and its undoing. */
interface Direction {
  readonly changesFor: (members: readonly FetchedMember[]) => readonly Change[];
  readonly record: (done: readonly Change[], members: readonly FetchedMember[]) => Promise<Result<void, string>>;
}

async function compareWithMembers(
  { programs, work }: Source,
  reached: readonly ReachedMember[],
  { changesFor, record }: Direction,
): Promise<Result<Prepared, string>> {
  const read = await readMembers(reached, work);
  if (!read.ok) return read;
  work?.onProgress('Checking the changes');
  const checked = await checkRollout(changesFor(read.value), read.value, programs);
  return checked.ok ? ok({ ...checked.value, record: (done) => record(done, read.value) }) : checked;
}

async function fetchLabDefinitions({
  lab,
  programs,
  work,
}: Source): Promise<
  Result<{ readonly definitions: Definitions; readonly inbox: string; readonly samples: Samples }, string>
> {
  const plan = await readPlan(lab.dir);
  if (!plan.ok) return plan;

  const notRunning = err(`start ${lab.name} first, because the changes are read from its members`);
  if (plan.value === null) return notRunning;

  const definitions = await readAnyMember(plan.value, lab.name, work);
  if (definitions === null) return notRunning;

  const inbox = inboxUrl(plan.value);
  return ok({
    definitions: withoutShortTimes(definitions),
    inbox,
    samples: await readSamples(programs.resources, inbox),
  });
}

/** The definitions of the first member that answers, or null if none does. */
async function readAnyMember(plan: Plan, name: string, work: LongWork | undefined): Promise<Definitions | null> {
  for (const member of plan.members) {
    const api = retryingClient(ownerUrl(plan, member.api));
    if (!api.ok) continue;

    const definitions = await readMember({ name, api: api.value }, work);
    if (definitions.ok) return definitions.value;
  }
  return null;
}

/**
 * Leaves out two kinds of definitions that belong to the lab and must not be rolled out. The first is samples that were
 * not copied from the cluster. The second is definitions that merely share a name with one in the cluster, unless the
 * user has edited them since the last copy. A copied handler that the lab itself has changed counts as it was copied.
 */
export function withoutLabsOwn(lab: Definitions, { copied, unrelated }: CopyRecord, samples: Samples): Definitions {
  const kept = flattenDefinitions(lab).flatMap((definition) => {
    const name = nameOfDefinition(definition);
    const asCopied = findDefinition(copied, name);
    const sampleHandler = samples.handlers.find(({ id, topic }) => id === name.id && topic === name.topic);

    // At startup, the lab may change its sample handler to post to the lab's inbox. That does not count as a change by
    // the user.
    const hasSampleOptions = 'options' in definition && isDeepStrictEqual(definition.options, sampleHandler?.options);
    if (asCopied !== null) return [hasSampleOptions ? asCopied : definition];

    const isSampleTask = isTask(definition) && samples.tasks.some(({ id }) => id === definition.id);
    const isSample = sampleHandler !== undefined || isSampleTask;
    const isUnrelated = isSameDefinition(findDefinition(unrelated, name), redactDefinition(definition));
    return isSample || isUnrelated ? [] : [definition];
  });
  return { ...groupDefinitions(kept), unreadable: lab.unreadable };
}
