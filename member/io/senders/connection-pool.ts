/**
 * Persistent connections to servers that accept multiple messages per connection. Messages with the same server and
 * settings share a connection, which is closed after an idle timeout or when a message fails.
 */
import type { DeliveryAnswer } from '../../handlers/ports.ts';

/** Sends messages over persistent connections. */
export interface PooledSender<Request> {
  /** Rejects if the server can't be reached. */
  send(request: Request, limitMs: number): Promise<DeliveryAnswer>;
  close(): void;
}

/** The server has not answered in time. It may have received the message. */
export class SendTimeout extends Error {}

/** The time limit of one message. */
export interface TimeLimit {
  /** Aborted when the time is up. */
  readonly signal: AbortSignal;
  /** Replaces the limit with one that begins now. */
  readonly restart: (limitMs: number) => void;
}

interface Pooled<Connection> {
  readonly connection: Promise<Connection>;
  users: number;
  /** True if it is closed as soon as nobody uses it. */
  isRetired: boolean;
  idle: NodeJS.Timeout | undefined;
}

export class ConnectionPool<Settings, Connection> {
  readonly #open: (settings: Settings, gone: () => void) => Promise<Connection>;
  readonly #close: (connection: Connection) => void;
  readonly #pool = new Map<string, Pooled<Connection>>();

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
    work: (connection: Connection, limit: TimeLimit) => Promise<T>,
  ): Promise<T> {
    const key = JSON.stringify(settings);
    const pooled = this.#pool.get(key) ?? this.#add(key, settings);
    clearTimeout(pooled.idle);
    pooled.users++;
    try {
      return await withinLimit(async (limit) => work(await pooled.connection, limit), limits.limitMs);
    } catch (error) {
      this.#drop(key, pooled);
      throw error;
    } finally {
      pooled.users--;
      if (pooled.users === 0 && pooled.isRetired) this.#drop(key, pooled);
      else if (pooled.users === 0) pooled.idle = setTimeout(() => this.#drop(key, pooled), limits.idleMs).unref();
    }
  }

  /** Closes the connection for these settings, once the messages that are using it have been answered. */
  retire(settings: Settings): void {
    const key = JSON.stringify(settings);
    const pooled = this.#pool.get(key);
    if (pooled === undefined) return;

    pooled.isRetired = true;
    if (pooled.users === 0) this.#drop(key, pooled);
  }

  close(): void {
    for (const [key, pooled] of this.#pool) this.#drop(key, pooled);
  }

  #add(key: string, settings: Settings): Pooled<Connection> {
    const connection = this.#open(settings, () => this.#drop(key, pooled));
    const pooled: Pooled<Connection> = { connection, users: 0, isRetired: false, idle: undefined };
    this.#pool.set(key, pooled);
    return pooled;
  }

  /** Drops the connection, so that the next message opens a new one. */
  #drop(key: string, pooled: Pooled<Connection>): void {
    clearTimeout(pooled.idle);
    if (this.#pool.get(key) !== pooled) return;
    this.#pool.delete(key);
    // If the connection was never opened, there is nothing to close, and the caller already has the error.
    void pooled.connection.then(this.#close, () => undefined);
  }
}

async function withinLimit<T>(work: (limit: TimeLimit) => Promise<T>, firstLimitMs: number): Promise<T> {
  const aborter = new AbortController();
  const { signal } = aborter;
  const expiry = new Promise<never>((_, reject) =>
    signal.addEventListener('abort', () => reject(signal.reason as Error)),
  );

  let timer: NodeJS.Timeout | undefined;
  let isOver = false;
  const restart = (limitMs: number): void => {
    clearTimeout(timer);
    if (isOver) return;
    timer = setTimeout(() => aborter.abort(new SendTimeout(`timeout of ${limitMs} ms exceeded`)), limitMs);
  };

  restart(firstLimitMs);
  try {
    return await Promise.race([expiry, work({ signal, restart })]);
  } finally {
    isOver = true;
    clearTimeout(timer);
  }
}
