/** Tries a plan's changes on the recent data in InfluxDB (plan-and-apply.md#trial-run). It only reads. */
import type { ScriptVersion } from '../../../contract/jobs/backtest.ts';
import type { AlertEvidence, SkippedTrial, TaskTrial, TrialJob, TrialResult } from '../../../contract/jobs/trial.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { localZone } from '../../../../member/base/time/time-zone.ts';
import type { SideloadFolders } from '../../preview/input.ts';
import { ScriptRun } from '../../backtest/script-run.ts';
import { gatherFacts, type AlertFacts, type ObservedRun } from '../../alert-drill/alert-facts.ts';
import { judgeAlert } from '../../alert-drill/evidence.ts';
import { drillBudget } from '../../alert-drill/player.ts';
import { projectOf } from '../project/project-root.ts';
import { projectSideload } from '../project/project-sideload.ts';
import { nsOf } from './data-pieces.ts';
import { LoginRefused, type InfluxReader } from './influx-reader.ts';
import { tryMatch } from './match-trial.ts';
import { tryQueries } from './query-trial.ts';
import { RecentPoints } from './recent-points.ts';
import { tryStream, type StartRun } from './stream-trial.ts';
import type { ObservedRuns, TriedTask } from './trial-results.ts';

class CannotRun extends Error {}

/** The most work for all drills of one plan. See `drillBudget`. */
const workPerPlan = 60_000_000;
/** What the tasks of one template may read. Each may have its own measurement, so their samples have few pieces. */
const perTemplate = { queries: 95, points: 20_000, pieces: 3 };

const overBudget: SkippedTrial = { cause: 'it needs too many queries', remedy: 'Give it a test.', isOverBudget: true };

/** A timeout fails all later queries. So changed tasks and matches come first, then templates, and the drills' reads last. */
export async function runTrials(
  job: TrialJob,
  influx: InfluxReader,
  drillWork = workPerPlan,
): Promise<readonly TrialResult[]> {
  // A plan may have a thousand new tasks, and each runs on its whole sample.
  const changedTasks = job.tasks.filter(({ template }) => template === undefined).length;
  const recent = new RecentPoints(influx, job.toMs, Math.max(10_000, Math.min(100_000, 2e6 / changedTasks)));
  const trials = new TaskTrials(job, drillWork);
  const byTemplate = grouped(job.tasks.entries(), ([, task]) => task.template);

  await trials.tryGroup(byTemplate.get(undefined) ?? [], recent, Infinity);

  const matches: TrialResult[] = [];
  for (const match of job.matches) matches.push(await tryMatch(match, job.places, recent).catch(skipped));

  for (const [template, tasks] of byTemplate) {
    if (template === undefined) continue;

    const { queries, points, pieces } = perTemplate;
    await trials.tryGroup(tasks, new RecentPoints(influx, job.toMs, points, pieces), queries);
  }

  const results = await trials.finishDrills(influx);
  return [...results, ...matches];
}

/** A group's drills that still need to read their series. */
interface WaitingDrills {
  readonly drills: readonly (() => Promise<void>)[];
  readonly queriesLeft: number;
}

/** Tries one task after another, first on real points and then in a drill. */
class TaskTrials {
  readonly #job: TrialJob;
  readonly #results: TrialResult[] = [];
  readonly #waiting: WaitingDrills[] = [];
  #workLeft: number;

  constructor(job: TrialJob, drillWork: number) {
    this.#job = job;
    this.#workLeft = drillWork;
  }

  /** Each task comes with its index in the job. The tasks and their drills share `mostQueries`. */
  async tryGroup(tasks: readonly [number, TaskTrial][], recent: RecentPoints, mostQueries: number): Promise<void> {
    const { influx } = recent;
    const drills: (() => Promise<void>)[] = [];
    influx.limitQueries(mostQueries);

    for (const [index, task] of tasks) {
      const tried = await this.#tryTask(task, recent).catch((error: unknown): TriedTask => ({
        result: skipped(error),
      }));
      const result = influx.isOverLimit ? overBudget : tried.result;
      this.#results[index] = result;
      if ('cause' in result) continue;

      const { runs, fetchRuns } = tried;
      const addEvidence = (observed: ObservedRuns): void => {
        this.#results[index] = { ...result, alerts: this.#gatherEvidence(observed) };
      };
      if (runs !== undefined) addEvidence(runs);
      if (fetchRuns !== undefined) drills.push(() => fetchRuns().then(addEvidence));
    }

    this.#waiting.push({ drills, queriesLeft: influx.remainingQueries });
  }

  /** Returns the results of all tasks, in the order of the job. */
  async finishDrills(influx: InfluxReader): Promise<readonly TrialResult[]> {
    for (const { drills, queriesLeft } of this.#waiting) {
      influx.limitQueries(queriesLeft);
      for (const drill of drills) await drill();
    }

    influx.limitQueries(Infinity);
    return this.#results;
  }

  async #tryTask(task: TaskTrial, recent: RecentPoints): Promise<TriedTask> {
    const { draft, deployed } = task;
    const { type } = this.#start(draft, this.#job.toMs).definition;

    // An old version that can't run, or that is of the other type, says nothing about the new one.
    const old = deployed === null || deployed === 'hidden' ? null : ScriptRun.start(deployed, 0n, localZone());
    const isComparable = old === null || (old.ok && old.value.definition.type === type);

    const tryVersions = type === 'stream' ? tryStream : tryQueries;
    return tryVersions({ ...task, deployed: isComparable ? deployed : null }, this.#start, recent);
  }

  #gatherEvidence({ draft, deployed }: ObservedRuns): AlertEvidence[] {
    const before = deployed === null ? [] : this.#drill(deployed, []);
    const after = this.#drill(draft, before);
    return after.map((facts) => ({ node: facts.path.alert.name, ...judgeAlert(facts) }));
  }

  readonly #start: StartRun = (version, startMs, onRows) => {
    const sideload = sideloadOf(version, this.#job.project);
    const run = ScriptRun.start({ ...version, sideload }, nsOf(startMs), localZone(), onRows);
    if (!run.ok) throw new CannotRun(run.error);
    return run.value;
  };

  #drill(observed: ObservedRun, deployed: readonly AlertFacts[]): readonly AlertFacts[] {
    const budget = drillBudget(this.#workLeft);
    const facts = gatherFacts(observed, budget, deployed);
    this.#workLeft -= budget.spent;
    return facts;
  }
}

function sideloadOf({ script, vars }: ScriptVersion, project: string | undefined): SideloadFolders {
  try {
    return projectSideload(project && projectOf(project).dir, script, vars).folders;
  } catch (error) {
    throw new CannotRun(errorText(error));
  }
}

function skipped(error: unknown): SkippedTrial {
  if (error instanceof CannotRun)
    return { cause: `a backtest can't run it (${error.message})`, remedy: 'Try it in a lab instead.' };
  if (error instanceof LoginRefused)
    return {
      cause: error.refusal,
      remedy: 'Set INFLUX_USERNAME and INFLUX_PASSWORD, or INFLUX_TOKEN, to a login that may read the database.',
    };
  return {
    cause: `it failed (${errorText(error)})`,
    remedy: 'Check the database, and give --influx an address that this computer can reach.',
  };
}
