/**
 * Drains this member's alert queue before the member is removed. While draining, it owns no topics, so it gets no new
 * alerts. The member that runs `member remove` polls for the number of alerts left. If the polling stops, this member
 * may own topics again.
 */
import { never, type Millis } from '../base/time/deadline.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { DrainReply } from './messages.ts';

/**
 * Draining ends if the member that runs `member remove` has not polled for this long. This must be longer than the
 * pause between two polls plus the timeout of one poll.
 */
export const leaseMs = 5_000;

export class Drainer {
  readonly #context: ClusterContext;
  /** The time at which draining ends and the member may own topics again. `never` means that it is not draining. */
  #untilMs: Millis = never;
  #mayOwnAgain = false;

  constructor(context: ClusterContext) {
    this.#context = context;
  }

  drain(): DrainReply {
    this.#untilMs = this.#context.nowMs + leaseMs;
    this.#mayOwnAgain ||= this.#context.selfRecord().mayOwn;
    this.#own(false);
    return { kind: 'drain', ...this.#context.options.backlog() };
  }

  /** Called once the alerts core has the current state of the topics. This member may then own topics (rule D20). */
  synced(): void {
    if (this.#untilMs === never) this.#own(true);
    else this.#mayOwnAgain = true;
  }

  nextDeadline(): Millis {
    return this.#untilMs;
  }

  progress(): void {
    if (this.#context.nowMs < this.#untilMs) return;
    const mayOwn = this.#mayOwnAgain;
    this.clear();
    if (mayOwn) this.#own(true);
  }

  /** Resets the draining state. Also called when this member has left its cluster. */
  clear(): void {
    this.#untilMs = never;
    this.#mayOwnAgain = false;
  }

  #own(mayOwn: boolean): void {
    if (this.#context.selfRecord().mayOwn === mayOwn) return;
    this.#context.reviseSelf({ mayOwn });
    this.#context.updateMetadata();
  }
}
