/**
 * Follows how busy a member is and which writes wait, and decides when further writes are refused. The caller passes in
 * every time, in monotonic milliseconds.
 */
import { warning, type Warning } from '../../health/warnings/warning.ts';
import type { Statistic } from '../metrics/statistics.ts';

/** Telegraf gives up on a write after this long, and sends it again later. */
const lateMs = 5_000;
/** Fewer late writes are no overload: a few writers that wait for their answers slow down by themselves. */
const mostLateWrites = 16;
/** What a waiting request needs beside its body. */
const requestBytes = 4_000;

/** The member is judged over this span, so that a short burst is no overload. */
const spanMs = 30_000;
/** One long stall, such as a suspended machine, counts for no more than this. */
const longestSampleMs = 10_000;
const slowWaitMs = 2_000;
/** The shares of the span above which a warning begins, and below which it ends. */
const busyShares = { begin: 0.8, end: 0.7 };
const slowShares = { begin: 0.5, end: 0.1 };
/** The warning about refused writes or dropped packets ends this long after the last one. */
const recentMs = 300_000;
const moreCpu = 'give it more CPU, send fewer points, or split the hosts between members';

export interface WaitingWrite {
  readonly sinceMs: number;
  readonly bytes: number;
}

interface Sample {
  readonly ms: number;
  readonly busyShare: number;
  readonly longestWaitMs: number;
}

export class Overload {
  private readonly bytesLimit: number;
  /** Oldest first. */
  private readonly waiting: WaitingWrite[] = [];
  private waitingBytes = 0;
  private readonly samples: Sample[] = [];
  private longestWaitMs = 0;
  private isBusy = false;
  private isSlow = false;
  private refusedAtMs = Number.NEGATIVE_INFINITY;
  private droppedAtMs = Number.NEGATIVE_INFINITY;
  private readonly totals = { answered: 0, waitMs: 0, busyMs: 0, refused: 0, refusedPoints: 0, droppedPackets: 0 };

  constructor(bytesLimit: number) {
    this.bytesLimit = bytesLimit;
  }

  /** Why a new write must be refused, if it must. One that may not be retried is refused only for lack of memory. */
  refusal(isRetried: boolean, nowMs: number): string | undefined {
    const { waiting, waitingBytes } = this;
    if (waitingBytes > this.bytesLimit) return `${Math.round(waitingBytes / 1e6)} MB of writes are waiting`;
    if (!isRetried || waiting.length <= mostLateWrites) return undefined;
    const isLate = nowMs - (waiting[mostLateWrites]?.sinceMs ?? nowMs) > lateMs;
    return isLate ? `${waiting.length} writes are waiting, some for more than ${lateMs / 1000} s` : undefined;
  }

  noteWaiting(write: WaitingWrite): void {
    this.waiting.push(write);
    this.waitingBytes += write.bytes + requestBytes;
  }

  /**
   * Every task has the write's points. One task's backlog may still hold back the answer, but that must not take the
   * data away from the others.
   */
  noteDelivered(write: WaitingWrite): void {
    this.waiting.splice(this.waiting.indexOf(write), 1);
    this.waitingBytes -= write.bytes + requestBytes;
  }

  noteAnswered(waitMs: number): void {
    this.totals.answered++;
    this.totals.waitMs += waitMs;
    this.longestWaitMs = Math.max(this.longestWaitMs, waitMs);
  }

  noteRefused(points: number, nowMs: number): void {
    this.totals.refused++;
    this.totals.refusedPoints += points;
    this.refusedAtMs = nowMs;
  }

  noteDropped(packets: number, nowMs: number): void {
    this.totals.droppedPackets += packets;
    this.droppedAtMs = nowMs;
  }

  /** Call this about once a second, with the main thread's times since the last call. */
  sample(busyMs: number, idleMs: number, nowMs: number): void {
    const { samples } = this;
    const ms = Math.max(1, busyMs + idleMs);
    const waitMs = Math.max(this.longestWaitMs, nowMs - (this.waiting[0]?.sinceMs ?? nowMs));
    samples.push({ ms: Math.min(ms, longestSampleMs), busyShare: busyMs / ms, longestWaitMs: waitMs });
    while (this.sum(() => 1) - (samples[0]?.ms ?? 0) >= spanMs) samples.shift();
    this.longestWaitMs = 0;
    this.totals.busyMs += busyMs;
    this.isBusy = this.mean((one) => one.busyShare) > busyShares[this.isBusy ? 'end' : 'begin'];
    this.isSlow =
      this.mean((one) => Number(one.longestWaitMs > slowWaitMs)) > slowShares[this.isSlow ? 'end' : 'begin'];
  }

  warnings(nowMs: number): readonly Warning[] {
    const found: Warning[] = [];
    if (this.isBusy || this.isSlow) {
      const percent = Math.round(100 * this.mean((one) => one.busyShare));
      const seconds = (Math.max(...this.samples.map((one) => one.longestWaitMs)) / 1000).toFixed(1);
      const figures = `it was busy for ${percent}% of the last ${spanMs / 1000} s, and writes waited up to ${seconds} s`;
      const advice = this.isBusy ? moreCpu : 'look for a task that waits for a slow service';
      found.push(
        warning('member-busy', [], 'this member can barely keep up with its points', `: ${figures}; ${advice}`),
      );
    }
    if (nowMs - this.refusedAtMs < recentMs) {
      const rest = `: ${this.totals.refused} since its start; ${moreCpu}`;
      found.push(warning('writes-refused', [], 'this member is overloaded, and has refused writes', rest));
    }
    if (nowMs - this.droppedAtMs < recentMs) {
      const rest = `: ${this.totals.droppedPackets} since its start; raise the listener's buffer, or write over HTTP`;
      found.push(warning('packets-dropped', [], 'this member has dropped UDP packets', rest));
    }
    return found;
  }

  statistic(): Statistic {
    const { answered, waitMs, busyMs, refused, refusedPoints, droppedPackets } = this.totals;
    const times = { busy_ms: Math.round(busyMs), wait_ms: Math.round(waitMs) };
    const losses = { refused, refused_points: refusedPoints, dropped_packets: droppedPackets };
    return {
      name: 'write_queue',
      tags: {},
      values: { ...times, answered, waiting: this.waiting.length, ...losses },
    };
  }

  private mean(valueOf: (sample: Sample) => number): number {
    const sampledMs = this.sum(() => 1);
    return this.sum(valueOf) / Math.max(spanMs, sampledMs);
  }

  private sum(valueOf: (sample: Sample) => number): number {
    return this.samples.reduce((sum, one) => sum + one.ms * valueOf(one), 0);
  }
}
