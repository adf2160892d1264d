/** Runs one script on sample data, and measures how long that takes. The worker calls this, and so do tests. */
import type { ViewAnswer, ViewQuestion } from '../../../member/base/rules/rule-view.ts';
import { backtestCsv, type CsvJob, type CsvNotice } from '../../../electron/authoring/backtest/csv-backtest.ts';
import type { PreviewInput } from '../../../electron/authoring/preview/input.ts';
import type { PreviewOutcome } from '../../../electron/authoring/preview/outcome.ts';
import { preview } from '../../../electron/authoring/preview/preview.ts';
import { seeSample, type Sample } from '../../../electron/authoring/rule-view/see-sample.ts';
import type { WireValue } from '../../../member/base/values/wire-value.ts';
import { jsonVars } from '../../../member/tasks/json-vars.ts';

/** Plain data, so that it can be sent to a worker. */
export interface TryInput extends Omit<PreviewInput, 'wallNs' | 'vars'> {
  /** The wall-clock time in milliseconds, for points without a timestamp and for `now()`. */
  readonly nowMs: number;
  /** Variables as JSON, in the format of the members' API: `{"warn": {"type": "float", "value": 20}}`. */
  readonly vars?: Readonly<Record<string, unknown>> | undefined;
}

export interface Tried {
  readonly outcome: PreviewOutcome;
  readonly tookMs: number;
}

export interface SeeInput {
  readonly question: ViewQuestion;
  readonly sample: Omit<Sample, 'wallNs'>;
  readonly nowMs: number;
}

export type WorkerInput = TryInput | SeeInput | CsvJob;

/** The worker's answers to a message. Only a backtest has more than one. */
export function runInWorker(input: WorkerInput): Iterable<Tried | ViewAnswer | CsvNotice> {
  if ('csv' in input) return backtestCsv(input);
  if (!('question' in input)) return [runTry(input)];

  const wallNs = BigInt(Math.round(input.nowMs)) * 1_000_000n;
  return [seeSample(input.question, { ...input.sample, wallNs }, () => performance.now())];
}

export function runTry(input: TryInput): Tried {
  const startedAt = performance.now();
  const outcome = outcomeOf(input);
  return { outcome, tookMs: performance.now() - startedAt };
}

function outcomeOf({ nowMs, vars: json, ...input }: TryInput): PreviewOutcome {
  const vars = jsonVars(json as WireValue | undefined);
  if (!vars.ok) return { kind: 'refused', of: 'script', message: vars.error, line: 0, char: 0 };
  const wallNs = BigInt(Math.round(nowMs)) * 1_000_000n;
  return preview({ ...input, vars: vars.value, wallNs }, () => performance.now());
}
