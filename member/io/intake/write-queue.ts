/**
 * Takes HTTP writes to the intake. They wait here unparsed, and not in the kernel's buffers, so the member knows how
 * far behind it is and can refuse further ones. A write is answered only after every task has its points.
 *
 * Waiting reports from different hosts are parsed together, because a task's cost is mostly for each block, not for
 * each row. So a report may linger briefly for others to arrive.
 */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isTelegraf } from '../../base/influx/telegraf-agent.ts';
import type { Warning } from '../../health/warnings/warning.ts';
import type { WriteBody } from '../../influx/block.ts';
import { noPoints, siftWrite, type SiftedWrite } from '../../influx/line-protocol/bad-lines.ts';
import { newline } from '../../influx/line-protocol/bytes.ts';
import type { LineProtocolParser, ParseRequest } from '../../influx/line-protocol/parse.ts';
import {
  firstHost,
  ResentLines,
  untracked,
  type NewLines,
  type SentWrite,
} from '../../influx/line-protocol/resent-lines.ts';
import type { Statistic } from '../metrics/statistics.ts';
import { sliceMs, type Intake } from './intake.ts';
import { Overload, type WaitingWrite } from './overload.ts';

export type WriteTarget = Pick<ParseRequest, 'database' | 'retentionPolicy' | 'precision'>;

export interface Write extends WriteTarget, SentWrite {
  /**
   * The queue empties this once it is parsed. After writes have had to wait, V8 may allocate these objects in the old
   * generation, where each would keep its body until a full collection.
   */
  body: Uint8Array;
  readonly userAgent: string | undefined;
  /** Whether the valid lines are kept if others are invalid. */
  readonly allowsPartial: boolean;
}

export type WriteErrors = Pick<SiftedWrite, 'error' | 'bad'>;

export interface WriteQueueOptions {
  readonly parser: LineProtocolParser;
  readonly intake: Pick<Intake, 'accept' | 'whenDelivered'>;
  /** Whether a task or a recording reads this measurement. */
  readonly isRead: (database: string, retentionPolicy: string, measurement: string) => boolean;
  /** Called when refusals begin, and again before the tasks get the first points after them. */
  readonly onGap: (database: string, retentionPolicy: string) => void;
  /** Monotonic. */
  readonly nowMs: () => number;
  readonly nowNs: () => bigint;
  /** True while `nowNs` can't be trusted to date points. */
  readonly mustWait: () => boolean;
  readonly waitingBytesLimit: number;
  readonly resentBytesLimit: number;
}

interface Queued extends WaitingWrite {
  readonly write: Write;
  /** Empty unless this is a host's report, which may be parsed together with others. */
  readonly host: string;
  readonly followsGap: boolean;
  /** True while it may be an abandoned resend, whose hang-up has not been read yet. Those come on new connections. */
  awaitsHangUp: boolean;
  readonly resolve: (outcome: Result<WriteErrors, string>) => void;
  readonly reject: (error: unknown) => void;
}

interface Part extends Pick<NewLines, 'noteAnswer'> {
  readonly entry: Queued;
}

/** InfluxDB's subscriptions send this User-Agent. */
const subscriptionAgent = 'InfluxDBClient';
/** Parsing this much takes a few milliseconds. */
const batchBytes = 1024 * 1024;
/** A report lingers for this share of the time that its connection was idle, so a writer in a hurry is hardly slowed. */
const lingerShare = 0.1;
const longestLingerMs = 100;
/** Waiting for more reports than this saves little. */
const enoughReports = 10;
const waitPollMs = 10;
const idleSenderMs = 6 * 3_600_000;
const noBytes = new Uint8Array(0);
const noErrors: WriteErrors = { error: null, bad: [] };

export class WriteQueue {
  private readonly options: WriteQueueOptions;
  private readonly overload: Overload;
  private readonly resent: ResentLines;
  private readonly queued: Queued[] = [];
  /** The databases and policies whose last write was refused. */
  private readonly gaps = new Set<string>();
  /** True while `work` is scheduled, or the intake still has the last batch. */
  private isWorking = false;
  private linger: { readonly untilMs: number; readonly timer: NodeJS.Timeout } | undefined;
  /** When each connection got its last answer. */
  private readonly answeredMs = new WeakMap<object, number>();
  private resentLines = 0;
  private sweptMs: number;

  constructor(options: WriteQueueOptions) {
    this.options = options;
    this.overload = new Overload(options.waitingBytesLimit);
    this.resent = new ResentLines(options.resentBytesLimit);
    this.sweptMs = options.nowMs();
  }

  /** Resolves when the write can be answered. An error means that it was refused as a whole, and may be sent again. */
  add(write: Write): Promise<Result<WriteErrors, string>> {
    const { body, userAgent } = write;
    const sinceMs = this.options.nowMs();
    const refusal = this.overload.refusal(isTelegraf(userAgent), sinceMs);
    if (refusal !== undefined) {
      this.noteRefused(write, lineCount(body));
      return Promise.resolve(err(`this member is overloaded: ${refusal}; try again later`));
    }
    return new Promise((resolve, reject) => {
      const host = isFleetWriter(userAgent) ? firstHost(body) : '';
      const followsGap = this.gaps.size > 0 && this.gaps.delete(placeOf(write));
      const awaitsHangUp = isTelegraf(userAgent) && !this.answeredMs.has(write.connection);
      const entry = { write, sinceMs, bytes: body.length, host, followsGap, awaitsHangUp, resolve, reject };
      if (entry.awaitsHangUp) afterHangUps(() => (entry.awaitsHangUp = false));

      this.queued.push(entry);
      this.overload.noteWaiting(entry);
      if (!this.isWorking) this.scheduleFor(entry);
    });
  }

  /**
   * The fast path, which skips the queue. It declines if a line is invalid or the write must wait its turn. Otherwise it returns
   * undefined if the write can be answered at once.
   */
  addNow(target: WriteTarget, body: Uint8Array): Promise<void> | undefined | 'declined' {
    const { overload } = this;
    const { parser, intake, nowMs } = this.options;
    const sinceMs = nowMs();
    if (overload.refusal(false, sinceMs) !== undefined || this.options.mustWait()) return 'declined';
    if (this.gaps.size > 0 && this.gaps.has(placeOf(target))) return 'declined';
    // It must not overtake a write that its sender has given up on.
    if (this.queued.some(({ host }) => host === '')) return 'declined';
    const parsed = parser.parse(body, this.requestFor(target));
    if (!parsed.ok) return 'declined';
    const pending = intake.accept(parsed.value, target.database, target.retentionPolicy);
    if (pending === undefined) {
      overload.noteAnswered(nowMs() - sinceMs);
      return undefined;
    }
    const waiting = { sinceMs, bytes: body.length };
    overload.noteWaiting(waiting);
    intake.whenDelivered(() => overload.noteDelivered(waiting));
    return pending.then(() => overload.noteAnswered(nowMs() - sinceMs));
  }

  /** Says what is wrong with a body, and passes on none of it. */
  errorIn(target: WriteTarget, body: Uint8Array): string | null {
    return siftWrite(this.options.parser, body, this.requestFor(target)).error;
  }

  noteRefused(target: WriteTarget, points: number): void {
    this.overload.noteRefused(points, this.options.nowMs());
    if (this.gaps.has(placeOf(target))) return;
    this.gaps.add(placeOf(target));
    this.options.onGap(target.database, target.retentionPolicy);
  }

  /** UDP packets don't wait here, but their loss is overload too. */
  noteDropped(packets: number): void {
    this.overload.noteDropped(packets, this.options.nowMs());
  }

  /** Call this about once a second, with the main thread's times since the last call. */
  sample(busyMs: number, idleMs: number): void {
    const nowMs = this.options.nowMs();
    this.overload.sample(busyMs, idleMs, nowMs);
    if (nowMs - this.sweptMs < idleSenderMs) return;
    this.sweptMs = nowMs;
    this.resent.forgetIdleSenders();
  }

  warnings(): readonly Warning[] {
    return this.overload.warnings(this.options.nowMs());
  }

  statistic(): Statistic {
    const statistic = this.overload.statistic();
    return { ...statistic, values: { ...statistic.values, resent_lines: this.resentLines } };
  }

  private scheduleFor({ write, host, sinceMs }: Queued): void {
    const idleMs = sinceMs - (this.answeredMs.get(write.connection) ?? sinceMs);
    const lingerMs = Math.floor(Math.min(lingerShare * idleMs, longestLingerMs));
    if (host === '' || lingerMs === 0 || this.queued.length >= enoughReports) return this.schedule();
    if (this.linger !== undefined && this.linger.untilMs <= sinceMs + lingerMs) return;
    clearTimeout(this.linger?.timer);
    this.linger = { untilMs: sinceMs + lingerMs, timer: setTimeout(this.schedule, lingerMs) };
  }

  private readonly schedule = (): void => {
    clearTimeout(this.linger?.timer);
    this.linger = undefined;
    this.isWorking = this.queued.length > 0;
    if (this.isWorking) setImmediate(this.work);
  };

  private readonly work = (): void => {
    const { intake, nowMs, mustWait } = this.options;
    if (mustWait()) return void setTimeout(this.work, waitPollMs);
    if (this.queued[0]?.awaitsHangUp === true) return afterHangUps(this.work);

    const untilMs = nowMs() + sliceMs;
    let isDelivered = true;
    while (isDelivered && this.queued[0]?.awaitsHangUp === false) {
      const batch = this.queued.splice(0, batchLength(this.queued));
      try {
        this.deliver(batch);
      } catch (error) {
        for (const { reject } of batch) reject(error);
      }
      for (const { write } of batch) write.body = noBytes;
      isDelivered = intake.whenDelivered(() => batch.forEach((entry) => this.overload.noteDelivered(entry)));
      if (nowMs() >= untilMs) break;
    }
    intake.whenDelivered(this.schedule);
  };

  private deliver(batch: readonly Queued[]): void {
    const [first] = batch;
    if (first === undefined) return;
    const { parser, onGap } = this.options;
    const request = this.requestFor(first.write);
    if (first.followsGap) onGap(request.database, request.retentionPolicy);
    const parts = batch.map((entry) => ({ entry, ...this.newLines(entry.write) }));
    const bodies = parts.map(({ rest }) => rest);
    const together = parts.length > 1 ? parser.parseTogether(bodies, request) : undefined;
    if (together?.ok === true) return this.accept(together.value, request, parts, noErrors);
    for (const { entry, rest, dropped, forget, noteAnswer } of parts) {
      const { points, error, bad } = siftWrite(parser, rest, request);
      const isRejected = error !== null && (!entry.write.allowsPartial || points.rowCount === 0);
      if (isRejected) forget();
      const kept = isRejected ? { ...noPoints, invalidLines: points.invalidLines ?? 0 } : points;
      this.accept(kept, request, [{ entry, noteAnswer }], {
        error,
        bad: bad.map((line) => ({ ...line, number: line.number + dropped })),
      });
    }
  }

  private newLines(write: Write): NewLines {
    if (!isTelegraf(write.userAgent)) return untracked(write.body);
    const lines = this.resent.take(write);
    this.resentLines += lines.dropped;
    return lines;
  }

  private accept(points: WriteBody, target: WriteTarget, parts: readonly Part[], errors: WriteErrors): void {
    const answer = (): void => {
      const nowMs = this.options.nowMs();
      for (const { entry, noteAnswer } of parts) {
        const { write, sinceMs, resolve } = entry;
        noteAnswer();
        this.answeredMs.set(write.connection, nowMs);
        this.overload.noteAnswered(nowMs - sinceMs);
        resolve(ok(errors));
      }
    };

    const isFromTelegraf = parts.every(({ entry }) => isTelegraf(entry.write.userAgent));
    const body = { ...points, isFromTelegraf };
    const pending = this.options.intake.accept(body, target.database, target.retentionPolicy);

    const hasTelegraf = parts.some(({ entry }) => isTelegraf(entry.write.userAgent));
    const finish = hasTelegraf ? () => afterHangUps(answer) : answer;
    if (pending === undefined) finish();
    else void pending.then(finish);
  }

  private requestFor({ database, retentionPolicy, precision }: WriteTarget): ParseRequest {
    const isRead = (measurement: string): boolean => this.options.isRead(database, retentionPolicy, measurement);
    return { database, retentionPolicy, precision, nowNs: this.options.nowNs(), isRead };
  }
}

/**
 * Calls `run` once `hasLeft` knows of each hang-up that has reached the system. After a stall, Node reads a request in
 * one turn of the event loop, and the end of its connection only in the next. The answer must wait too: once it has
 * left, a connection that closes proves nothing.
 */
function afterHangUps(run: () => void): void {
  setImmediate(() => setImmediate(run));
}

/** Whether the writer sends hosts' reports. Its writes need the queue, so they never take the fast path. */
export function isFleetWriter(userAgent: string | undefined): boolean {
  return isTelegraf(userAgent) || userAgent === subscriptionAgent;
}

/**
 * How many writes at the head of the queue can be parsed together. One host's writes stay apart, so that every task has
 * seen its earlier report before any task gets the next. Inhibitions depend on that.
 */
function batchLength(queued: readonly Queued[]): number {
  const [first] = queued;
  if (first === undefined || first.host === '') return 1;
  const hosts = new Set<string>();
  let bytes = 0;
  for (const entry of queued) {
    bytes += entry.bytes;
    const fits = entry.host !== '' && !hosts.has(entry.host) && !entry.followsGap && bytes <= batchBytes;
    if (entry.awaitsHangUp) break;
    if (entry !== first && !(fits && haveSameTarget(entry.write, first.write))) break;
    hosts.add(entry.host);
  }
  return hosts.size;
}

function haveSameTarget(a: WriteTarget, b: WriteTarget): boolean {
  return a.database === b.database && a.retentionPolicy === b.retentionPolicy && a.precision === b.precision;
}

function placeOf({ database, retentionPolicy }: WriteTarget): string {
  return `${database}\u0000${retentionPolicy}`;
}

function lineCount(body: Uint8Array): number {
  let count = 0;
  for (let at = 0; at < body.length; at = body.indexOf(newline, at) + 1 || body.length)
    if (body[at] !== newline) count++;
  return count;
}
