/**
 * Slows down the guessing of passwords. Failures count against the sender's address and never against a name, so a
 * stranger can't lock a user out. Even from the guesser's own address, the right password only has to wait.
 *
 * After a wrong password, the next logins from that address, or from that IPv6 /64, wait on that member for up to 4 s
 * each.
 */
export interface PaceClock {
  nowMs(): number;
  sleep(ms: number): Promise<void>;
}

interface Sender {
  failures: number;
  failedMs: number;
  /** The attempts that are not finished, by name. Those for one name take turns. */
  readonly attempts: Map<string, readonly Promise<unknown>[]>;
}

const [firstPauseMs, longestPauseMs] = [250, 4_000];
const forgottenAfterMs = 15 * 60_000;
const [mostPerName, mostNames, mostSenders] = [3, 8, 10_000];

export class LoginPace {
  readonly #clock: PaceClock;
  /** The one that has tried last comes last. */
  readonly #senders = new Map<string, Sender>();
  #lastCheck: Promise<unknown> = Promise.resolve();

  constructor(clock: PaceClock) {
    this.#clock = clock;
  }

  /** Runs `check` when its turn has come. Undefined if too many attempts from this address are waiting. */
  async attempt<T extends { readonly ok: boolean }>(
    address: string,
    name: string,
    check: () => Promise<T>,
  ): Promise<T | undefined> {
    const sender = this.#senderAt(address);
    const { attempts } = sender;
    const ahead = attempts.get(name) ?? [];
    if (ahead.length >= mostPerName || (ahead.length === 0 && attempts.size >= mostNames)) return undefined;
    const attempt = Promise.allSettled(ahead).then(() => this.#paced(sender, check));
    attempts.set(name, [...ahead, attempt]);
    try {
      return await attempt;
    } finally {
      const others = attempts.get(name)?.filter((one) => one !== attempt) ?? [];
      if (others.length === 0) attempts.delete(name);
      else attempts.set(name, others);
    }
  }

  /** A success doesn't reset the count, or somebody with a login could guess the passwords of the others. */
  async #paced<T extends { readonly ok: boolean }>(sender: Sender, check: () => Promise<T>): Promise<T> {
    if (this.#clock.nowMs() - sender.failedMs > forgottenAfterMs) sender.failures = 0;
    if (sender.failures > 0)
      await this.#clock.sleep(Math.min(longestPauseMs, firstPauseMs * 2 ** (sender.failures - 1)));
    // One check at a time, so that guesses can't fill the queue that the API and those who are logged in need.
    const checking = this.#lastCheck.then(check);
    this.#lastCheck = Promise.allSettled([checking]);
    const result = await checking;
    if (!result.ok) {
      sender.failures++;
      sender.failedMs = this.#clock.nowMs();
    }
    return result;
  }

  #senderAt(address: string): Sender {
    const sender = this.#senders.get(address) ?? { failures: 0, failedMs: 0, attempts: new Map() };
    this.#senders.delete(address);
    const [oldest] = this.#senders.keys();
    if (this.#senders.size >= mostSenders && oldest !== undefined) this.#senders.delete(oldest);
    this.#senders.set(address, sender);
    return sender;
  }
}
