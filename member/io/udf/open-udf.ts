/** What UDF processes and UDF sockets have in common: backpressure, and closing with a deadline. */
import type { Writable } from 'node:stream';
import { timerMs } from '../../base/time/duration.ts';
import type { UdfFunction } from '../../config/config.ts';
import type { UdfConnection, UdfReceiver } from '../../pipeline/ports/udf-port.ts';

export interface UdfEnds {
  /** Logs that the UDF did not exit in time and is being killed. */
  killing(reason: string): void;
  gone(): void;
}

/** Writers must wait if more than this many bytes are buffered, so that unread data does not grow without bound. */
const roomBytes = 64 * 1024;

/** A connection to a UDF. Only the UDF service may kill it, so pipeline nodes get a plain `UdfConnection`. */
export abstract class OpenUdf implements UdfConnection {
  readonly timeoutMs: number;
  /** Undefined once the connection has been closed. */
  protected receiver: UdfReceiver | undefined;
  /** The stream that the UDF reads. Undefined until a socket has connected. */
  protected input: Writable | undefined;
  protected isGone = false;
  protected timer: NodeJS.Timeout | undefined;
  readonly #kind: string;
  readonly #ends: UdfEnds;
  #isRoomAwaited = false;

  constructor(kind: 'process' | 'socket', { timeoutNs }: UdfFunction, receiver: UdfReceiver, ends: UdfEnds) {
    this.timeoutMs = timerMs(timeoutNs);
    this.receiver = receiver;
    this.#kind = kind;
    this.#ends = ends;
  }

  /** Kills the UDF immediately. */
  abstract kill(): void;

  hasRoom(): boolean {
    if (this.input === undefined) return false;
    if (this.input.writableLength < roomBytes) return true;
    this.#isRoomAwaited = true;
    return false;
  }

  write(bytes: Uint8Array): void {
    if (this.input?.writable === true) this.input.write(bytes, this.#written);
  }

  end(): void {
    this.input?.end();
  }

  close(): void {
    if (this.receiver === undefined) return;
    this.receiver = undefined;
    if (this.isGone) return;
    clearTimeout(this.timer);
    if (this.input === undefined) return this.kill();
    this.end();
    this.timer = setTimeout(() => {
      this.#ends.killing(`${this.#kind} not responding`);
      this.kill();
    }, 2 * this.timeoutMs);
  }

  protected gone(error: string | null): void {
    if (this.isGone) return;
    this.isGone = true;
    clearTimeout(this.timer);
    this.#ends.gone();
    this.receiver?.ended(error);
  }

  readonly #written = (): void => {
    if (!this.#isRoomAwaited || (this.input?.writableLength ?? 0) >= roomBytes) return;
    this.#isRoomAwaited = false;
    this.receiver?.drained();
  };
}

/** Describes why a program could not be started or a socket could not be opened, using Go's error messages. */
export function goReason({ code = '', message }: NodeJS.ErrnoException): string {
  return reasons[code] ?? message;
}

const reasons: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  ENOEXEC: 'exec format error',
  ECONNREFUSED: 'connection refused',
};
