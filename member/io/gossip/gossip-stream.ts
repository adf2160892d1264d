/**
 * One TCP connection for gossip. While a fault cuts or delays the link, data is queued here, as it would be on a real
 * link. After the state machine has closed the stream, the connection stays open briefly to send the remaining data.
 */
import type { Socket } from 'node:net';
import type { Endpoint } from '../../gossip/input.ts';
import type { LinkFaults } from './link-faults.ts';

/** How long a closed stream may take to send its last bytes. */
const lingerMs = 10_000;

export class GossipStream {
  readonly #faults: LinkFaults;
  readonly #onGone: (stream: GossipStream) => void;
  readonly #waiting: { readonly dueMs: number; readonly run: () => void }[] = [];
  /** The peer's gossip address, once it is known. */
  #peer: Endpoint | null;
  /** The side that dialled applies the delays of both directions, because the other side may never learn who called. */
  readonly #dialled: Endpoint | null;
  #socket: Socket | null = null;
  #timer: NodeJS.Timeout | undefined;
  #linger: NodeJS.Timeout | undefined;
  #isGone = false;

  constructor(peer: Endpoint | null, faults: LinkFaults, onGone: (stream: GossipStream) => void) {
    this.#peer = peer;
    this.#dialled = peer;
    this.#faults = faults;
    this.#onGone = onGone;
  }

  adopt(socket: Socket): void {
    this.#socket = socket;
    socket.once('close', () => this.destroy());
  }

  /**
   * Calls `connect` once no simulated fault is cutting or delaying the link. `connect` must pass its new socket to
   * `adopt`.
   */
  dial(connect: () => void): void {
    this.#enqueue(connect, this.#faults.handshakeMs(this.#dialled));
  }

  write(to: Endpoint | null, bytes: Uint8Array): void {
    this.#peer ??= to;
    this.#enqueue(() => this.#socket?.write(bytes), this.#delayMs());
  }

  /**
   * Calls `deliver` to hand over received data. If a simulated fault has cut the link, the call waits until the link is
   * restored.
   */
  take(deliver: () => void): void {
    this.#enqueue(deliver, this.#faults.streamDelayMs('incoming', this.#dialled));
  }

  /**
   * Flushes pending data, then closes. Data from the peer is no longer needed, but must still be read. Otherwise the OS
   * would reset the connection, and the last data we sent could be lost.
   */
  end(): void {
    this.#socket?.removeAllListeners('data').removeAllListeners('end').resume();
    this.#linger = setTimeout(() => this.destroy(), lingerMs).unref();
    this.#enqueue(() => (this.#socket === null ? this.destroy() : this.#socket.end()), this.#delayMs());
  }

  destroy(): void {
    if (this.#isGone) return;
    this.#isGone = true;
    this.#waiting.length = 0;
    clearTimeout(this.#timer);
    clearTimeout(this.#linger);
    this.#socket?.destroy();
    this.#onGone(this);
  }

  /** Runs the queued operations that the link now allows. Call this when the link faults have changed. */
  flush(): void {
    clearTimeout(this.#timer);
    while (!this.#faults.isStalled(this.#peer)) {
      const [next] = this.#waiting;
      if (next === undefined) return;
      const leftMs = next.dueMs - performance.now();
      if (leftMs > 0) {
        this.#timer = setTimeout(() => this.flush(), leftMs);
        return;
      }
      this.#waiting.shift();
      next.run();
    }
  }

  #enqueue(run: () => void, delayMs: number): void {
    if (this.#isGone) return;
    this.#waiting.push({ dueMs: performance.now() + delayMs, run });
    this.flush();
  }

  #delayMs(): number {
    return this.#faults.streamDelayMs('outgoing', this.#dialled);
  }
}
