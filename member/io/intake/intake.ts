/**
 * All points pass through here on their way to the tasks, whatever their source. Write bodies are processed in arrival
 * order, one task at a time, and in slices if the task has alerts. The intake yields to the event loop every few
 * milliseconds, so that alerts, pings and gossip are not delayed. A writer gets its response once every task has
 * accepted the body and no task's backlog is too large.
 *
 * Points that tasks write back have a separate queue and are never delivered while a task is executing. As a result,
 * tasks that send points to each other in a loop neither recurse nor block other tasks. The two queues take turns, and
 * external writers wait while write-back traffic is heavy. A body that has been written back more times than there are
 * tasks must be in a loop. Once the queue is long, such points are rejected, because they would exhaust memory.
 */
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { WriteBody } from '../../influx/block.ts';
import { noPoints } from '../../influx/line-protocol/bad-lines.ts';
import { defaultPolicy, inDefaultPolicy } from '../../pipeline/default-policy.ts';
import type { Bookmark } from '../../pipeline/engine/slices.ts';
import { backlogLimit, type TaskRunner } from '../../tasks/task-runner.ts';
import type { Statistic } from '../metrics/statistics.ts';
import { FuturePoints } from './future-points.ts';
import { UnreadPoints } from './unread-points.ts';

/**
 * Where points come from: `write_points` for clients and tasks, `stats` for the member's own statistics. The names are
 * the same as in 1.5.4.
 */
export type IntakeWay = 'write_points' | 'stats';

export interface IntakeOptions {
  readonly runner: TaskRunner;
  /** Monotonic milliseconds. */
  readonly now: () => number;
  readonly wallMs: () => number;
  /** Called for all points that arrive, even if no task reads them. */
  readonly received: (points: number, db: string, rp: string) => void;
  /** Called for the points that clients write, before the tasks get them. */
  readonly written: (db: string, rp: string, body: WriteBody) => void;
  /** Receives every body unmodified, even if no task reads it. */
  readonly tap: (body: WriteBody) => void;
  /** Called after tasks have received data, because a task may have failed or its next deadline may have changed. */
  readonly settled: () => void;
}

export const sliceMs = 5;
const backlogPollMs = 5;
/**
 * Limits on the number of queued rows that tasks have written back as input for other tasks. Above `circlingLimit`,
 * only rows that are going round a loop of tasks are rejected. Above `returningLimit`, every written-back row is
 * rejected.
 */
const circlingLimit = 5_000;
const returningLimit = 4_000_000;

interface Waiting {
  readonly body: WriteBody;
  readonly db: string;
  readonly rp: string;
  /** Chosen when its delivery begins, because the tasks may change while it waits. */
  targets: readonly string[] | undefined;
  /**
   * The length of the chain of tasks that produced this body. For example, it is 2 if task A wrote points back, and
   * task B read those points and produced this body.
   */
  readonly hops: number;
  /** The index of the target that is next, and where it has stopped. */
  next: number;
  readonly bookmark: Bookmark;
  readonly done: () => void;
}

export class Intake {
  readonly unread: UnreadPoints;
  readonly future = new FuturePoints(() => this.options.wallMs());
  private readonly options: IntakeOptions;
  private readonly outside: Waiting[] = [];
  private readonly returning: Waiting[] = [];
  private readonly arrivals: Record<IntakeWay, number> = { write_points: 0, stats: 0 };
  private invalidLines = 0;
  private returningRows = 0;
  private isScheduled = false;
  private isOutsideNext = true;
  private isStarting = false;
  /** The `Waiting.hops` value of the write body that is currently being delivered to tasks. */
  private hops = 0;

  constructor(options: IntakeOptions) {
    this.options = options;
    this.unread = new UnreadPoints(options.runner, options.now);
  }

  /** The number of write bodies that are queued for delivery to tasks. */
  get waiting(): number {
    return this.outside.length + this.returning.length;
  }

  /**
   * Accepts the points of one write. Returns a promise that resolves once all tasks have processed them, or undefined
   * if they already have.
   */
  readonly accept = (
    body: WriteBody,
    db: string,
    rp: string,
    way: IntakeWay = 'write_points',
  ): Promise<void> | undefined => {
    this.invalidLines += body.invalidLines ?? 0;
    if (body.rowCount === 0) return undefined;
    if (rp === '') return this.acceptWithoutPolicy(body, db, way);

    this.note(body, db, rp, way);
    this.inspect(body, db, rp, way);
    return this.enter(body, db, rp, way);
  };

  /** Gives the points to the tasks that read `autogen`, and then to those that read the empty policy. */
  private acceptWithoutPolicy(body: WriteBody, db: string, way: IntakeWay): Promise<void> | undefined {
    const { runner, tap } = this.options;
    const named = inDefaultPolicy(body);
    this.note(named, db, defaultPolicy, way);
    tap(body);
    this.inspect(body, db, '', way);
    const pending = this.enter(named, db, defaultPolicy, way);

    const isEmptyPolicyRead = runner.hasTargets(db, '');
    if (isEmptyPolicyRead) runner.countIngress(body, db, '');
    // Bodies are delivered in order, so the second promise covers the first.
    return isEmptyPolicyRead || this.isStarting ? (this.enter(body, db, '', way) ?? pending) : pending;
  }

  /** Looks for points that no task reads, or that are dated in the future. */
  private inspect(body: WriteBody, db: string, rp: string, way: IntakeWay): void {
    if (this.isStarting || this.unread.isRead(db, rp)) this.future.check(body);
    else if (way === 'write_points') this.unread.count(body.rowCount, db, rp, this.options.now());
  }

  /** Delivers the body at once if nothing else waits, or else queues it. */
  private enter(body: WriteBody, db: string, rp: string, way: IntakeWay): Promise<void> | undefined {
    if (way === 'write_points') this.options.written(db, rp, body);
    const entry: Waiting = {
      body,
      db,
      rp,
      targets: undefined,
      hops: 0,
      next: 0,
      bookmark: { rest: [] },
      done: () => undefined,
    };
    const until = this.options.now() + sliceMs;
    if (this.outside.length === 0 && !this.isStarting && !this.isHeld() && this.deliver(entry, until)) {
      if (this.returning.length > 0) this.work(until);
      else this.options.settled();
      return this.isCalm() ? undefined : new Promise(this.whenCalm);
    }
    return new Promise((resolve) => {
      this.outside.push({ ...entry, done: () => this.whenCalm(resolve) });
      this.schedule();
    });
  }

  /** Keeps all points until the member's tasks have started, so that the last task gets them too. */
  async holdDuring(start: () => Promise<void>): Promise<void> {
    this.isStarting = true;
    try {
      await start();
    } finally {
      this.isStarting = false;
      this.schedule();
    }
  }

  /** Calls `done` once the tasks have all bodies that were accepted so far. Returns true if that was at once. */
  whenDelivered(done: () => void): boolean {
    const isDelivered = this.outside.length === 0;
    if (isDelivered) done();
    else
      this.outside.push({
        body: noPoints,
        db: '',
        rp: '',
        targets: [],
        hops: 0,
        next: 0,
        bookmark: { rest: [] },
        done,
      });
    return isDelivered;
  }

  /** Accepts points that a task writes back, all for one database and retention policy. Safe to call from a task. */
  readonly loopBack = (body: WriteBody): Result<void, string> => {
    const [block] = body.blocks;
    if (block === undefined || body.rowCount === 0) return ok(undefined);
    const hops = this.hops + 1;
    const refusal = this.refusal(hops);
    if (refusal !== undefined) return err(refusal);
    const { database, retentionPolicy } = block;
    this.note(body, database, retentionPolicy, 'write_points');
    if (!this.isStarting && !this.options.runner.hasTargets(database, retentionPolicy)) return ok(undefined);
    this.returning.push({
      body,
      db: database,
      rp: retentionPolicy,
      targets: undefined,
      hops,
      next: 0,
      bookmark: { rest: [] },
      done: () => undefined,
    });
    this.returningRows += body.rowCount;
    this.schedule();
    return ok(undefined);
  };

  /** Resolves when the queues are empty or the timeout expires. */
  readonly drained = async (limitMs: number): Promise<void> => {
    const until = this.options.now() + limitMs;
    while (this.waiting > 0 && this.options.now() < until)
      await new Promise((resolve) => setTimeout(resolve, backlogPollMs));
  };

  /** The total number of points received so far from the given source. */
  readonly arrived = (way: IntakeWay): number => this.arrivals[way];

  statistics(): readonly Statistic[] {
    return [{ name: 'writes', tags: {}, values: { invalid_lines: this.invalidLines } }, ...this.unread.statistics()];
  }

  private note(body: WriteBody, db: string, rp: string, way: IntakeWay): void {
    this.arrivals[way] += body.rowCount;
    this.options.runner.countIngress(body, db, rp);
    this.options.received(body.rowCount, db, rp);
    this.options.tap(body);
  }

  private refusal(hops: number): string | undefined {
    const rows = this.returningRows;
    if (rows < circlingLimit) return undefined;
    if (hops > this.options.runner.executingIds().length)
      return `tasks write points to each other in a loop, and ${rows} points are already waiting`;
    return rows >= returningLimit ? `${rows} points are already waiting` : undefined;
  }

  /** Returns true once the entry has been delivered to all its target tasks. */
  private deliver(entry: Waiting, until: number): boolean {
    const { runner, now } = this.options;
    const targets = (entry.targets ??= runner.beginWrite(entry.db, entry.rp, entry.body, now()));
    this.hops = entry.hops;
    while (entry.next < targets.length) {
      const target = targets[entry.next];
      if (target !== undefined) runner.deliver(target, entry.body, entry.bookmark);
      if (entry.bookmark.rest.length === 0) entry.next++;
      if (entry.next < targets.length && now() >= until) break;
    }
    this.hops = 0;
    return entry.next >= targets.length;
  }

  private readonly work = (until: number): void => {
    if (this.isStarting) return;
    const isBackedUp = this.returning.length > 0 && this.isBackedUp();
    for (;;) {
      const queue = this.nextQueue(isBackedUp);
      const entry = queue[0];
      if (entry === undefined || !this.deliver(entry, until)) break;
      queue.shift();
      if (queue === this.returning) this.returningRows -= entry.body.rowCount;
      entry.done();
      if (this.options.now() >= until) break;
    }
    if (this.nextQueue(isBackedUp).length > 0) this.schedule();
    else if (this.returning.length > 0) this.schedule(backlogPollMs);
    this.options.settled();
  };

  /** Returns the queue to process next, or an empty list if nothing may be processed now. */
  private nextQueue(isBackedUp: boolean): Waiting[] {
    const { outside, returning } = this;
    if (returning.length === 0) return outside;
    if (isBackedUp) return this.isHeld() ? [] : outside;
    if (outside.length === 0 || this.isHeld()) return returning;
    this.isOutsideNext = !this.isOutsideNext;
    return this.isOutsideNext ? outside : returning;
  }

  /** Continues on the next turn of the event loop, or after `delayMs` if the tasks' backlog must shrink first. */
  private schedule(delayMs = 0): void {
    if (this.isScheduled) return;
    this.isScheduled = true;
    const resume = (): void => {
      this.isScheduled = false;
      this.work(this.options.now() + sliceMs);
    };
    if (delayMs === 0) setImmediate(resume);
    else setTimeout(resume, delayMs);
  }

  private isBackedUp(): boolean {
    return this.options.runner.backlog() > backlogLimit;
  }

  /** Whether external writers must wait because too many points that tasks wrote back are still queued. */
  private isHeld(): boolean {
    return this.returningRows > backlogLimit;
  }

  private isCalm(): boolean {
    return !this.isBackedUp() && !this.isHeld();
  }

  private readonly whenCalm = (resolve: () => void): void => {
    if (this.isCalm()) resolve();
    else setTimeout(() => this.whenCalm(resolve), backlogPollMs);
  };
}
