/**
 * Persistent connections to servers that accept multiple messages per connection. Messages with the same server and
 * settings share a connection, which is closed after an idle timeout or when a message fails.
 */
import type { DeliveryAnswer } from '../../handlers/ports.ts';

/** Sends messages over persistent connections. */
export interface KeptSender<Request> {
  /** Rejects if the server can't be reached. */
  send(request: Request, limitMs: number): Promise<DeliveryAnswer>;
  close(): void;
}

/** The server has not answered in time. It may have received the message. */
export class SendTimeout extends Error {}

interface Kept<Connection> {
  readonly connection: Promise<Connection>;
  users: number;
  idle: NodeJS.Timeout | undefined;
}

export class KeptConnections<Settings, Connection> {
  readonly #open: (settings: Settings, gone: () => void) => Promise<Connection>;
  readonly #close: (connection: Connection) => void;
  readonly #kept = new Map<string, Kept<Connection>>();

  /**
   * `open` creates a connection. It need not wait for the server to accept the connection, but must call `gone` when
   * the server closes it.
   */
  constructor(
    open: (settings: Settings, gone: () => void) => Promise<Connection>,
    close: (connection: Connection) => void,
  ) {
    this.#open = open;
    this.#close = close;
  }

  /** Runs `work` on the connection for these settings. Rejects if `work` fails or times out. */
  async use<T>(
    settings: Settings,
    limits: { readonly limitMs: number; readonly idleMs: number },
    work: (connection: Connection) => Promise<T>,
  ): Promise<T> {
    const key = JSON.stringify(settings);
    const kept = this.#kept.get(key) ?? this.#keep(key, settings);
    clearTimeout(kept.idle);
    kept.users++;
    try {
      return await withinLimit(kept.connection.then(work), limits.limitMs);
    } catch (error) {
      this.#drop(key, kept);
      throw error;
    } finally {
      kept.users--;
      if (kept.users === 0) kept.idle = setTimeout(() => this.#drop(key, kept), limits.idleMs).unref();
    }
  }

  close(): void {
    for (const [key, kept] of this.#kept) this.#drop(key, kept);
  }

  #keep(key: string, settings: Settings): Kept<Connection> {
    const connection = this.#open(settings, () => this.#drop(key, kept));
    const kept: Kept<Connection> = { connection, users: 0, idle: undefined };
    this.#kept.set(key, kept);
    return kept;
  }

  /** Drops the connection, so that the next message opens a new one. */
  #drop(key: string, kept: Kept<Connection>): void {
    clearTimeout(kept.idle);
    if (this.#kept.get(key) !== kept) return;
    this.#kept.delete(key);
    // If the connection was never opened, there is nothing to close, and the caller already has the error.
    void kept.connection.then(this.#close, () => undefined);
  }
}

async function withinLimit<T>(work: Promise<T>, limitMs: number): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const expiry = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new SendTimeout(`timeout of ${limitMs} ms exceeded`)), limitMs);
  });
  try {
    return await Promise.race([work, expiry]);
  } finally {
    clearTimeout(timer);
  }
}
