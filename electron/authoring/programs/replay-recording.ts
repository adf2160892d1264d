#!/usr/bin/env node
/**
 * Runs one or two versions of a script on recorded data and prints the alerts. `kapacitor-lab replay` runs this as a
 * separate program, because the engine that runs scripts is part of the member, not the lab. It reads a `ReplayJob`
 * from standard input.
 */
import { text } from 'node:stream/consumers';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { formatRfc3339, parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import type { WireValue } from '../../../member/base/values/wire-value.ts';
import { onOneLine, print } from '../../../member/base/commands/terminal-text.ts';
import type { ReplayJob } from '../../contract/jobs.ts';
import { firedEvents } from '../preview/fired-events.ts';
import type { PreviewAlert } from '../preview/outcome.ts';
import { preview } from '../preview/preview.ts';
import { jsonVars } from '../../../member/tasks/json-vars.ts';
import { compareAlerts, longestWindow, type ComparedAlerts } from '../backtest/compare-alerts.ts';
import { alertsIn, testLimits } from '../script-tests/run-test.ts';

async function main(): Promise<void> {
  const job = JSON.parse(await text(process.stdin)) as ReplayJob;
  const before = play(job, job.script);
  const startNs = parseRfc3339(job.data.from ?? '') ?? 0n;
  const lines =
    job.edited === null
      ? before.map((alert) => (job.isJson ? jsonOf(alert, null, 'raised') : lineOf(alert, sinceStart(alert, startNs))))
      : comparedLines(
          job,
          compareAlerts(before, play(job, job.edited), longestWindow(job.script, job.edited)),
          startNs,
        );
  const end = job.isJson || job.edited !== null ? [] : [`${before.length} ${before.length === 1 ? 'event' : 'events'}`];
  print(process.stdout, [...lines, ...end].map((line) => `${line}\n`).join(''));
}

function play({ task, dbrps, vars: json, data }: ReplayJob, script: string): readonly PreviewAlert[] {
  const vars = jsonVars(json as WireValue);
  if (!vars.ok) throw new Error(vars.error);
  const writes = data.writes.map(({ db, rp, lines }) => ({ place: { db, rp }, points: lines }));
  const recorded = data.queries.length === 0 ? {} : { recorded: data.queries };
  const input = { script, type: null, taskId: task, dbrps, vars: vars.value, wallNs: 0n, limits: testLimits };
  const outcome = preview({ ...input, ...recorded, writes }, () => performance.now());
  const complete = alertsIn(outcome);
  if (!complete.ok) throw new Error(complete.error);
  return outcome.kind === 'shown' ? firedEvents(outcome) : [];
}

const signs = { same: 'the same', moved: 'moved', lost: '- lost', gained: '+ gained' } as const;

function comparedLines(
  job: ReplayJob,
  rows: readonly ComparedAlerts<PreviewAlert>[],
  startNs: bigint,
): readonly string[] {
  if (job.isJson) return rows.map(({ change, before, after }) => jsonOf(before, after, change));
  const time = (alert: PreviewAlert | null): string => (alert === null ? '-' : sinceStart(alert, startNs));
  const count = (change: keyof typeof signs): number => rows.filter((row) => row.change === change).length;
  return [
    ...rows.map((row) => {
      const times = `${time(row.before).padStart(8)}  ${time(row.after).padStart(8)}`;
      return `${signs[row.change].padEnd(8)}  ${lineOf(row.before ?? row.after, times)}`;
    }),
    `${count('gained')} gained, ${count('lost')} lost, ${count('moved')} moved, ${count('same')} the same`,
  ];
}

function lineOf({ level, id }: PreviewAlert, times: string): string {
  return `${times}  ${level.padEnd(8)}  ${onOneLine(id)}`;
}

function jsonOf(before: PreviewAlert | null, after: PreviewAlert | null, change: string): string {
  const alert = before ?? after;
  const [was, is] = [before, after].map((one) => (one === null ? null : formatRfc3339(one.timeNs)));
  return JSON.stringify({ event: 'alert', change, id: alert?.id, level: alert?.level, before: was, after: is });
}

/** Formats the time since the first point, such as `+0:40`. */
function sinceStart({ timeNs }: PreviewAlert, startNs: bigint): string {
  const seconds = (timeNs - startNs) / 1_000_000_000n;
  return `+${seconds / 60n}:${String(seconds % 60n).padStart(2, '0')}`;
}

main().catch((error: unknown) => {
  print(process.stderr, `kapacitor-lab: ${errorText(error)}\n`);
  process.exitCode = 1;
});
