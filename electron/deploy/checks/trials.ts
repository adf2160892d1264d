/** Has changed tasks and matches tried on the recent data in the cluster's InfluxDB (deploy.md#the-trial). */
import type { ScriptVersion } from '../../../member/api/backtest.ts';
import { trialResults, type TaskTrial, type TrialJob, type TrialResult } from '../../../member/api/trial.ts';
import { settingsFile } from '../../../member/base/project-files.ts';
import { fetchInfluxSource, isInfluxAddress, withInfluxLogin, type InfluxAccess } from '../server/influx-access.ts';
import type { RolloutCheck } from '../../contract/connections.ts';
import type { Change, Member } from '../change.ts';
import { redactDefinition, isHandler, isTask } from '../definition.ts';
import { notShown } from '../folder/digests.ts';
import type { TaskDefinition } from '../server/definitions.ts';
import type { KapacitorApi } from '../server/kapacitor-api.ts';
import { stepRisk } from '../write/requests.ts';
import { runChecker } from './checker.ts';

export interface TrialOrder extends InfluxAccess {
  /** The project's folder, which has the files for `sideload` nodes. */
  readonly project?: string | undefined;
  /** Whether a trial that is skipped blocks its change. */
  readonly isRequired?: boolean;
}

type Asked = Member & { readonly api: KapacitorApi };

export const trialLimitMs = 600_000;

export async function runTrials(
  changes: readonly Change[],
  members: readonly Asked[],
  program: string,
  order: TrialOrder,
): Promise<ReadonlyMap<Change, readonly RolloutCheck[]>> {
  const [tasks, matches] = [changes.flatMap(taskTrialOf), changes.flatMap(matchTrialOf)];
  const tried = [...tasks, ...matches].map(({ change }) => change);
  if (tried.length === 0) return new Map();
  const read = [...members.flatMap(({ before }) => before.tasks), ...tasks.map(({ trial }) => trial.draft)];
  const places = new Map(read.flatMap(({ dbrps }) => dbrps).map((place) => [`${place.db}\n${place.rp}`, place]));
  const work = {
    tasks: tasks.map(({ trial }) => trial),
    matches: matches.map(({ pair }) => pair),
    places: [...places.values()],
  };
  const resultAt = await run(work, members, program, order);
  return new Map(tried.map((change, at) => [change, [checkOf(resultAt(at), change, order)]]));
}

async function run(
  work: Pick<TrialJob, 'tasks' | 'matches' | 'places'>,
  members: readonly Asked[],
  program: string,
  { address, variables = {}, skipVerify = false, project }: TrialOrder,
): Promise<(at: number) => TrialResult> {
  const known = address ?? (await influxOfAny(members));
  if (known === undefined)
    return () => ({
      cause: 'its members do not say which InfluxDB they use',
      remedy: "Give its address in INFLUX_URL, or as influx in the environment's file.",
    });
  if (!isInfluxAddress(known))
    return () => ({ cause: "InfluxDB's address is no http or https URL", remedy: 'Correct INFLUX_URL.' });
  const job: TrialJob = { ...work, influx: withInfluxLogin(known, variables), skipVerify, toMs: Date.now(), project };
  const results = await runChecker(trialResults, [program], job, trialLimitMs);
  const failure = { cause: results.ok ? 'it has no result' : results.error, remedy: 'Plan again.' };
  return (at) => (results.ok ? results.value[at] : undefined) ?? failure;
}

export async function influxOfAny(members: readonly Asked[]): Promise<string | undefined> {
  return (await Promise.all(members.map(({ api }) => fetchInfluxSource(api)))).find(Boolean)?.url;
}

function taskTrialOf(change: Change): readonly { readonly change: Change; readonly trial: TaskTrial }[] {
  const [step] = change.steps;
  if (step === undefined || !isTask(step.wanted) || stepRisk(step) === 'disables') return [];
  const old = isTask(step.had) ? redactedScriptVersion(step.had) : null;
  const deployed = JSON.stringify(old).includes(notShown) ? 'hidden' : old;
  return [{ change, trial: { draft: redactedScriptVersion(step.wanted), deployed } }];
}

export function redactedScriptVersion(task: TaskDefinition): ScriptVersion {
  const { id, script, dbrps, vars } = redactDefinition(task);
  return { task: id, script, dbrps, vars };
}

/** Points have tags, but don't say which task would raise their alert, or how long that would last. */
function matchTrialOf(
  change: Change,
): readonly { readonly change: Change; readonly pair: readonly [string, string] }[] {
  const { had = null, wanted = null } = change.steps[0] ?? {};
  if (had === null || wanted === null || !isHandler(had) || !isHandler(wanted) || had.match === wanted.match) return [];
  const pair = [had.match, wanted.match] as const;
  return wanted.match.includes('"') && !/taskName|uration\(/.test(pair.join()) ? [{ change, pair }] : [];
}

function checkOf(result: TrialResult, { steps }: Change, { isRequired = false }: TrialOrder): RolloutCheck {
  if (!('cause' in result)) return { of: 'data', ...result };
  const wanted = steps[0]?.wanted ?? null;
  const text = `${isTask(wanted) ? 'It' : 'Its match'} was not tried on the cluster's data, because ${result.cause}.`;
  const isExcused = isTask(wanted)
    ? /\/\/\s*check-ignore:.*\buntried\b/.test(wanted.script)
    : result.lacksData === true;
  if (!isRequired || isExcused) return { of: 'data', result: 'unknown', text, skipped: result };
  const excuse = isTask(wanted) ? ', unless the script has // check-ignore: untried' : '';
  return { of: 'data', result: 'error', text: `${text} ${settingsFile} requires a trial${excuse}.`, skipped: result };
}
