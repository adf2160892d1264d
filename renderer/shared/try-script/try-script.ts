/**
 * Runs scripts in a worker, one at a time. Nothing is sent, and no task is created. An unresponsive worker is
 * terminated, and the next script gets a new one.
 */
import type { CsvJob, CsvNotice } from '../../../electron/authoring/backtest/csv-backtest.ts';
import type { ViewAnswer } from '../../../member/base/rules/rule-view.ts';
import type { SeeInput, Tried, TryInput } from './run-try.ts';

/** A run normally stops at its own, shorter time limit. This timeout is reached only if a node never returns. */
const longestMs = 5_000;

interface Asked {
  readonly input: TryInput | SeeInput;
  readonly done: (result: Tried | ViewAnswer) => void;
}

let waiting: readonly Asked[] = [];
let running: Asked | null = null;
let worker: Worker | null = null;

const newWorker = (): Worker => new Worker(new URL('./try-worker.ts', import.meta.url), { type: 'module' });

function prepareTry(): Worker {
  if (worker !== null) return worker;
  worker = newWorker();
  worker.onerror = forget;
  return worker;
}

/**
 * Discards a worker that failed between runs, so that the next run starts a new one. If the new worker also fails, that
 * run reports the error.
 */
function forget(): void {
  worker = null;
}

export function tryScript(input: TryInput): Promise<Tried> {
  return new Promise((done) => start(input, (result) => 'outcome' in result && done(result)));
}

/** Returns a function that cancels it. */
export function startSeeing(input: SeeInput, done: (answer: ViewAnswer) => void): () => void {
  return start(input, (result) => {
    if (!('outcome' in result)) done(result);
    else if (result.outcome.kind === 'refused')
      done({ kind: 'failed', cause: 'script', message: result.outcome.message });
  });
}

/** A backtest has no time limit, so it gets a worker of its own. Returns a function that ends that worker. */
export function followCsvBacktest(job: CsvJob, listener: (notice: CsvNotice) => void): () => void {
  const own = newWorker();
  own.onmessage = ({ data }: MessageEvent<CsvNotice>) => listener(data);
  own.onerror = ({ message }) => listener({ kind: 'failed', message: message || 'its worker did not start' });
  own.postMessage(job);

  return () => {
    own.onmessage = null;
    own.terminate();
  };
}

/** Returns a function that cancels the run. Once cancelled, a queued run never starts and `done` is never called. */
function start(input: Asked['input'], done: Asked['done']): () => void {
  let isWanted = true;
  const asked: Asked = { input, done: (tried) => isWanted && done(tried) };
  waiting = [...waiting, asked];
  runNext();
  return () => {
    isWanted = false;
    waiting = waiting.filter((each) => each !== asked);
  };
}

function runNext(): void {
  const [next, ...later] = waiting;
  if (running !== null || next === undefined) return;
  [running, waiting] = [next, later];
  const used = prepareTry();
  const end = (tried: Tried | ViewAnswer): void => {
    clearTimeout(timer);
    used.onerror = forget;
    running = null;
    next.done(tried);
    runNext();
  };
  const giveUp = (message: string, tookMs: number): void => {
    used.terminate();
    worker = null;
    end({ outcome: { kind: 'refused', of: 'script', message, line: 0, char: 0 }, tookMs });
  };
  const timer = setTimeout(
    () => giveUp(`stopped: the script did not finish within ${longestMs / 1_000} s`, longestMs),
    longestMs,
  );
  used.onmessage = ({ data }: MessageEvent<Tried | ViewAnswer>) => end(data);
  used.onerror = ({ message }) => giveUp(`the script could not be run: ${message || 'its worker did not start'}`, 0);
  used.postMessage(next.input);
}
