/**
 * Passes each of Telegraf's lines on once. While all members are frozen, Telegraf gives up on a write after 5 s, and sends
 * its lines again with each flush. The members can't notice that, because their writes come from the lab.
 *
 * So Telegraf's writes take turns. One that is abandoned before its turn is left out, because Telegraf still has its
 * lines. One that is abandoned later is remembered, and its lines are cut from the start of the resend.
 */

/** Only the write whose turn it is can be abandoned, so this lasts for as many freezes. */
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
  /** Resolves when the last write in line has had its turn. */
  #lastTurn: Promise<unknown> = Promise.resolve();
  /** The writes that a receiver has taken after Telegraf had hung up, oldest first. */
  #abandoned: readonly TelegrafWrite[] = [];

  /** Calls `pass` with the write's new lines. Returns undefined if Telegraf has hung up before that. */
  async add<Outcome extends { readonly isTaken: boolean }>(
    write: TelegrafWrite,
    pass: (lines: Buffer) => Promise<Outcome>,
  ): Promise<Outcome | undefined> {
    const earlierTurn = this.#lastTurn;
    const turn = settledOrAborted(earlierTurn, write.signal).then(() =>
      write.signal.aborted ? undefined : this.#passNewLines(write, pass),
    );

    this.#lastTurn = Promise.allSettled([earlierTurn, turn]).then(() => undefined);
    return turn;
  }

  async #passNewLines<Outcome extends { readonly isTaken: boolean }>(
    write: TelegrafWrite,
    pass: (lines: Buffer) => Promise<Outcome>,
  ): Promise<Outcome> {
    const { place, body, signal } = write;
    const earlier = this.#abandoned.find((one) => one.place === place && resentBytes(one.body, body) > 0);

    const outcome = await pass(earlier === undefined ? body : body.subarray(resentBytes(earlier.body, body)));
    if (!outcome.isTaken) return outcome;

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

/** How much of the end of `earlier` the body begins with. A full buffer has lost the oldest lines. */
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
