/**
 * Every member writes its results, and InfluxDB keeps the last one. So a member that has missed part of a window leaves
 * that result to a member that has all of it (rule D32). In any doubt, it writes.
 */
import type { PartialResult, WritesAnswer, WritesQuestion } from '../../../alerts/publishing/opinions.ts';
import { never, type Millis } from '../../../base/time/deadline.ts';
import type { MachineContext } from '../../engine/machine.ts';
import type { LiveTask } from '../../ports/live-task.ts';
import type { NodeWarmUp } from '../../engine/node-state.ts';

const askAgainMs = 1_000;
const resultsPerQuestion = 2_000;

export interface PartialWindowsOptions {
  readonly context: MachineContext;
  readonly live: LiveTask;
  readonly warmUp: NodeWarmUp;
  /** See `WritesQuestion`. Undefined if the InfluxDB is unknown. */
  readonly writer: () => string | undefined;
  /** How long another member may need for its first write. */
  readonly patienceMs: Millis;
}

interface Held {
  readonly result: PartialResult;
  readonly untilMs: Millis;
  readonly write: () => void;
  isAsked: boolean;
}

export class PartialWindows {
  deadline: Millis = never;
  private readonly options: PartialWindowsOptions;
  private readonly held = new Set<Held>();

  constructor(options: PartialWindowsOptions) {
    this.options = options;
  }

  isPartial(group: number, time: number): boolean {
    return this.options.live.cluster.isClustered() && this.options.warmUp.isCold(group, time);
  }

  /** Calls `write` later, unless another member writes the whole result. */
  hold(group: number, time: number, write: () => void): void {
    const { context, warmUp, patienceMs } = this.options;
    const warmAt = Math.min(warmUp.warmAt(group), Number.MAX_SAFE_INTEGER);
    const result = { group: context.groups.at(group).id, time, warmAt };
    this.deadline = context.environment.clock.monotonicMs();
    this.held.add({ result, untilMs: this.deadline + patienceMs, write, isAsked: false });
  }

  wake(nowMs: Millis): void {
    if (nowMs < this.deadline) return;
    this.deadline = never;
    const { context, live } = this.options;
    const writer = this.options.writer();
    if (writer === undefined) return this.releaseAll();
    const unasked = [...this.held].filter(({ isAsked }) => !isAsked);
    for (const one of unasked) one.isAsked = true;
    while (unasked.length > 0) {
      const asked = unasked.splice(0, resultsPerQuestion);
      const question = { task: context.environment.taskId, writer, results: asked.map(({ result }) => result) };
      live.peers.askWriters(question, (answers) => context.outside(() => this.decide(asked, answers)));
    }
  }

  releaseAll(): void {
    for (const { write } of this.held) write();
    this.held.clear();
  }

  /** The positions of the results for which this member has missed no data. */
  wholeOf({ writer, results }: WritesQuestion): readonly number[] {
    const { context, warmUp } = this.options;
    if (writer !== this.options.writer()) return [];
    const numbers = context.groups.numbersById();
    // A task's first window is short on every member. Only one that began earlier counts, so that somebody writes.
    const isGapless = (context.memory?.lastRun === 'none' && !warmUp.hadGap()) || warmUp.isGapless();
    return results.flatMap(({ group, time, warmAt }, position) => {
      const number = numbers.get(group);
      if (number === undefined) return [];
      return !warmUp.isCold(number, time) || (isGapless && warmUp.warmAt(number) < warmAt) ? position : [];
    });
  }

  private decide(asked: readonly Held[], answers: readonly WritesAnswer[]): void {
    const nowMs = this.options.context.environment.clock.monotonicMs();
    const promised = new Set(answers.flatMap(({ whole }) => whole));
    const proven = new Set(answers.flatMap(({ whole, hasWritten }) => (hasWritten ? whole : [])));
    for (const [position, one] of asked.entries()) {
      one.isAsked = false;
      if (proven.has(position)) this.held.delete(one);
      else if (promised.has(position) && nowMs < one.untilMs)
        this.deadline = Math.min(this.deadline, nowMs + askAgainMs);
      else if (this.held.delete(one)) one.write();
    }
  }
}
