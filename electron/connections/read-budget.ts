/** Spaces out the reads that repeat on their own, so that an open window costs a member little, however large it is. */
import { setTimeout as delay } from 'node:timers/promises';

/**
 * A member is promised at most 3 requests and 50 kB a second. The rest of that is for watching its member list, its
 * topics and its observations.
 */
const perSecond = { requests: 1.6, bytes: 25_000 };
const headerBytes = 400;

/** A queue of the reads from one member. Each is paid for with a pause, which grows with the size of its response. */
export class ReadBudget {
  private readonly wait: (ms: number) => Promise<unknown>;
  private turn: Promise<unknown> = Promise.resolve();

  constructor(wait = (ms: number): Promise<unknown> => delay(ms, undefined, { ref: false })) {
    this.wait = wait;
  }

  /** Runs `read` once the earlier reads have been paid for. `bytesOf` is the size of its response. */
  spend<T>(read: () => Promise<T>, bytesOf: (answer: T) => number): Promise<T> {
    const answer = this.turn.then(read);

    this.turn = answer.then(
      (value) => this.pay(headerBytes + bytesOf(value)),
      () => this.pay(0),
    );
    return answer;
  }

  private pay(bytes: number): Promise<unknown> {
    const seconds = Math.max(1 / perSecond.requests, bytes / perSecond.bytes);
    return this.wait(1_000 * seconds);
  }
}
