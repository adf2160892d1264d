/** Tries a plan's changes on the recent data in InfluxDB (deploy.md#the-trial). It only reads. */
import type { ScriptVersion } from '../../../api/backtest.ts';
import type { SkippedTrial, TaskTrial, TrialJob, TrialResult } from '../../../api/trial.ts';
import { errorText } from '../../../base/error-text.ts';
import { grouped } from '../../../base/grouped.ts';
import { localZone } from '../../../base/time-zone.ts';
import type { SideloadFolders } from '../../preview/input.ts';
import { ScriptRun } from '../../backtest/script-run.ts';
import { gatherFacts, type AlertFacts, type ObservedRun } from '../../drill/alert-facts.ts';
import { judgeAlert } from '../../drill/evidence.ts';
import { drillBudget } from '../../drill/player.ts';
import { projectOf } from '../project/project-root.ts';
import { projectSideload } from '../project/project-sideload.ts';
import { nsOf } from './data-pieces.ts';
import { LoginRefused, type InfluxReader } from './influx-reader.ts';
import { tryMatch } from './match-trial.ts';
import { tryQueries } from './query-trial.ts';
import { RecentPoints } from './recent-points.ts';
import { tryStream, type StartRun } from './stream-trial.ts';

class CannotRun extends Error {}

/** The most work for all drills of one plan. See `drillBudget`. */
const workPerPlan = 60_000_000;
/** What the tasks of one template may read. Each may have its own measurement, so their samples have few pieces. */
const perTemplate = { queries: 95, points: 20_000, pieces: 3 };

const overBudget: SkippedTrial = { cause: 'it needs too many queries', remedy: 'Give it a test.', isOverBudget: true };

export async function runTrials(
  job: TrialJob,
  influx: InfluxReader,
  drillWork = workPerPlan,
): Promise<readonly TrialResult[]> {
  // A plan may have a thousand new tasks, and each runs on its whole sample.
  const changedTasks = job.tasks.filter(({ template }) => template === undefined).length;
  const recent = new RecentPoints(influx, job.toMs, Math.max(10_000, Math.min(100_000, 2e6 / changedTasks)));
  const trials = new TaskTrials(job, drillWork);
  const results: TrialResult[] = [];

  for (const [template, tasks] of grouped(job.tasks.entries(), ([, task]) => task.template)) {
    const { queries, points, pieces } = perTemplate;
    const source = template === undefined ? recent : new RecentPoints(influx, job.toMs, points, pieces);
    influx.limitQueries(template === undefined ? Infinity : queries);

    for (const [index, task] of tasks) {
      const result = await trials.run(task, source).catch(skipped);
      results[index] = influx.isOverLimit ? overBudget : result;
    }
  }

  influx.limitQueries(Infinity);
  for (const match of job.matches) results.push(await tryMatch(match, job.places, recent).catch(skipped));
  return results;
}

/** Tries one task after another, first on real points and then in a drill. */
class TaskTrials {
  readonly #job: TrialJob;
  #workLeft: number;

  constructor(job: TrialJob, drillWork: number) {
    this.#job = job;
    this.#workLeft = drillWork;
  }

  async run({ draft, deployed }: TaskTrial, recent: RecentPoints): Promise<TrialResult> {
    const { type } = this.#start(draft, this.#job.toMs).definition;

    // An old version that can't run, or that is of the other type, says nothing about the new one.
    const old = deployed === null || deployed === 'hidden' ? null : ScriptRun.start(deployed, 0n, localZone());
    const isComparable = old === null || (old.ok && old.value.definition.type === type);

    const tryVersions = type === 'stream' ? tryStream : tryQueries;
    const tried = await tryVersions({ draft, deployed: isComparable ? deployed : null }, this.#start, recent);
    if ('cause' in tried.result) return tried.result;

    const before = tried.deployed === null ? [] : this.#drill(tried.deployed, []);
    const after = this.#drill(tried.draft, before);
    return { ...tried.result, alerts: after.map((facts) => ({ node: facts.path.alert.name, ...judgeAlert(facts) })) };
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
