/**
 * A queue of messages that piggyback on outgoing packets, each a limited number of times. Messages that have been sent
 * the fewest times go first. Ties are broken by length (longest first, to fill packets efficiently) and then by age
 * (newest first).
 */
import { assert } from '../base/errors/assert.ts';

/**
 * Identifies a command that is waiting for a broadcast to finish. A broadcast finishes when it reaches the transmit
 * limit or is replaced by a newer one.
 */
export type BroadcastToken = number;

interface Entry {
  readonly name: string | null;
  readonly message: Uint8Array;
  readonly token: BroadcastToken | null;
  readonly serial: number;
  transmits: number;
}

export interface FilledPacket {
  readonly messages: readonly Uint8Array[];
  /** The tokens of the broadcasts that reached their transmit limit with this packet. */
  readonly finished: readonly BroadcastToken[];
}

export class BroadcastQueue {
  #entries: Entry[] = [];
  #serial = 0;

  get length(): number {
    return this.#entries.length;
  }

  /**
   * Adds a message. A named message replaces any queued entry with the same name. Returns the replaced entry's token,
   * if any.
   */
  enqueue(name: string | null, message: Uint8Array, token: BroadcastToken | null = null): readonly BroadcastToken[] {
    const replaced = name === null ? [] : this.#entries.filter((entry) => entry.name === name);
    if (replaced.length > 0) this.#entries = this.#entries.filter((entry) => entry.name !== name);
    this.#entries.push({ name, message, token, serial: ++this.#serial, transmits: 0 });
    return tokensOf(replaced);
  }

  /**
   * Selects messages for one packet of `limit` bytes. Each message takes up `overhead` bytes in addition to its length.
   * Messages that have been sent `transmitLimit` times leave the queue.
   */
  fill(overhead: number, limit: number, transmitLimit: number): FilledPacket {
    this.#sort();
    const taken: Entry[] = [];
    let free = limit - overhead;
    for (const entry of this.#entries) {
      if (free <= 0) break;
      if (entry.message.length > free) continue;
      taken.push(entry);
      free -= entry.message.length + overhead;
    }
    for (const entry of taken) entry.transmits++;
    const finished = taken.filter((entry) => entry.transmits >= transmitLimit);
    if (finished.length > 0)
      this.#entries = this.#entries.filter((entry) => entry.transmits < transmitLimit || !finished.includes(entry));
    return { messages: taken.map((entry) => entry.message), finished: tokensOf(finished) };
  }

  /**
   * Trims the queue to at most `retained` messages. The most-sent messages are dropped first, and among those, the
   * shortest and oldest.
   */
  prune(retained: number): readonly BroadcastToken[] {
    assert(retained >= 0, 'the number of broadcasts to retain must not be negative');
    this.#sort();
    return tokensOf(this.#entries.splice(retained));
  }

  #sort(): void {
    this.#entries.sort(
      (a, b) => a.transmits - b.transmits || b.message.length - a.message.length || b.serial - a.serial,
    );
  }
}

function tokensOf(entries: readonly Entry[]): BroadcastToken[] {
  return entries.flatMap((entry) => (entry.token === null ? [] : [entry.token]));
}
