/** Runs backtests in a child process, for labs, connections and the command line. Ending the process cancels one. */
import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { z } from 'zod';
import {
  backtestEstimate,
  backtestNotice,
  backtestSample,
  type BacktestJob,
  type BacktestNotice,
  type ProjectJob,
} from '../../member/api/backtest.ts';
import { trialResults, type TrialJob } from '../../member/api/trial.ts';
import { parseJson } from '../../member/base/files/text-checks.ts';
import type { Detour } from '../connections/access.ts';
import { runForOutput } from '../lab/processes/run-program.ts';
import { childEnvironment } from '../system/child-environment.ts';
import type { CallGroup } from './calls/call-group.ts';
import { HostFailure } from './host-failure.ts';
import { ViewProgram } from './rule-views.ts';

/** The last notice is `done` or `failed`. Returns a function that cancels the backtest, after which no notice comes. */
export function followBacktest(
  program: string,
  job: BacktestJob | ProjectJob,
  listener: (notice: BacktestNotice) => void,
): () => void {
  const child = spawn(process.execPath, [program], { env: childEnvironment(), windowsHide: true });
  let [isOver, complaint] = [false, ''];
  const tell = (notice: BacktestNotice): void => {
    if (isOver) return;
    isOver = notice.kind === 'done' || notice.kind === 'failed';
    listener(notice);
  };
  createInterface({ input: child.stdout }).on('line', (line) => {
    // A process that is killed may leave half a line. `close` then reports the failure.
    const notice = parseJson(line);
    if (notice.ok) tell(notice.value as BacktestNotice);
  });
  child.stderr.on('data', (chunk: Buffer) => (complaint = (complaint + chunk.toString()).slice(0, 500)));
  child.on('error', ({ message }) => tell({ kind: 'failed', message }));
  child.on('close', () => tell({ kind: 'failed', message: `the backtest ended early. ${complaint}`.trim() }));
  // If the program exits before it has read the job, `close` reports that.
  child.stdin.on('error', () => undefined);
  child.stdin.end(JSON.stringify(job));
  return () => {
    isOver = true;
    child.kill();
  };
}

/** What the host adds to a job for this InfluxDB: the way to it, or the project with the files for `sideload`. */
type Additions = (influx: string) => Promise<{ readonly detour?: Detour; readonly project?: string | undefined }>;

export function backtestCalls(
  program: string,
  additions: Additions,
  views = new ViewProgram(program),
): CallGroup<'backtest'> {
  const whole = async <Job extends { readonly influx: string }>(job: Job): Promise<Job> => ({
    ...(await additions(job.influx)),
    ...job,
  });

  return {
    'backtest.sample': async (job) => answerOf([program], await whole(job), backtestSample),
    'backtest.estimate': async (job) => answerOf([program, '--estimate'], await whole(job), backtestEstimate),
    'backtest.trial': async (job) =>
      answerOf([program], await whole({ ...job, matches: [], places: [] }), trialResults),
    'backtest.sight': (job) => views.ask(job, () => additions(job.influx)),
    'backtest.withdraw': async ({ ticket }) => {
      views.withdraw(ticket);
      return null;
    },
  };
}

async function answerOf<T>(words: readonly string[], job: BacktestJob | TrialJob, schema: z.ZodType<T>): Promise<T> {
  const printed = await runForOutput(words, job);
  if (!printed.ok) throw new HostFailure('unknown', printed.error);
  const answer: unknown = JSON.parse(printed.value);
  const notice = backtestNotice.safeParse(answer).data;
  if (notice?.kind === 'failed') throw new HostFailure('refused', notice.message);
  return schema.parse(answer);
}
