/**
 * Before this member is removed, it sends the alerts in its queue. Meanwhile it owns no topics, so that it gets no new
 * alerts. The member that runs `member remove` keeps asking how many alerts are left. If these requests stop, this
 * member may own topics again.
 */
import { never, type Millis } from '../base/deadline.ts';
import type { ClusterContext } from './cluster-context.ts';
import type { DrainReply } from './messages.ts';

/**
 * Draining ends if no request arrives for this long. This must be longer than the pause between two requests plus the
 * timeout of one request.
 */
const leaseMs = 5_000;

export class Drainer {
  readonly #context: ClusterContext;
  /** When draining ends and the member may own topics again. `never` means that it is not draining. */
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

  /** The alerts core has the current state of the topics, so this member may own topics (rule D20). */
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
