/**
 * The writes on their way to one receiver, in their order. There is no retry: as with an InfluxDB subscription, a receiver
 * that is down misses them. A frozen one gets up to a minute of them when it is thawed.
 */
import type { TimedLines } from '../../../member/api/lab-store.ts';
import { err, type Result } from '../../../member/base/errors/result.ts';
import { sizeLimits } from '../../../member/base/files/size-limits.ts';
import type { HttpAnswer } from '../../watch/http-call.ts';

export type Sent = Result<Pick<HttpAnswer, 'status' | 'body'>, string>;

export const longestWaitSeconds = 60;
const mostWaitingLength = 2 * sizeLimits.writeBodyBytes;

export class WriteQueue {
  readonly #send: (write: TimedLines) => Promise<Sent>;
  readonly #waiting: { readonly write: TimedLines; readonly at: number; readonly done: (sent: Sent) => void }[] = [];
  #waitingLength = 0;
  #isSending = false;

  constructor(send: (write: TimedLines) => Promise<Sent>) {
    this.#send = send;
  }

  /** The time between the first and the last write that wait. */
  get waitingSeconds(): number {
    return Math.round(((this.#waiting.at(-1)?.at ?? 0) - (this.#waiting[0]?.at ?? 0)) / 1_000);
  }

  /** The pieces of one write may be of any size. Earlier writes make room for them. */
  add(pieces: readonly TimedLines[]): Promise<readonly Sent[]> {
    while (this.#isFull) this.#shift()?.done(err('it is too far behind'));

    const sent = pieces.map((write) => this.#push(write));
    if (!this.#isSending) void this.#drain();
    return Promise.all(sent);
  }

  clear(): void {
    while (this.#waiting.length > 0) this.#shift()?.done(err('it is not running'));
  }

  get #isFull(): boolean {
    return this.waitingSeconds >= longestWaitSeconds || this.#waitingLength > mostWaitingLength;
  }

  /** Resolves once the write has been sent, or dropped. */
  #push(write: TimedLines): Promise<Sent> {
    this.#waitingLength += write.lines.length;
    return new Promise((done) => {
      this.#waiting.push({ write, at: performance.now(), done });
    });
  }

  #shift() {
    const first = this.#waiting.shift();
    this.#waitingLength -= first?.write.lines.length ?? 0;
    return first;
  }

  async #drain(): Promise<void> {
    this.#isSending = true;

    for (let next = this.#shift(); next !== undefined; next = this.#shift()) {
      const sent = await this.#send(next.write);
      next.done(sent);
    }

    this.#isSending = false;
  }
}
