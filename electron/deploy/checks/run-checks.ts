/** Runs the pre-rollout checks. Only GET requests are sent to the cluster. */
import { z } from 'zod';
import { loadedList, type LoadedDefinition } from '../../../member/api/loaded.ts';
import { loadedPath } from '../../../member/api/paths.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { rolloutCheck, type RolloutCheck } from '../../contract/connections.ts';
import { readMember, type LongWork, type ReachedMember } from '../server/reached-member.ts';
import { checkSending } from './sending-checks.ts';
import { runTrials, type TrialOrder } from './trials.ts';
import { runChecker } from './checker.ts';
import { checkGoneSeries } from './gone-checks.ts';
import { OpenAlerts } from './open-alerts.ts';
import { databaseChecks, loadChecks, placesReadBy, receivedPoints, scriptToCheck } from './checks.ts';
import { Outlines } from '../routes/outlines.ts';
import { RouteChanges } from '../routes/route-changes.ts';
import { tasksAfter } from './stranded.ts';
import { affectedTasks } from '../definition.ts';
import { withChecks, withDependentsBlocked, type Change, type Member, type Step } from '../change.ts';
import type { RolloutMember } from '../write/rollout.ts';
import { createHealthProbe } from '../write/health.ts';
import { withReplacement } from '../write/writer.ts';
import { hiddenRefusal } from '../server/definitions.ts';
import { withTaskSharing } from '../server/task-sharing.ts';
import { withSharedWrites } from '../shared-writes.ts';
import type { Programs } from '../../system/programs.ts';

export interface CheckedRollout {
  readonly members: readonly RolloutMember[];
  readonly changes: readonly Change[];
  readonly alerts: OpenAlerts;
  readonly routes: RouteChanges;
}

interface CheckOrder extends TrialOrder {
  /** The version of the project that the changes come from. Without one, they are judged like those of the oldest. */
  readonly version?: number;
  /** Only the window shows the members' load. With thousands of tasks, each reading of it costs a member a second. */
  readonly skipsFigures?: boolean;
}

export type FetchedMember = ReachedMember & Member;

export async function readMembers(
  reached: readonly ReachedMember[],
  work: LongWork | undefined,
  takesDigests = false,
): Promise<Result<readonly FetchedMember[], string>> {
  const read: FetchedMember[] = [];
  for (const { name, api } of reached) {
    const before = await readMember({ name, api }, work);
    if (!before.ok) return err(`${name}: ${before.error}`);
    const refusal = hiddenRefusal(before.value, takesDigests);
    if (refusal !== null) return err(`${name}: ${refusal}`);
    read.push({ name, api, before: before.value });
  }
  return read.length === 0 ? err('no member of this cluster is responding') : withTaskSharing(read);
}

/** Checks the changes, and notes how the members are doing without them. */
export async function checkRollout(
  changes: readonly Change[],
  read: readonly FetchedMember[],
  programs: Pick<Programs, 'checkScripts' | 'backtest'>,
  order: CheckOrder = {},
  outlines = new Outlines(),
): Promise<Result<CheckedRollout, string>> {
  const planned = withSharedWrites(await withReplacements(changes, read), read);
  const checked = await checkChanges(planned, read, programs, order, outlines);
  if (!checked.ok) return checked;
  const steps = checked.value.flatMap((change) => change.steps);
  const [alerts, routes] = [new OpenAlerts(read, outlines), new RouteChanges(read, outlines)];
  const ofRoutes = await routes.checks(checked.value, order.version ?? 1);
  const warned = await alerts.withWarnings(
    checked.value.map((change) => withChecks(change, ofRoutes.get(change) ?? [])),
  );
  const members = await Promise.all(
    read.map(async (member): Promise<RolloutMember> => {
      const affected = affectedTasks(steps, member.before);
      const after = tasksAfter(
        member.before,
        steps.filter((step) => step.member === member.name),
      );
      const changed = await outlines.ofAll(after.filter(({ id }) => affected.has(id)));
      const own = createHealthProbe(
        member.name,
        member.api,
        Date.now,
        new Map(changed.map((one) => [one.id, one.outline])),
      );
      const health = order.skipsFigures === true ? { ...own, counts: async () => null } : own;
      const earlierTasks = (await health.tasks(affected)) ?? new Map();
      return { ...member, health, earlier: await health.counts(), earlierTasks };
    }),
  );
  return ok({ members, changes: warned, alerts, routes });
}

/** Finds the steps for which a member can replace a task whole, so that it need not be deleted. */
async function withReplacements(changes: readonly Change[], members: readonly FetchedMember[]): Promise<Change[]> {
  const asked = async (step: Step): Promise<Step> => {
    const api = members.find(({ name }) => name === step.member)?.api;
    return api === undefined ? step : withReplacement(api, step);
  };
  const all: Change[] = [];
  for (const change of changes) all.push({ ...change, steps: await Promise.all(change.steps.map(asked)) });
  return all;
}

/** Adds the check results to each change. Helpers check and try the scripts in child processes. */
async function checkChanges(
  changes: readonly Change[],
  members: readonly FetchedMember[],
  { checkScripts: program, backtest }: Pick<Programs, 'checkScripts' | 'backtest'>,
  trial: TrialOrder,
  outlines: Outlines,
): Promise<Result<readonly Change[], string>> {
  // The same change can result in a different script or different variables on each member. Compile each distinct
  // version once.
  const versions = changes.flatMap((change) => {
    const distinct = new Map(change.steps.map(({ wanted }) => [JSON.stringify(wanted), wanted]));
    return [...distinct.values()].map((wanted) => ({ change, kind: change.kind, wanted }));
  });
  const scripts = versions.map(scriptToCheck);
  const compiled = await compile(program, scripts);
  if (!compiled.ok) return compiled;
  const differences = await checkForOriginal(versions, members, program);
  if (!differences.ok) return differences;
  const read = placesReadBy(members.map(({ before }) => before));
  // The statistics are long, and matter only for a database that no task reads yet.
  const isNews = versions.some((version) =>
    databaseChecks(version, read, null).some(({ result }) => result !== 'good'),
  );
  const received = isNews ? await receivedBy(members) : null;
  const found = new Map(changes.map((change): [Change, RolloutCheck[]] => [change, []]));
  for (const [index, version] of versions.entries())
    found
      .get(version.change)
      ?.push(
        ...(compiled.value[index] ?? []),
        ...(differences.value[index] ?? []),
        ...databaseChecks(version, read, received),
      );
  const tried = await runTrials(changes, members, backtest, trial);
  const sending = await checkSending(changes, members);
  const gone = await checkGoneSeries(changes, members, outlines);
  const loaded = new Map(
    await Promise.all(members.map(async (member) => [member.name, await loadedBy(member)] as const)),
  );
  const checked = changes.map((change) =>
    withChecks(change, [
      ...(found.get(change) ?? []),
      ...(tried.get(change) ?? []),
      ...(sending.get(change) ?? []),
      ...(gone.get(change) ?? []),
      ...loadChecks(change, loaded),
    ]),
  );
  return ok(withDependentsBlocked(checked));
}

/** Names what the original Kapacitor would refuse or do differently. Gives no checks for a cluster of our members. */
async function checkForOriginal(
  versions: readonly Pick<Change & Step, 'kind' | 'wanted'>[],
  members: readonly FetchedMember[],
  program: string,
): Promise<Result<readonly (readonly RolloutCheck[])[], string>> {
  const subjects = versions.map(({ kind, wanted }) =>
    wanted !== null && 'match' in wanted
      ? { kind: wanted.kind, match: wanted.match, options: wanted.options }
      : scriptToCheck({ kind, wanted }),
  );
  const given = subjects.filter((subject) => subject !== null);
  const checks = subjects.map((): RolloutCheck[] => []);
  for (const release of new Set(given.length === 0 ? [] : await Promise.all(members.map(releaseOf)))) {
    const answer = release === null ? ok([]) : await runChecker(answerSchema, [program, '--for', release], given);
    if (!answer.ok) return answer;
    for (const [at, check] of answer.value.entries())
      checks[subjects.indexOf(given[at] ?? null)]?.push({ of: 'original', ...check });
  }
  return ok(checks);
}

/** Null for one of our members. An original that hides its version counts as 1.5, which refuses the most. */
async function releaseOf({ api }: FetchedMember): Promise<'1.5' | '1.8' | null> {
  const own = await api.call('GET', '/cluster');
  if (!own.ok || own.value.status !== 404) return null;
  const data = await api.read('/debug/vars', z.object({ version: z.string() }));
  return /^v?1\.([6-9]|\d\d)/.test(data?.version ?? '') ? '1.8' : '1.5';
}

/** Null if the member doesn't say, like an original. */
export async function loadedBy({ api }: FetchedMember): Promise<readonly LoadedDefinition[] | null> {
  return (await api.read(loadedPath, loadedList))?.loaded ?? null;
}

const answerSchema = z.array(rolloutCheck.omit({ of: true }));

/**
 * Compiles the scripts in a child process. Returns one list of check results per script, in the same order. The list is
 * empty for a null script.
 */
async function compile(
  program: string,
  scripts: readonly ReturnType<typeof scriptToCheck>[],
): Promise<Result<readonly (readonly RolloutCheck[])[], string>> {
  const given = scripts.filter((script) => script !== null);
  const answer = given.length === 0 ? ok([]) : await runChecker(answerSchema, [program], given);
  if (!answer.ok) return answer;
  const results = answer.value.values();
  return ok(
    scripts.map((script) => {
      const result = script === null ? undefined : results.next().value;
      return result === undefined ? [] : [{ of: 'script', ...result }];
    }),
  );
}

/**
 * The `database.retention-policy` pairs for which any member has received points. Null if no member exposes its
 * statistics.
 */
async function receivedBy(members: readonly FetchedMember[]): Promise<ReadonlySet<string> | null> {
  const read = await Promise.all(
    members.map(async ({ api }) => receivedPoints(await api.read('/debug/vars', z.unknown()))),
  );
  const known = read.filter((places) => places !== null);
  return known.length === 0 ? null : new Set(known.flatMap((points) => [...points.keys()]));
}
