/** A UDF that listens on a Unix socket and is not started by the member. Each node opens its own connection to it. */
import { connect, type Socket } from 'node:net';
import type { UdfFunction } from '../../config/config.ts';
import type { UdfReceiver } from '../../pipeline/ports/udf-port.ts';
import { goReason, OpenUdf, type UdfEnds } from './open-udf.ts';

/** If the socket does not exist yet, the member retries for up to five minutes, as in 1.5.4. */
const firstRetryMs = 500;
const longestRetryMs = 60_000;
const retryFactor = 1.5;
const givingUpMs = 300_000;

export class UdfSocket extends OpenUdf {
  readonly #path: string;
  readonly #startedMs = performance.now();
  #socket: Socket | undefined;
  #retryMs = firstRetryMs;

  constructor(wanted: UdfFunction, receiver: UdfReceiver, ends: UdfEnds) {
    super('socket', wanted, receiver, ends);
    this.#path = wanted.socket;
    this.#connect();
  }

  kill(): void {
    this.#socket?.destroy();
    this.gone(null);
  }

  #connect(): void {
    const socket = connect({ path: this.#path, allowHalfOpen: true });
    this.#socket = socket;
    socket.once('connect', () => {
      this.input = socket;
      this.receiver?.opened();
    });
    socket.on('data', (bytes: Buffer<ArrayBuffer>) => this.receiver?.received(bytes));
    socket.once('end', () => {
      socket.end();
      this.gone(null);
    });
    socket.on('error', (error: NodeJS.ErrnoException) => {
      if (this.input === undefined) this.#retry(error);
      else this.gone(`write error: ${error.code === 'EPIPE' ? 'broken pipe' : error.message}`);
    });
  }

  #retry(error: NodeJS.ErrnoException): void {
    if (this.isGone) return;
    if (performance.now() - this.#startedMs + this.#retryMs > givingUpMs) {
      this.gone(`dial unix ${this.#path}: connect: ${goReason(error)}`);
      return;
    }
    this.timer = setTimeout(() => this.#connect(), this.#retryMs);
    this.#retryMs = Math.min(longestRetryMs, this.#retryMs * retryFactor);
  }
}
