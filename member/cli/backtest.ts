#!/usr/bin/env node
/**
 * Runs a backtest for `kapacitor-lab` and the window, which don't include the task engine. It reads the job from
 * standard input, so that no password appears in the list of processes, and prints one notice per line. A job with
 * `tags` asks for a sample of the data instead, and `--estimate` for its size.
 */
import { text } from 'node:stream/consumers';
import type { BacktestJob, SampleJob } from '../api/backtest.ts';
import { errorText } from '../base/error-text.ts';
import { backtest, estimate, historySample } from '../shell/backtest/backtest.ts';
import { InfluxHistory } from '../shell/backtest/influx-history.ts';
import { systemAuthorities } from '../shell/outgoing/authorities.ts';

function print(value: unknown): void {
  process.stdout.write(`${JSON.stringify(value)}\n`);
}

async function main(): Promise<void> {
  const job = JSON.parse(await text(process.stdin)) as BacktestJob | SampleJob;
  const influx = new InfluxHistory(job.influx, () =>
    systemAuthorities.addedTo({ rejectUnauthorized: !job.skipVerify }),
  );
  try {
    if ('tags' in job) print(await historySample(job, influx));
    else if (process.argv.includes('--estimate')) print(await estimate(job, influx));
    else for await (const notice of backtest(job, influx)) print(notice);
  } finally {
    influx.close();
  }
}

// If the program that asked has ended, nobody needs the rest.
process.stdout.on('error', () => process.exit(1));
main().catch((error: unknown) => print({ kind: 'failed', message: errorText(error) }));
