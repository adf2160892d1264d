/** Gives nodes access to the configured UDFs. Each node has its own connection: a process or a socket. */
import type { Millis } from '../../base/time/deadline.ts';
import type { Result } from '../../base/errors/result.ts';

export interface UdfPort {
  /**
   * Connects to a UDF. Don't write until `opened` is called. Callbacks are never invoked before `open` returns. Returns
   * an error if there is no such UDF. An unreachable UDF is reported through `ended`.
   */
  open(name: string, receiver: UdfReceiver): Result<UdfConnection, string>;
}

export interface UdfReceiver {
  /** Called when the connection opens. From then on, the UDF must not stay silent for longer than its timeout. */
  opened(): void;
  /** Called with output from the UDF. The receiver may keep and modify the array. */
  received(bytes: Uint8Array<ArrayBuffer>): void;
  /** Called when the connection can accept data again after `hasRoom` returned false. */
  drained(): void;
  /**
   * Called when no more data will arrive. `error` is null if the UDF exited normally or closed its end of the
   * connection.
   */
  ended(error: string | null): void;
  /** Called with each log line from the UDF. */
  logged(text: string): void;
}

export interface UdfConnection {
  /** How long the UDF may be silent before it is considered dead. */
  readonly timeoutMs: Millis;
  /** Returns false if too much written data is still buffered. Resume writing when `drained` is called. */
  hasRoom(): boolean;
  /** The connection takes ownership of the array, which must not be modified afterwards. */
  write(bytes: Uint8Array): void;
  /** Closes the writing side of the connection. Data already written is still delivered. */
  end(): void;
  /**
   * Closes the connection, with no further callbacks. The UDF's input is closed, and the UDF is killed if it does not
   * exit.
   */
  close(): void;
}
