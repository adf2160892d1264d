/**
 * Manages the UDFs in `[udf.functions]`. At startup, the member requests each UDF's description, as in 1.5.4. If any
 * UDF fails to respond, the member does not start. After that, every node that uses a UDF gets its own connection.
 */
import { timerMs } from '../../base/time/duration.ts';
import type { UdfFunction } from '../../config/config.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { Millis } from '../../base/time/deadline.ts';
import { UdfConversation, type UdfInstant } from '../../pipeline/nodes/udf/conversation.ts';
import type { UdfInfo } from '../../pipeline/nodes/udf/messages.ts';
import type { UdfConnection, UdfPort, UdfReceiver } from '../../pipeline/ports/udf-port.ts';
import type { Logger } from '../log/log.ts';
import type { OpenUdf, UdfEnds } from './open-udf.ts';
import { UdfProcess } from './udf-process.ts';
import { UdfSocket } from './udf-socket.ts';

/** The grace period at shutdown. A UDF is killed if it is still running this long after its input was closed. */
const lastGraceMs = 5_000;

export interface UdfServiceOptions {
  readonly functions: ReadonlyMap<string, UdfFunction>;
  readonly logger: Logger;
  readonly nowMs: () => Millis;
  readonly wallNs: () => bigint;
}

export class UdfService implements UdfPort {
  /** The UDFs that scripts may use. Populated by `start`. */
  readonly infos = new Map<string, UdfInfo>();
  readonly #options: UdfServiceOptions;
  readonly #open = new Set<OpenUdf>();
  #whenNone: (() => void) | undefined;

  constructor(options: UdfServiceOptions) {
    this.#options = options;
  }

  /** Asks every UDF for its description: its input type, output type and options. */
  async start(): Promise<Result<void, string>> {
    const { functions, logger } = this.#options;
    const asked = await Promise.all([...functions.keys()].map(async (name) => [name, await this.#ask(name)] as const));
    for (const [name, info] of asked) {
      if (!info.ok) return err(`failed to load process info for ${JSON.stringify(name)}: ${info.error}`);
      this.infos.set(name, info.value);
      logger.debug('loaded UDF info', ['udf', name]);
    }
    return ok(undefined);
  }

  open(name: string, receiver: UdfReceiver): Result<UdfConnection, string> {
    const wanted = this.#options.functions.get(name);
    if (wanted === undefined) return err(`no such UDF ${name}`);
    const ends: UdfEnds = {
      killing: (reason) => this.#options.logger.error('killing process', ['udf', name], ['err', reason]),
      gone: () => {
        if (opened.ok) this.#gone(opened.value);
      },
    };
    const opened: Result<OpenUdf, string> =
      wanted.socket === '' ? UdfProcess.start(wanted, receiver, ends) : ok(new UdfSocket(wanted, receiver, ends));
    if (opened.ok) this.#open.add(opened.value);
    return opened;
  }

  /** Number of connections that are still open, including those that are closing. */
  get openCount(): number {
    return this.#open.size;
  }

  /** Closes all connections and waits for them to finish closing. */
  async close(): Promise<void> {
    for (const opened of this.#open) opened.close();
    if (this.#open.size === 0) return;
    const timer = setTimeout(() => {
      for (const opened of this.#open) opened.kill();
    }, lastGraceMs);
    await new Promise<void>((resolve) => (this.#whenNone = resolve));
    clearTimeout(timer);
  }

  #gone(opened: OpenUdf): void {
    this.#open.delete(opened);
    if (this.#open.size === 0) this.#whenNone?.();
  }

  #ask(name: string): Promise<Result<UdfInfo, string>> {
    const { nowMs, wallNs, logger } = this.#options;
    const instant = (): UdfInstant => ({ nowMs: nowMs(), wallNs: wallNs() });
    return new Promise((resolve) => {
      let timer: NodeJS.Timeout | undefined;
      let connection: UdfConnection | undefined;
      const done = (result: Result<UdfInfo, string>): void => {
        clearTimeout(timer);
        conversation.stop();
        connection?.close();
        resolve(result);
      };
      const conversation = new UdfConversation(timeoutMsOf(this.#options.functions.get(name)), {
        write: (bytes) => connection?.write(bytes),
        ready: () => undefined,
        info: (info) => done(ok(info)),
        snapshot: () => undefined,
        data: () => 'received data from a function that was only asked for its info',
        odd: (message, error) => logger.error(message, ['udf', name], ['err', error]),
        failed: (reason) => done(err(reason)),
      });
      const step = (work: () => void): void => {
        work();
        clearTimeout(timer);
        const next = conversation.nextDeadline();
        if (!Number.isFinite(next)) return;
        timer = setTimeout(() => step(() => conversation.wake(instant())), Math.max(0, next - nowMs()));
      };
      const opened = this.open(name, {
        opened: () => step(() => conversation.askInfo(instant())),
        received: (bytes) => step(() => conversation.received(bytes, instant())),
        drained: () => undefined,
        ended: (error) => step(() => conversation.ended(error)),
        logged: (text) => logger.info('UDF log', ['text', text]),
      });
      if (opened.ok) connection = opened.value;
      else done(opened);
    });
  }
}

function timeoutMsOf(of: UdfFunction | undefined): Millis {
  return of === undefined ? 0 : timerMs(of.timeoutNs);
}
