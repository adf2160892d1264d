/** Tries changed tasks and matches on the recent data in the cluster's InfluxDB (deploy.md#the-trial). */
import type { ScriptVersion } from '../../../member/api/backtest.ts';
import {
  trialResults,
  type SkippedTrial,
  type TaskTrial,
  type TrialJob,
  type TrialResult,
} from '../../../member/api/trial.ts';
import { settingsFile } from '../../../member/base/project-files.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import type { Change, ChecksByChange, Member } from '../change.ts';
import { isHandler, isTask, redactDefinition } from '../definition.ts';
import { notShown } from '../folder/digests.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import { chooseInflux, fetchClusterInflux, type InfluxAccess, type InfluxSource } from '../server/influx-access.ts';
import type { ReachedMember } from '../server/reached-member.ts';
import { stepRisk } from '../write/requests.ts';
import { runChecker } from './checker.ts';

export interface TrialOrder extends InfluxAccess {
  /** The project's folder, which has the files for `sideload` nodes. */
  readonly project?: string | undefined;
  /** Whether a trial that is skipped blocks its change. */
  readonly isRequired?: boolean;
  /** The version of the project that the changes come from. Without one, they are judged like those of the oldest. */
  readonly version?: number;
}

type MatchTrial = TrialJob['matches'][number];

export const trialLimitMs = 600_000;

const noResult: SkippedTrial = { cause: 'it has no result', remedy: 'Plan again.' };

/** Has `program` try the changes, and gives each one that can be tried a result. */
export async function runTrials(
  changes: readonly Change[],
  members: readonly (Member & ReachedMember)[],
  program: string,
  order: TrialOrder,
): Promise<Result<ChecksByChange, string>> {
  const tasks = new Map<Change, TaskTrial>();
  const matches = new Map<Change, MatchTrial>();
  for (const change of changes) {
    const task = taskTrial(change);
    if (task !== null) tasks.set(change, task);

    const match = matchTrial(change);
    if (match !== null) matches.set(change, match);
  }

  const tried = [...tasks.keys(), ...matches.keys()];
  if (tried.length === 0) return ok(new Map());

  const named = await fetchClusterInflux(order, members);
  if (!named.ok) return named;

  const drafts = Array.from(tasks.values(), ({ draft }) => draft);
  const places = distinctDatabases([...members.flatMap(({ before }) => before.tasks), ...drafts]);
  const work = { tasks: [...tasks.values()], matches: [...matches.values()], places };
  const results = await runProgram(program, work, order, named.value);

  const checks = new Map<Change, readonly RolloutCheck[]>();
  for (const [index, change] of tried.entries()) {
    const result = results.ok ? results.value[index] : results.error;
    checks.set(change, [trialCheck(result ?? noResult, change, order)]);
  }
  return ok(checks);
}

function distinctDatabases(tasks: readonly Pick<ScriptVersion, 'dbrps'>[]): TrialJob['places'] {
  const places = tasks.flatMap(({ dbrps }) => dbrps);
  const byName = new Map(places.map((place) => [`${place.db}\n${place.rp}`, place]));
  return [...byName.values()];
}

async function runProgram(
  program: string,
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
  const results = await runChecker(trialResults, [program], job, trialLimitMs);
  return results.ok ? results : err({ ...noResult, cause: results.error });
}

/** The new and the old version of a task. Null if the change is no task's, or deletes or disables it. */
function taskTrial({ steps: [step] }: Change): TaskTrial | null {
  if (step === undefined || !isTask(step.wanted) || stepRisk(step) === 'disables') return null;

  const old = isTask(step.had) ? redactedScriptVersion(step.had) : null;
  const deployed = JSON.stringify(old).includes(notShown) ? 'hidden' : old;
  return { draft: redactedScriptVersion(step.wanted), deployed };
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

function trialCheck(result: TrialResult, { steps }: Change, { isRequired = false }: TrialOrder): RolloutCheck {
  if (!('cause' in result)) return { of: 'data', ...result };

  const wanted = steps[0]?.wanted ?? null;
  const subject = isTask(wanted) ? 'It' : 'Its match';
  const text = `${subject} was not tried on the cluster's data, because ${result.cause}.`;

  const isExcused = isTask(wanted)
    ? /\/\/\s*check-ignore:.*\buntried\b/.test(wanted.script)
    : result.lacksData === true;
  if (!isRequired || isExcused) return { of: 'data', result: 'unknown', text, skipped: result };

  const excuse = isTask(wanted) ? ', unless the script has // check-ignore: untried' : '';
  return { of: 'data', result: 'error', text: `${text} ${settingsFile} requires a trial${excuse}.`, skipped: result };
}
