/**
 * Runs the checks before a rollout. Only GET requests are sent to the cluster. If a read for a safety check fails, so
 * does the whole run. If a member doesn't offer the route to this caller, the change gets an `unknown` result instead.
 */
import { isUnavailable } from '../../../member/api/client.ts';
import type { LoadedDefinition } from '../../../member/api/loaded.ts';
import { listLoaded } from '../../../member/api/routes/cluster.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { JobPrograms } from '../../system/jobs/start-program.ts';
import { withChecks, withDependentsBlocked, type Change, type Member, type Step } from '../change.ts';
import { affectedTasks, isTask } from '../definition.ts';
import { Outlines } from '../routes/outlines.ts';
import { RouteChanges } from '../routes/route-changes.ts';
import { hiddenRefusal } from '../server/definitions.ts';
import { readMember, type LongWork, type ReachedMember } from '../server/reached-member.ts';
import { couldNotCheck } from '../server/read-failure.ts';
import { withTaskSharing } from '../server/task-sharing.ts';
import { withSharedWrites } from '../shared-writes.ts';
import { createHealthProbe } from '../write/health.ts';
import type { RolloutMember } from '../write/rollout.ts';
import { probeReplacement } from '../write/writer.ts';
import { loadChecks, nameChecks, sharingChecks } from './checks.ts';
import { checkGoneSeries } from './gone-checks.ts';
import { OpenAlerts } from './open-alerts.ts';
import { checkScripts } from './script-checks.ts';
import { checkSending } from './sending-checks.ts';
import { tasksAfter } from './tasks-after.ts';
import { runTrials, trialFindings, type TrialOrder } from './trials.ts';

/** The changes with the results of their checks, and all that a `Rollout` needs to carry them out. */
export interface CheckedRollout {
  readonly members: readonly RolloutMember[];
  readonly changes: readonly Change[];
  readonly alerts: OpenAlerts;
  readonly routes: RouteChanges;
}

interface CheckOrder extends TrialOrder {
  /** Only the window shows the members' load. With thousands of tasks, each reading of it costs a member a second. */
  readonly skipsFigures?: boolean;
}

/** A member with its client and its definitions. */
export type FetchedMember = ReachedMember & Member;

/** Reads each member's definitions, and how it shares them. `takesDigests` accepts a login that may only plan. */
export async function readMembers(
  reached: readonly ReachedMember[],
  work: LongWork | undefined,
  takesDigests = false,
): Promise<Result<readonly FetchedMember[], string>> {
  if (reached.length === 0) return err('no member of this cluster is responding');

  const members: FetchedMember[] = [];
  for (const { name, api } of reached) {
    const before = await readMember({ name, api }, work);
    if (!before.ok) return err(`${name}: ${before.error}`);

    const refusal = hiddenRefusal(before.value, takesDigests);
    if (refusal !== null) return err(`${name}: ${refusal}`);

    members.push({ name, api, before: before.value });
  }

  return withTaskSharing(members);
}

/** Checks the changes, and notes how the members are doing without them. */
export async function checkRollout(
  changes: readonly Change[],
  fetched: readonly FetchedMember[],
  programs: JobPrograms,
  order: CheckOrder = {},
  outlines = new Outlines(),
): Promise<Result<CheckedRollout, string>> {
  const probed = await probeReplacements(changes, fetched);
  if (!probed.ok) return probed;

  const planned = withSharedWrites(probed.value, fetched);
  const checked = await checkChanges(planned, fetched, programs, order, outlines);
  if (!checked.ok) return checked;

  const routes = new RouteChanges(fetched, outlines);
  const routeChecks = await routes.checks(checked.value);
  if (!routeChecks.ok) return routeChecks;

  const alerts = new OpenAlerts(fetched, outlines);
  const routed = checked.value.map((change) => withChecks(change, routeChecks.value.get(change) ?? []));
  const warned = await alerts.addWarnings(routed);
  if (!warned.ok) return warned;

  const baselines = await Promise.all(fetched.map((member) => readBaseline(member, warned.value, order, outlines)));
  const members: RolloutMember[] = [];
  for (const baseline of baselines) {
    if (!baseline.ok) return baseline;
    members.push(baseline.value);
  }

  return ok({ members, changes: warned.value, alerts, routes });
}

/** Reads how a member and its affected tasks are doing before the changes. */
async function readBaseline(
  member: FetchedMember,
  changes: readonly Change[],
  { skipsFigures = false }: CheckOrder,
  outlines: Outlines,
): Promise<Result<RolloutMember, string>> {
  const { name, api, before } = member;
  const steps = changes.flatMap((change) => change.steps);
  const affected = affectedTasks(steps, before);
  const memberSteps = steps.filter((step) => step.member === name);
  const newVersions = tasksAfter(before, memberSteps).filter(({ id }) => affected.has(id));
  const outlined = await outlines.compileAll(newVersions);

  const probe = createHealthProbe(
    name,
    api,
    Date.now,
    new Map(outlined.map(({ id, outline }) => [id, outline])),
    trialFindings(changes, before),
  );
  const health = skipsFigures ? { ...probe, counts: async () => null } : probe;

  const tasks = await health.tasks(affected);
  if (!tasks.ok) return err(couldNotCheck('how the tasks are doing', api, tasks.error));

  return ok({ ...member, health, earlier: await health.counts(), earlierTasks: tasks.value });
}

/** Notes in each task's step whether its member can replace a task whole. Each member is asked once. */
export async function probeReplacements(
  changes: readonly Change[],
  members: readonly FetchedMember[],
): Promise<Result<Change[], string>> {
  const steps = changes.flatMap((change) => change.steps);
  const replacing = new Set<string>();

  for (const { name, api, before } of members) {
    const edit = steps.find(({ member, had, wanted }) => member === name && isTask(had) && isTask(wanted));
    const probed = edit && (await probeReplacement(api, edit));
    if (probed?.ok === false) return probed;

    // Without an edit, tasks are only created or deleted, and it is enough to know that this is no original.
    const canReplace = probed === undefined ? before.ignoresMembers !== true : probed.value.canReplace;
    if (canReplace === true) replacing.add(name);
  }

  const noted = (step: Step): Step =>
    isTask(step.had ?? step.wanted) && replacing.has(step.member) ? { ...step, canReplace: true } : step;
  return ok(changes.map((change) => ({ ...change, steps: change.steps.map(noted) })));
}

/** Adds to each change the results of the checks that concern it alone. */
async function checkChanges(
  changes: readonly Change[],
  members: readonly FetchedMember[],
  programs: JobPrograms,
  order: TrialOrder,
  outlines: Outlines,
): Promise<Result<readonly Change[], string>> {
  const scripts = await checkScripts(changes, members, programs);
  if (!scripts.ok) return scripts;

  const trials = await runTrials(changes, members, programs, order);
  if (!trials.ok) return trials;

  const sending = await checkSending(changes, members);
  if (!sending.ok) return sending;

  const goneSeries = await checkGoneSeries(changes, members, outlines);
  const loaded = await fetchLoaded(members);

  const results = [scripts.value, trials.value, sending.value, goneSeries];
  const checked = changes.map((change) =>
    withChecks(change, [
      ...results.flatMap((byChange) => byChange.get(change) ?? []),
      ...nameChecks(change),
      ...loadChecks(change, loaded.byMember),
      ...sharingChecks(change, members),
    ]),
  );
  return ok(withDependentsBlocked(checked));
}

interface Loaded {
  /** Null for a member that has not said, like an original. */
  readonly byMember: ReadonlyMap<string, readonly LoadedDefinition[] | null>;
  /** Why a read has failed. Null if each member has answered, or doesn't offer the route to this caller. */
  readonly failure: string | null;
}

/** Asks each member which definitions its `[load]` folder owns. */
export async function fetchLoaded(members: readonly ReachedMember[]): Promise<Loaded> {
  const byMember = new Map<string, readonly LoadedDefinition[] | null>();
  let failure: string | null = null;

  for (const { name, api } of members) {
    const list = await api.send(listLoaded);
    byMember.set(name, list.ok ? list.value.loaded : null);

    if (!list.ok && !isUnavailable(list.error)) failure ??= couldNotCheck('what comes from [load]', api, list.error);
  }

  return { byMember, failure };
}
