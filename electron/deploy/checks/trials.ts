/** Tries changed tasks, templates and matches on the recent data in the cluster's InfluxDB (plan-and-apply.md#trial-run). */
import type { ScriptVersion } from '../../contract/jobs/backtest.ts';
import type { SkippedTrial, TaskTrial, TrialJob, TrialResult } from '../../contract/jobs/trial.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import type { DefinitionName, RolloutCheck } from '../../contract/connections.ts';
import { sampleTemplateTasks } from '../../contract/template-sample.ts';
import {
  asNote,
  matchCheck,
  noResult,
  sampleChecks,
  type TrialPolicy,
  type TrialSample,
} from '../../contract/trial-checks.ts';
import type { JobPrograms } from '../../system/jobs/start-program.ts';
import type { Change, ChecksByChange, Member } from '../change.ts';
import { affectedTasks, isHandler, isTask, redactDefinition } from '../definition.ts';
import { hasHiddenPart } from '../routes/outlines.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { chooseInflux, fetchClusterInflux, type InfluxAccess, type InfluxSource } from '../server/influx-access.ts';
import type { ReachedMember } from '../server/reached-member.ts';
import { stepRisk } from '../write/requests.ts';
import type { TrialFindings } from '../write/skipped-points.ts';
import { runCheckJob } from './check-job.ts';

export interface TrialOrder extends InfluxAccess, TrialPolicy {
  /** The project's folder, which has the files for `sideload` nodes. */
  readonly project?: string | undefined;
}

type MatchTrial = TrialJob['matches'][number];

/** Tries the changes, and gives each one that can be tried a result. */
export async function runTrials(
  changes: readonly Change[],
  members: readonly (Member & ReachedMember)[],
  programs: JobPrograms,
  order: TrialOrder,
): Promise<Result<ChecksByChange, string>> {
  const samples = new Map<Change, TrialSample>();
  const matches = new Map<Change, MatchTrial>();
  for (const change of changes) {
    const sample = change.kind === 'template' ? templateSample(change, changes, members) : taskSample(change);
    if (sample !== null) samples.set(change, sample);

    const match = matchTrial(change);
    if (match !== null) matches.set(change, match);
  }

  const tasks = [...samples.values()].flatMap(({ trials }) => trials);
  const results = await fetchResults({ tasks, matches: [...matches.values()] }, members, programs, order);
  if (!results.ok) return results;

  const remaining = [...results.value];
  const checks = new Map<Change, readonly RolloutCheck[]>();
  for (const [change, sample] of samples)
    checks.set(change, sampleChecks(sample, remaining.splice(0, sample.trials.length), order));
  for (const change of matches.keys()) checks.set(change, [matchCheck(remaining.shift() ?? noResult, order)]);
  return ok(checks);
}

/** What the trial has found out about each of a member's tasks that the changes restart. */
export function trialFindings(
  changes: readonly Change[],
  before: Member['before'],
): ReadonlyMap<string, TrialFindings> {
  const findings = new Map<string, TrialFindings>();

  // A task's own change comes last, because its trial counts for more than that of its template's sample.
  const ordered = ['template', 'task'].flatMap((kind) => changes.filter((change) => change.kind === kind));
  for (const { checks, steps } of ordered) {
    const results = checks.flatMap((check) => check.hasItsValues ?? []);
    const hasItsValues = results.length > 0 && results.every(Boolean);
    const neverFound = checks.flatMap((check) => check.neverFound ?? []);
    const rareFields = checks.flatMap((check) => check.rareFields ?? []);
    for (const id of affectedTasks(steps, before)) findings.set(id, { hasItsValues, neverFound, rareFields });
  }
  return findings;
}

/** What the trial says about a task that doesn't change. None of it blocks. */
export type UnchangedTask = DefinitionName & { readonly checks: readonly RolloutCheck[] };

/** Tries the enabled tasks with these IDs that the changes leave as they are. */
export async function tryUnchanged(
  ids: ReadonlySet<string>,
  { changes, members }: { readonly changes: readonly Change[]; readonly members: readonly (Member & ReachedMember)[] },
  programs: JobPrograms,
  order: TrialOrder,
): Promise<Result<readonly UnchangedTask[], string>> {
  const steps = changes.flatMap((change) => change.steps);
  const affected = new Set(members.flatMap(({ before }) => [...affectedTasks(steps, before)]));
  const enabled = members.flatMap(({ before }) => before.tasks).filter(({ status }) => status === 'enabled');
  const byId = new Map(enabled.map((task) => [task.id, task]));

  const unchanged = [...byId.values()].filter(({ id }) => ids.has(id) && !affected.has(id));
  const tasks = unchanged.map((task) => taskTrial(task, null));
  const results = await fetchResults({ tasks, matches: [] }, members, programs, order);
  if (!results.ok) return results;

  const tried = tasks.map((trial, index): UnchangedTask => {
    const checks = sampleChecks({ trials: [trial], total: 1 }, results.value.slice(index, index + 1), {});
    return { kind: 'task', id: trial.draft.task, topic: null, checks: checks.map(asNote) };
  });
  return ok(tried);
}

/** One result for each task, and then one for each match. */
async function fetchResults(
  work: Pick<TrialJob, 'tasks' | 'matches'>,
  members: readonly (Member & ReachedMember)[],
  programs: JobPrograms,
  order: TrialOrder,
): Promise<Result<readonly TrialResult[], string>> {
  const length = work.tasks.length + work.matches.length;
  if (length === 0) return ok([]);

  const named = await fetchClusterInflux(order, members);
  if (!named.ok) return named;

  const drafts = work.tasks.map(({ draft }) => draft);
  const places = distinctDatabases([...members.flatMap(({ before }) => before.tasks), ...drafts]);
  const results = await runProgram(programs, { ...work, places }, order, named.value);
  return results.ok ? results : ok(Array.from({ length }, () => results.error));
}

function distinctDatabases(tasks: readonly Pick<ScriptVersion, 'dbrps'>[]): TrialJob['places'] {
  const places = tasks.flatMap(({ dbrps }) => dbrps);
  const byName = new Map(places.map((place) => [`${place.db}\n${place.rp}`, place]));
  return [...byName.values()];
}

async function runProgram(
  programs: JobPrograms,
  work: Pick<TrialJob, 'tasks' | 'matches' | 'places'>,
  order: TrialOrder,
  named: InfluxSource | null,
): Promise<Result<readonly TrialResult[], SkippedTrial>> {
  const { address, skipVerify = false, project } = order;

  const influx = chooseInflux(order, named);
  if (!influx.ok && address === undefined && named === null)
    return err({
      cause: influx.error,
      remedy: "Give its address in INFLUX_URL, or as influx in the environment's file.",
    });
  if (!influx.ok) return err({ cause: "InfluxDB's address is no http or https URL", remedy: 'Correct INFLUX_URL.' });

  const job: TrialJob = { ...work, influx: influx.value, skipVerify, toMs: Date.now(), project };
  const results = await runCheckJob(programs, 'trial', job);
  return results.ok ? results : err({ ...noResult, cause: results.error });
}

/** Null if the change is no task's, or deletes or disables it. */
function taskSample({ steps: [step] }: Change): TrialSample | null {
  if (step === undefined || !isTask(step.wanted) || stepRisk(step) === 'disables') return null;

  return { trials: [taskTrial(step.wanted, isTask(step.had) ? step.had : null)], total: 1 };
}

/** Some of the enabled tasks that change only through this template. Null if there are none. */
function templateSample(
  { id, steps }: Change,
  changes: readonly Change[],
  members: readonly Member[],
): TrialSample | null {
  const changedTasks = new Set(changes.filter(({ kind }) => kind === 'task').map((change) => change.id));
  const users = new Map<string, TaskDefinition & { readonly newScript: string }>();

  for (const { member, wanted } of steps) {
    if (wanted === null || isHandler(wanted)) continue;

    for (const task of members.find(({ name }) => name === member)?.before.tasks ?? []) {
      const isUser = task['template-id'] === id && task.status === 'enabled';
      if (isUser && !changedTasks.has(task.id)) users.set(task.id, { ...task, newScript: wanted.script });
    }
  }
  if (users.size === 0) return null;

  // A login that may only plan can't see the vars of a task without a file.
  const readable = [...users.values()].filter(({ vars }) => !hasHiddenPart(JSON.stringify(vars)));
  const trials = sampleTemplateTasks(readable).map(({ newScript, ...task }) => ({
    ...taskTrial({ ...task, script: newScript }, task),
    template: id,
  }));
  return { trials, total: users.size };
}

function taskTrial(wanted: TaskDefinition, had: TaskDefinition | null): TaskTrial {
  const old = had === null ? null : redactedScriptVersion(had);
  const deployed = hasHiddenPart(JSON.stringify(old)) ? 'hidden' : old;
  return { draft: redactedScriptVersion(wanted), deployed };
}

/** A task in the form that the trial program takes, without its secrets. */
export function redactedScriptVersion(task: TaskDefinition): ScriptVersion {
  const { id, script, dbrps, vars } = redactDefinition(task);
  return { task: id, script, dbrps, vars };
}

/** The old and the new `match` of a handler. Null unless it changes, and can be tried on points. */
function matchTrial(change: Change): MatchTrial | null {
  const { had = null, wanted = null } = change.steps[0] ?? {};
  if (had === null || wanted === null || !isHandler(had) || !isHandler(wanted)) return null;
  if (had.match === wanted.match) return null;

  // Points have tags, but don't say which task would raise their alert, or how long that would last.
  const pair = [had.match, wanted.match] as const;
  const usesTags = wanted.match.includes('"');
  const needsAlert = pair.some((match) => /taskName|uration\(/.test(match));
  return usesTags && !needsAlert ? pair : null;
}
