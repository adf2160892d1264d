/**
 * The network between simulated members: how a link affects packets, streams and calls. Packets can be lost, delayed,
 * duplicated and reordered. Streams and calls deliver their bytes in order, stall while the link is cut, and may be
 * interrupted.
 */
import { randomBelow, randomFloat, type Random } from '../base/cores/random.ts';
import type { Scheduler } from '../daemon/compose/virtual/scheduler.ts';

/** The behaviour of one direction of a link. */
export interface LinkQuality {
  readonly lossRate: number;
  readonly duplicateRate: number;
  readonly minLatencyMs: number;
  /** Variation in latency, which can reorder packets. */
  readonly jitterMs: number;
}

export const goodLink: LinkQuality = { lossRate: 0, duplicateRate: 0, minLatencyMs: 0.2, jitterMs: 0.8 };

export function isGood({ lossRate, duplicateRate, minLatencyMs, jitterMs }: LinkQuality): boolean {
  return lossRate + duplicateRate === 0 && minLatencyMs + jitterMs <= goodLink.minLatencyMs + goodLink.jitterMs;
}

export class SimNetwork {
  readonly #scheduler: Scheduler;
  readonly #random: Random;
  readonly #cuts = new Set<string>();
  readonly #lastArrival = new Map<string, number>();
  /** Data that is queued, in order, until a cut link heals. */
  readonly #held = new Map<string, { readonly from: string; readonly to: string; readonly waiting: (() => void)[] }>();
  /** What DNS says. */
  readonly #names = new Map<string, string>();
  readonly #vanished = new Set<string>();
  quality: LinkQuality = goodLink;
  /** The fraction of calls and streams that are interrupted partway through. */
  breakRate = 0;

  constructor(scheduler: Scheduler, random: Random) {
    this.#scheduler = scheduler;
    this.#random = random;
  }

  cut(from: string, to: string): void {
    this.#cuts.add(linkName(from, to));
  }

  heal(from: string, to: string): void {
    this.#cuts.delete(linkName(from, to));
    this.#release();
  }

  healAll(): void {
    this.#cuts.clear();
    this.#release();
  }

  /** DNS gives this answer once its caches have expired. */
  point(name: string, host: string, afterMs: number): void {
    if (this.#names.has(name)) this.#scheduler.after(afterMs, () => this.#names.set(name, host));
    else this.#names.set(name, host);
  }

  resolve(nameOrHost: string): string {
    return this.#names.get(nameOrHost) ?? nameOrHost;
  }

  /** Nobody has this IP address any more, so not even a refusal comes back. */
  vanish(host: string): void {
    this.#vanished.add(host);
  }

  isCut(from: string, to: string): boolean {
    return this.#cuts.has(linkName(from, to));
  }

  breaks(): boolean {
    return this.breakRate > 0 && randomFloat(this.#random) < this.breakRate;
  }

  /** Sends a packet, which may arrive once, twice or not at all. */
  packet(from: string, to: string, arrive: () => void): void {
    const { lossRate, duplicateRate } = this.quality;
    if (this.isCut(from, to) || randomFloat(this.#random) < lossRate) return;
    this.#scheduler.after(this.#latencyMs(), arrive);
    if (randomFloat(this.#random) < duplicateRate) this.#scheduler.after(this.#latencyMs() + 5, arrive);
  }

  /** Sends bytes over a connection. They are held while the link is cut, and always arrive in order. */
  inOrder(from: string, to: string, arrive: () => void, random = this.#random): void {
    if (this.#vanished.has(to)) return;
    const link = linkName(from, to);
    if (this.#cuts.has(link)) {
      const held = this.#held.get(link) ?? { from, to, waiting: [] };
      this.#held.set(link, held);
      held.waiting.push(arrive);
      return;
    }
    const atMs = Math.max(
      this.#scheduler.nowMs + this.#latencyMs(random) + this.#retransmission(random),
      this.#lastArrival.get(link) ?? 0,
    );
    this.#lastArrival.set(link, atMs);
    this.#scheduler.at(atMs, arrive);
  }

  #release(): void {
    for (const [link, { from, to, waiting }] of this.#held) {
      if (this.#cuts.has(link)) continue;
      this.#held.delete(link);
      for (const arrive of waiting) this.inOrder(from, to, arrive);
    }
  }

  #latencyMs(random = this.#random): number {
    const { minLatencyMs, jitterMs } = this.quality;
    return minLatencyMs + randomFloat(random) * jitterMs;
  }

  /** Returns the extra delay caused by retransmitting a lost segment, or 0 if none was lost. */
  #retransmission(random: Random): number {
    return randomFloat(random) < this.quality.lossRate ? 200 + randomBelow(random, 200) : 0;
  }
}

function linkName(from: string, to: string): string {
  return `${from} ${to}`;
}
