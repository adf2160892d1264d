/** Tries a plan's changes on the recent data in InfluxDB (deploy.md#the-trial). It only reads. */
import type { ScriptVersion } from '../../../api/backtest.ts';
import type { SkippedTrial, TaskTrial, TrialJob, TrialResult } from '../../../api/trial.ts';
import { errorText } from '../../../base/error-text.ts';
import { localZone } from '../../../base/time-zone.ts';
import type { SideloadFolders } from '../../preview/input.ts';
import { ScriptRun } from '../../backtest/script-run.ts';
import { projectOf } from '../project/project-root.ts';
import { projectSideload } from '../project/project-sideload.ts';
import { nsOf } from './data-pieces.ts';
import { LoginRefused, type InfluxReader } from './influx-reader.ts';
import { tryMatch } from './match-trial.ts';
import { tryQueries } from './query-trial.ts';
import { RecentPoints } from './recent-points.ts';
import { tryStream, type StartRun } from './stream-trial.ts';

class CannotRun extends Error {}

export async function runTrials(job: TrialJob, influx: InfluxReader): Promise<readonly TrialResult[]> {
  // A template may have a thousand tasks, and each runs on its whole sample.
  const recent = new RecentPoints(influx, job.toMs, Math.max(10_000, Math.min(100_000, 2e6 / job.tasks.length)));
  const start: StartRun = (version, startMs, onRows) => {
    const run = ScriptRun.start(
      { ...version, sideload: sideloadOf(version, job.project) },
      nsOf(startMs),
      localZone(),
      onRows,
    );
    if (run.ok) return run.value;
    throw new CannotRun(run.error);
  };
  const tryTask = async ({ draft, deployed }: TaskTrial): Promise<TrialResult> => {
    const { type } = start(draft, job.toMs).definition;
    // An old version that can't run, or that is of the other type, says nothing about the new one.
    const old = deployed === null || deployed === 'hidden' ? null : ScriptRun.start(deployed, 0n, localZone());
    const trial = { draft, deployed: old === null || (old.ok && old.value.definition.type === type) ? deployed : null };
    return (type === 'stream' ? tryStream : tryQueries)(trial, start, recent);
  };
  const results: TrialResult[] = [];
  for (const task of job.tasks) results.push(await tryTask(task).catch(skipped));
  for (const match of job.matches) results.push(await tryMatch(match, job.places, recent).catch(skipped));
  return results;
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
