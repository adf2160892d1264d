#!/usr/bin/env node
/**
 * Runs a backtest for `kapacitor-lab` and the window, which don't include the task engine. It reads the job from
 * standard input, so that no password appears in the list of processes, and prints one notice per line. A job with
 * `tags` asks for a sample of the data instead, and `--estimate` for its size. One with `folder` runs a whole project.
 * One with `matches` tries a plan's changes on the recent data, and one with `windows` says what those select.
 * One with `step` reads production's data for a copy.
 * With `--sight`, each line is a question of a rule's view, and gets one line as its answer.
 */
import type { AgentOptions } from 'node:https';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { BacktestJob, ProjectJob, SampleJob } from '../../../member/api/backtest.ts';
import type { FollowJob } from '../../../member/api/follow.ts';
import type { ViewAnswer } from '../../../member/base/rules/rule-view.ts';
import type { ReachJob, TrialJob } from '../../../member/api/trial.ts';
import { backtest, backtestSample, estimate } from '../io/backtest/backtest.ts';
import { followRound } from '../io/backtest/follow.ts';
import { InfluxReader } from '../io/backtest/influx-reader.ts';
import { RecentPoints } from '../io/backtest/recent-points.ts';
import { runTrials } from '../io/backtest/trial.ts';
import { windowReach } from '../io/backtest/window-reach.ts';
import { backtestProject } from '../io/project-run/backtest-project.ts';
import { RuleViews, type ProgramViewJob } from '../io/rule-view/rule-views.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { tuneRuntime } from '../../../member/daemon/tune-runtime.ts';
import { systemAuthorities } from '../../../member/io/outgoing/authorities.ts';

function print(value: unknown): void {
  process.stdout.write(`${JSON.stringify(value)}\n`);
}

/** Only the host sets `detour`, for a connection through SSH. */
type Reached = {
  readonly influx?: string | undefined;
  readonly skipVerify: boolean;
  readonly detour?: AgentOptions | null;
};

function readerFor({ influx = '', skipVerify, detour }: Reached, silenceLimitMs?: number): InfluxReader {
  const tls = () => systemAuthorities.addedTo({ rejectUnauthorized: !skipVerify });
  return new InfluxReader(influx, tls, silenceLimitMs, detour ?? {});
}

async function serveViews(): Promise<void> {
  const views = new RuleViews();

  for await (const line of createInterface({ input: process.stdin })) {
    const job = JSON.parse(line) as ProgramViewJob;
    let influx: InfluxReader | undefined;
    try {
      influx = readerFor(job, 15_000);
      print(await views.answer(job, influx));
    } catch (error) {
      print({ kind: 'failed', cause: 'refused', message: errorText(error) } satisfies ViewAnswer);
    } finally {
      influx?.close();
    }
  }
}

async function main(): Promise<void> {
  if (process.argv.includes('--sight')) return serveViews();

  const job = JSON.parse(await text(process.stdin)) as
    | BacktestJob
    | SampleJob
    | ProjectJob
    | TrialJob
    | ReachJob
    | FollowJob;
  if ('windows' in job && job.influx === undefined) return print(await windowReach(job, undefined));
  // A trial's queries are small, and a plan can do without them.
  const influx = readerFor(job, 'step' in job || 'matches' in job || 'windows' in job ? 30_000 : undefined);
  try {
    if ('folder' in job) for await (const notice of backtestProject(job, influx)) print(notice);
    else if ('step' in job) print(await followRound(job, influx));
    else if ('matches' in job) print(await runTrials(job, influx));
    else if ('windows' in job) print(await windowReach(job, new RecentPoints(influx, job.toMs, 0)));
    else if ('tags' in job) print(await backtestSample(job, influx));
    else if (process.argv.includes('--estimate')) print(await estimate(job, influx));
    else for await (const notice of backtest(job, influx)) print(notice);
  } finally {
    influx.close();
  }
}

tuneRuntime();
// If the program that asked has ended, nobody needs the rest.
process.stdout.on('error', () => process.exit(1));
main().catch((error: unknown) => print({ kind: 'failed', message: errorText(error) }));
