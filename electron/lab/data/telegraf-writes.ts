/**
 * Passes each of Telegraf's lines on once. While all members are frozen, Telegraf gives up on a write after 5 s, and sends
 * its lines again with each flush. The members can't notice that, because their writes come from the lab.
 *
 * So Telegraf's writes take turns. One that is abandoned before its turn is left out, because Telegraf still has its
 * lines. One that is abandoned later is remembered, and its lines are cut from the start of the resend.
 */

/** How many abandoned writes are remembered. Each freeze adds only one, because the others wait behind it. */
const mostRemembered = 10;
const newline = 0x0a;

export interface TelegrafWrite {
  /** Names its database and retention policy. */
  readonly place: string;
  readonly body: Buffer;
  /** Aborted once Telegraf has hung up. */
  readonly signal: AbortSignal;
}

export class TelegrafWrites {
  /** Resolves when every write so far has been passed on or left out. */
  #allFinished: Promise<unknown> = Promise.resolve();
  /** The writes that a receiver has taken after Telegraf had hung up, oldest first. */
  #abandoned: readonly TelegrafWrite[] = [];

  /** Calls `pass` with the write's new lines. Returns undefined if Telegraf has hung up before that. */
  async add<Outcome extends { readonly isTaken: boolean }>(
    write: TelegrafWrite,
    pass: (lines: Buffer) => Promise<Outcome>,
  ): Promise<Outcome | undefined> {
    const earlierFinished = this.#allFinished;
    const outcome = settledOrAborted(earlierFinished, write.signal).then(() =>
      write.signal.aborted ? undefined : this.#passNewLines(write, pass),
    );

    // A write that is abandoned while it waits ends before the earlier ones, so the next write must wait for those too.
    this.#allFinished = Promise.allSettled([earlierFinished, outcome]).then(() => undefined);
    return outcome;
  }

  async #passNewLines<Outcome extends { readonly isTaken: boolean }>(
    write: TelegrafWrite,
    pass: (lines: Buffer) => Promise<Outcome>,
  ): Promise<Outcome> {
    const { place, body, signal } = write;
    const earlier = this.#abandoned.find((one) => one.place === place && resentBytes(one.body, body) > 0);
    const newLines = earlier === undefined ? body : body.subarray(resentBytes(earlier.body, body));

    const outcome = await pass(newLines);
    if (!outcome.isTaken) return outcome;

    // This write has the earlier one's lines too, so it takes that one's place if it is abandoned in turn.
    const others = this.#abandoned.filter((one) => one !== earlier);
    this.#abandoned = signal.aborted ? [...others, write].slice(-mostRemembered) : others;
    return outcome;
  }
}

function settledOrAborted(turn: Promise<unknown>, signal: AbortSignal): Promise<unknown> {
  return new Promise((resolve) => {
    signal.addEventListener('abort', resolve, { once: true });
    void turn.then(resolve);
  });
}

/**
 * How many bytes at the start of `body` repeat the end of `earlier`. A resend may lack the first lines of `earlier`,
 * because Telegraf drops its oldest lines when its buffer is full.
 */
function resentBytes(earlier: Buffer, body: Buffer): number {
  const firstLine = body.subarray(0, body.indexOf(newline) + 1);
  if (firstLine.length === 0) return 0;

  for (let at = earlier.indexOf(firstLine); at >= 0; at = earlier.indexOf(firstLine, at + 1)) {
    const end = earlier.subarray(at);
    const isLineStart = at === 0 || earlier[at - 1] === newline;
    if (isLineStart && end.equals(body.subarray(0, end.length))) return end.length;
  }
  return 0;
}
