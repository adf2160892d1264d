/**
 * The one way into a lab, for sample data, typed lines, an application's writes and production's data. Each point goes to
 * the store first, and then to the lab's own InfluxDB, or else to every member.
 */
import type { RawWrite, StoredWrite, TimedLines } from '../../../member/api/lab-store.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import type { AskStore } from './store-process.ts';
import { WriteQueue, type Sent } from './write-queue.ts';

export interface Receiver {
  readonly name: string;
  readonly send: (write: TimedLines) => Promise<Sent>;
}

export interface IntakeOptions {
  readonly store: AskStore;
  /** The members that are running or frozen. */
  readonly members: () => readonly Receiver[];
  /** The InfluxDB that the lab has started. One that the user has only named never gets the lab's points. */
  readonly influx: () =>
    | (Receiver & { readonly defaultPolicy: (db: string) => Promise<Result<string, string>> })
    | null;
  readonly onWritten: (counts: StoredWrite['counts']) => void;
  readonly onTrouble: (message: string) => void;
}

interface Recipients {
  /** The members that get the points. If some are left out, the points bypass InfluxDB, which would send them to all. */
  readonly only?: readonly string[];
  /** Whether the members get these points. If not, only queries see them. */
  readonly isForwarded?: (write: TimedLines) => boolean;
}

/** How a write has fared with each receiver, by its name. */
export type Outcomes = ReadonlyMap<string, Promise<Sent>>;

export const isTaken = (sent: Sent): boolean => sent.ok && sent.value.status === 204;

export class Intake {
  readonly #options: IntakeOptions;
  readonly #queues = new Map<string, WriteQueue>();
  #lastTrouble: string | null = null;

  constructor(options: IntakeOptions) {
    this.#options = options;
  }

  get waitingSeconds(): number {
    return [...this.#queues.values()].reduce((sum, queue) => sum + queue.waitingSeconds, 0);
  }

  /** Stores and forwards lines that the lab has made. They don't wait for the store, so no long query delays them. */
  play(write: TimedLines): Outcomes {
    void this.keep(write);
    return this.#forward([write]);
  }

  /** Stores points without forwarding them, so that only queries see them. */
  async keep(write: TimedLines): Promise<void> {
    const kept = await this.#options.store('keep', write);
    const trouble = kept.ok ? kept.value : kept.error;
    if (trouble !== null && trouble !== this.#lastTrouble)
      this.#options.onTrouble(`Queries lack some points: ${trouble.slice(0, 200)}`);
    this.#lastTrouble = trouble;
  }

  /** Stores and then forwards what a user or a task has written. `error` describes an invalid line. */
  async take(
    write: RawWrite,
    { only, isForwarded = () => true }: Recipients = {},
  ): Promise<Result<{ readonly error: string | null; readonly outcomes: Outcomes }, string>> {
    const influx = this.#options.influx();
    const policy = write.rp === '' && influx !== null ? await influx.defaultPolicy(write.db) : ok(write.rp);
    if (!policy.ok) return policy;

    const stored = await this.#options.store('write', { ...write, rp: policy.value });
    if (!stored.ok) return stored;

    const { counts, error, writes } = stored.value;
    this.#options.onWritten(counts);
    return ok({ error, outcomes: this.#forward(writes.filter(isForwarded), only) });
  }

  close(): void {
    for (const queue of this.#queues.values()) queue.clear();
  }

  #forward(writes: readonly TimedLines[], only?: readonly string[]): Outcomes {
    const members = this.#options.members();
    const influx = this.#options.influx();
    this.#dropQueuesExcept(influx === null ? members : [influx, ...members]);

    const chosen = members.filter(({ name }) => only?.includes(name) ?? true);
    const isForAll = chosen.length === members.length;
    const receivers = influx !== null && isForAll ? [influx] : chosen;
    return new Map(receivers.map((receiver) => [receiver.name, this.#sendAll(receiver, writes)]));
  }

  /** A receiver that has gone down misses what was waiting for it. */
  #dropQueuesExcept(present: readonly Receiver[]): void {
    for (const [name, queue] of this.#queues) {
      if (present.some((receiver) => receiver.name === name)) continue;
      queue.clear();
      this.#queues.delete(name);
    }
  }

  async #sendAll({ name, send }: Receiver, writes: readonly TimedLines[]): Promise<Sent> {
    const queue = this.#queues.get(name) ?? new WriteQueue(send);
    this.#queues.set(name, queue);
    const results = await queue.add(writes);
    return results.find((sent) => !isTaken(sent)) ?? ok({ status: 204, body: '' });
  }
}
