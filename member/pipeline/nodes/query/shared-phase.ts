/**
 * Runs a roll-up's unaligned query aligned once the member has peers (rule D53). InfluxDB then merges the members' results,
 * because their times are equal. Only the query's machine calls it. Times are in nanoseconds since 1970.
 *
 * A *bridged* query begins its first aligned range where the last unaligned one has ended, on whichever member that was.
 */
import type { MachineContext } from '../../engine/machine.ts';
import { truncateNs } from '../../engine/times.ts';
import type { QueryTimer } from './query-timer.ts';
import type { RangeSettings, SavedSchedule } from './saved-schedule.ts';

export type PhaseSharing = 'plain' | 'bridged';

const nsPerMs = 1_000_000n;

export class SharedPhase {
  readonly #context: MachineContext;
  readonly #node: RangeSettings;
  readonly #timer: QueryTimer;
  /** Undefined unless the query is bridged. */
  readonly #saved: SavedSchedule | undefined;
  /** When the last run was due that had a phase of its own, here or on another member. Undefined if none is known. */
  #unalignedTickNs: bigint | undefined;
  #hasAskedPeers = false;
  #isStopped = false;

  /** Call this before the timer starts. */
  constructor(context: MachineContext, node: RangeSettings, timer: QueryTimer, saved: SavedSchedule | undefined) {
    this.#context = context;
    this.#node = node;
    this.#timer = timer;
    this.#saved = saved;

    const due = saved?.read();
    this.#unalignedTickNs = due && due.dueNs - node.everyNs;
  }

  /** Starts the timer. Returns when the last unaligned run was due, if the task's earlier run has saved that. */
  start(): bigint | undefined {
    if (this.#isClustered()) this.#timer.align();
    else this.#timer.start();

    this.#save(false);
    return this.#unalignedTickNs;
  }

  /** The timer has a run for `dueNs`. Calls `run` with the time that it gets, unless another member has made it. */
  place(dueNs: bigint, run: (tickNs: bigint) => void): void {
    const isBridged = this.#saved !== undefined;
    const hasJoined = !this.#timer.isAligned && this.#isClustered();
    if (hasJoined) this.#timer.align();

    if (!this.#timer.isAligned) this.#unalignedTickNs = dueNs;
    else if (isBridged && !this.#hasAskedPeers)
      return this.#bridge(truncateNs(dueNs, this.#node.everyNs), hasJoined, run);

    this.#save(false);
    run(dueNs);
  }

  /** How much data a run reads, if it is the first aligned one and must leave out a part. */
  shortPeriodNs(tickNs: bigint): bigint | undefined {
    if (this.#saved === undefined || !this.#timer.isAligned || this.#unalignedTickNs === undefined) return undefined;

    // The other members know that time only in whole milliseconds.
    const leftNs = tickNs - truncateNs(this.#unalignedTickNs, nsPerMs);
    return leftNs > 0n && leftNs < this.#node.periodNs ? leftNs : undefined;
  }

  /** Call this before the timer stops. */
  stop(): void {
    this.#save(true);
    this.#isStopped = true;
  }

  /**
   * Makes the first aligned run. A member that ran alone until lately may have written a part of its range. If this one
   * `hasJoined` only since its last run, the others may have written all of it.
   */
  #bridge(tickNs: bigint, hasJoined: boolean, run: (tickNs: bigint) => void): void {
    const { environment, outside, name } = this.#context;
    this.#hasAskedPeers = true;

    const onAnswers = (duesMs: readonly number[]): void => {
      const ticksNs = duesMs.map((dueMs) => BigInt(Math.floor(dueMs)) * nsPerMs - this.#node.everyNs);
      for (const ns of ticksNs) if (ns < tickNs && ns > (this.#unalignedTickNs ?? 0n)) this.#unalignedTickNs = ns;
      this.#save(false);

      const isMade = hasJoined && this.shortPeriodNs(tickNs) === undefined && ticksNs.some((ns) => ns >= tickNs);
      if (!isMade) run(tickNs);
    };

    environment.live?.peers.askNextDue(name, (duesMs) => {
      if (!this.#isStopped) outside(() => onAnswers(duesMs));
    });
  }

  /** The row is needed until the range that follows the last unaligned run has been read. */
  #save(isStopping: boolean): void {
    const lastNs = this.#unalignedTickNs;
    const isBridgeAhead = !this.#timer.isAligned || this.shortPeriodNs(this.#timer.nextDueNs() ?? 0n) !== undefined;
    const isNeeded = lastNs !== undefined && isBridgeAhead;
    this.#saved?.write(isNeeded ? { dueNs: lastNs + this.#node.everyNs, isOwed: false } : undefined, isStopping);
  }

  #isClustered(): boolean {
    return this.#context.environment.live?.cluster.isClustered() === true;
  }
}
