/**
 * Finds the last run that was due while a standalone member was down (rule D47). That run is *owed* until the query's machine
 * gives it a last chance. In a cluster, the other members have made it. Times are in nanoseconds since 1970.
 *
 * After a crash, a rule gets that chance only if its runs are at least five minutes apart. Other rules save their
 * schedule only when they stop, to spare the disk.
 */
import type { PipelineEnvironment } from '../../environment.ts';
import type { QueryTimer } from './query-timer.ts';
import type { SavedSchedule } from './saved-schedule.ts';

export class OwedRun {
  readonly #environment: PipelineEnvironment;
  readonly #timer: QueryTimer;
  readonly #saved: SavedSchedule;
  /** When the owed run was due. Undefined if none is owed. */
  #tickNs: bigint | undefined;

  constructor(environment: PipelineEnvironment, timer: QueryTimer, saved: SavedSchedule) {
    this.#environment = environment;
    this.#timer = timer;
    this.#saved = saved;
  }

  get isOwed(): boolean {
    return this.#tickNs !== undefined;
  }

  /** Call this once the timer has started. Returns when the owed run was due, if there is one. */
  start(): bigint | undefined {
    this.#tickNs = this.#findMissed();
    this.#save(this.#timer.nextDueNs(), false);
    return this.#tickNs;
  }

  /** Call this when the owed run is sent, and whenever another run is due. */
  settle(): void {
    this.#tickNs = undefined;
    this.#save(this.#timer.nextDueNs(), false);
  }

  /** Call this before the timer stops. `cutOffNs` is the time of a run that is cancelled, and has passed nothing on. */
  stop(cutOffNs: bigint | undefined): void {
    this.#save(cutOffNs ?? this.#timer.nextDueNs(), true);
  }

  #findMissed(): bigint | undefined {
    const { clock, startsWithMember = false } = this.#environment;
    const saved = this.#saved.read();
    const wallNs = clock.wallNs();
    if (saved === undefined || saved.dueNs > wallNs || this.#isClustered()) return undefined;

    // A run that was due while the task was disabled was not meant to be made.
    const tickNs = this.#timer.lastDueNs(saved.dueNs, wallNs);
    const isStillOwed = saved.isOwed && tickNs === saved.dueNs;
    return startsWithMember || isStillOwed ? tickNs : undefined;
  }

  #save(nextNs: bigint | undefined, isStopping: boolean): void {
    const dueNs = this.#isClustered() ? undefined : (this.#tickNs ?? nextNs);
    this.#saved.write(dueNs === undefined ? undefined : { dueNs, isOwed: this.isOwed }, isStopping);
  }

  #isClustered(): boolean {
    return this.#environment.live?.cluster.isClustered() === true;
  }
}
