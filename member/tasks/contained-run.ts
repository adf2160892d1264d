/**
 * Runs a pipeline whose nodes may throw or loop forever. An exception becomes the run's error, as if the node had
 * reported it, and each step has a work limit. That way only the task stops, and the member keeps running.
 */
import { errorStack } from '../base/errors/error-text.ts';
import { err, type Result } from '../base/errors/result.ts';
import { allow, sizeProblem } from '../base/cores/work.ts';
import type { PipelineRun } from '../pipeline/run.ts';

/**
 * The work budget with which a step begins, plus an extra budget per incoming point. One unit of work takes about a
 * nanosecond. The run raises it for wide rows, held points and answers to queries (`given-work.ts`).
 */
const stepWork = 200_000_000;
const pointWork = 20_000;

/**
 * Returns an error if a script exceeds the work limit while starting. Other exceptions are rethrown for the caller to
 * log.
 */
export function startContained(start: () => Result<PipelineRun, string>): Result<PipelineRun, string> {
  try {
    return allow(stepWork, start);
  } catch (thrown) {
    const problem = sizeProblem(thrown);
    if (problem === undefined) throw thrown;
    return err(problem);
  }
}

/** A running pipeline, plus the stack trace if an exception has terminated it. */
export interface ContainedRun {
  readonly run: PipelineRun;
  stack: string | undefined;
  /** Whether another task retains more memory. A full heap then doesn't stop an ordinary step of this one. */
  readonly hasLargerNeighbour?: () => boolean;
}

/**
 * Runs one step. `points` is the number of incoming points, each of which raises the step's work limit. Returns
 * undefined if an exception has terminated the run.
 */
export function contain<T>(contained: ContainedRun, step: (run: PipelineRun) => T, points = 0): T | undefined {
  const { run } = contained;
  try {
    return allow(stepWork + pointWork * points, () => step(run), contained.hasLargerNeighbour);
  } catch (thrown) {
    const problem = sizeProblem(thrown);
    // A stack trace is not useful if the script exceeded the work limit.
    if (problem === undefined) contained.stack ??= errorStack(thrown);
    run.abandon(problem ?? String(thrown));
    return undefined;
  }
}
