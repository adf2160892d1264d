/** Runs backtests as jobs, for labs, connections and the command line. */
import type { BacktestNotice } from '../contract/jobs/backtest.ts';
import type { HostAdditions, JobInput, JobName, JobOutput } from '../contract/jobs.ts';
import { runJob } from '../system/jobs/job-runner.ts';
import type { JobPrograms } from '../system/jobs/start-program.ts';
import type { CallGroup } from './calls/call-group.ts';
import { HostFailure } from './host-failure.ts';
import { ViewProgram } from './rule-views.ts';

/** The last notice is `done` or `failed`. Returns a function that cancels the backtest, after which no notice comes. */
export function followBacktest(
  programs: JobPrograms,
  job: JobInput<'backtest'>,
  listener: (notice: BacktestNotice) => void,
): () => void {
  const over = new AbortController();
  const tell = (notice: BacktestNotice): void => {
    if (over.signal.aborted) return;
    if (notice.kind === 'done' || notice.kind === 'failed') over.abort();
    listener(notice);
  };

  void runJob(programs, 'backtest', job, { signal: over.signal, onProgress: tell }).then((result) => {
    if (result.ok) return;
    const { code, message } = result.error;
    tell({ kind: 'failed', message: code === 'refused' ? message : `the backtest ended early. ${message}` });
  });
  return () => over.abort();
}

export function backtestCalls(
  programs: JobPrograms,
  additions: (influx: string) => Promise<HostAdditions>,
  views = new ViewProgram(programs),
): CallGroup<'backtest'> {
  const whole = async <Job extends { readonly influx: string }>(job: Job): Promise<Job> => ({
    ...(await additions(job.influx)),
    ...job,
  });

  return {
    'backtest.sample': async (job) => outputOf(programs, 'sample', await whole(job)),
    'backtest.estimate': async (job) => outputOf(programs, 'estimate', await whole(job)),
    'backtest.trial': async (job) => outputOf(programs, 'trial', await whole({ ...job, matches: [], places: [] })),
    'backtest.sight': (job) => views.ask(job, () => additions(job.influx)),
    'backtest.withdraw': async ({ ticket }) => {
      views.withdraw(ticket);
      return null;
    },
  };
}

async function outputOf<Name extends JobName>(
  programs: JobPrograms,
  name: Name,
  input: JobInput<Name>,
): Promise<JobOutput<Name>> {
  const result = await runJob(programs, name, input);
  if (result.ok) return result.value;
  throw new HostFailure(result.error.code === 'refused' ? 'refused' : 'unknown', result.error.message);
}
