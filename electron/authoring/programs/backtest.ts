#!/usr/bin/env node
/** The program for the jobs that read InfluxDB: backtests, trials, a copy's data and the views of rules. */
import { backtest, backtestSample, estimate } from '../io/backtest/backtest.ts';
import { followRound } from '../io/backtest/follow.ts';
import { InfluxReader } from '../io/backtest/influx-reader.ts';
import { RecentPoints } from '../io/backtest/recent-points.ts';
import { runTrials } from '../io/backtest/trial.ts';
import { windowReach } from '../io/backtest/window-reach.ts';
import { backtestProject } from '../io/project-run/backtest-project.ts';
import { RuleViews } from '../io/rule-view/rule-views.ts';
import { tuneRuntime } from '../../../member/daemon/tune-runtime.ts';
import { systemAuthorities } from '../../../member/io/senders/authorities.ts';
import type { HostAdditions } from '../../contract/jobs.ts';
import { serveJob, type JobHandlers } from './serve-job.ts';

interface InfluxSource extends HostAdditions {
  readonly influx?: string | undefined;
  readonly skipVerify: boolean;
}

/** A trial's queries are small, and a plan can do without them. */
const smallQuerySilenceMs = 30_000;
const viewSilenceMs = 15_000;

async function withInflux<T>(
  { influx = '', skipVerify, detour }: InfluxSource,
  work: (influx: InfluxReader) => Promise<T>,
  silenceLimitMs?: number,
): Promise<T> {
  const tls = () => systemAuthorities.addedTo({ rejectUnauthorized: !skipVerify });
  const reader = new InfluxReader(influx, tls, silenceLimitMs, detour);
  try {
    return await work(reader);
  } finally {
    reader.close();
  }
}

const views = new RuleViews();

tuneRuntime();
serveJob({
  backtest: (job, report) =>
    withInflux(job, async (influx) => {
      const notices = 'folder' in job ? backtestProject(job, influx) : backtest(job, influx);
      for await (const notice of notices) report(notice);
      return null;
    }),
  sample: (job) => withInflux(job, (influx) => backtestSample(job, influx)),
  estimate: (job) => withInflux(job, (influx) => estimate(job, influx)),
  trial: (job) => withInflux(job, (influx) => runTrials(job, influx), smallQuerySilenceMs),
  reach: (job) =>
    job.influx === undefined
      ? windowReach(job, undefined)
      : withInflux(job, (influx) => windowReach(job, new RecentPoints(influx, job.toMs, 0)), smallQuerySilenceMs),
  follow: (job) => withInflux(job, (influx) => followRound(job, influx), smallQuerySilenceMs),
  view: (job) => withInflux(job, (influx) => views.answer(job, influx), viewSilenceMs),
} satisfies JobHandlers<'backtest'>);
