/**
 * Runs several gossip state machines on a simulated network. Time jumps straight to the next delivery or deadline.
 * Events due at the same time run in the order they were added, and a seed determines all random choices. Packets can
 * be lost or delayed, links can be cut, and members can be killed, paused and resumed.
 */
import { never, type Millis } from '../../base/time/deadline.ts';
import { randomBelow, randomFloat, seededRandom, type Random } from '../../base/cores/random.ts';
import type { GossipObservation } from '../../base/cores/observation.ts';
import { createGossip, type Gossip } from '../gossip.ts';
import type { Endpoint, GossipCommand, GossipInput, StreamId } from '../input.ts';
import type { GossipOptions } from '../options.ts';
import type { GossipEvent, GossipMember, GossipOutput, GossipReply } from '../output.ts';
import { lanSettings } from '../settings.ts';
import type { Result } from '../../base/errors/result.ts';
import { nilBytes } from '../wire/bytes.ts';

/** One member's end of a stream. */
interface StreamEnd {
  readonly member: VirtualMember;
  readonly stream: StreamId;
}

export interface NetworkOptions {
  readonly seed: number;
  /** The fraction of packets that are lost, from 0 to 1. */
  readonly loss?: number;
}

export class VirtualMember {
  readonly endpoint: Endpoint;
  readonly gossip: Gossip;
  readonly events: { readonly atMs: Millis; readonly event: GossipEvent }[] = [];
  readonly observations: { readonly atMs: Millis; readonly observation: GossipObservation }[] = [];
  readonly replies = new Map<number, Result<GossipReply, string>>();
  state: 'running' | 'paused' | 'dead' = 'running';
  /** Inputs that arrived while the member was paused. */
  readonly backlog: GossipInput[] = [];
  scheduledWakeMs: Millis = never;

  constructor(endpoint: Endpoint, gossip: Gossip) {
    this.endpoint = endpoint;
    this.gossip = gossip;
  }

  get name(): string {
    return this.gossip.name;
  }

  /** Statuses by name, as this member sees them. */
  view(): Record<string, GossipMember['status']> {
    return Object.fromEntries(this.gossip.members().map((member) => [member.name, member.status]));
  }

  /** Returns the time at which this member first reported a `kind` event for `name`, at or after `sinceMs`. */
  firstEvent(kind: 'join' | 'leave' | 'update', name: string, sinceMs: Millis = 0): Millis | undefined {
    return this.events.find(({ atMs, event }) => atMs >= sinceMs && event.kind === kind && event.member.name === name)
      ?.atMs;
  }
}

export class VirtualNetwork {
  nowMs: Millis = 0;
  readonly members: VirtualMember[] = [];
  readonly #random: Random;
  readonly #loss: number;
  readonly #queue: { readonly atMs: Millis; readonly run: () => void }[] = [];
  readonly #streams = new Map<string, StreamEnd>();
  readonly #streamArrivals = new Map<string, Millis>();
  readonly #hosts = new Map<string, readonly string[]>();
  readonly #cuts = new Set<string>();
  #accepted = 0;
  #requests = 0;

  constructor(options: NetworkOptions) {
    this.#random = seededRandom(options.seed);
    this.#loss = options.loss ?? 0;
  }

  /** Starts a member on a new port. To reuse a dead member's port, pass its address as `advertise`. */
  start(name: string, changes: Partial<GossipOptions> = {}): VirtualMember {
    const advertise = changes.advertise ?? { host: '127.0.0.1', port: 10_000 + this.members.length };
    const random = seededRandom(this.#random.nextUint32());
    const gossip = createGossip({ name, advertise, meta: nilBytes, settings: lanSettings, random, ...changes });
    const member = new VirtualMember(advertise, gossip);
    this.members.push(member);
    this.#step(member, { kind: 'start' });
    return member;
  }

  /**
   * Starts members `m1` … `mN` at short intervals, then tells them to join through `m1`. Does not wait for the joins to
   * finish.
   */
  startCluster(size: number, changes: Partial<GossipOptions> = {}): readonly VirtualMember[] {
    const started = Array.from({ length: size }, (_, index) => {
      this.runFor(randomBelow(this.#random, 50));
      return this.start(`m${index + 1}`, changes);
    });
    const [first, ...others] = started;
    if (first !== undefined) for (const member of others) this.join(member, first);
    return started;
  }

  join(member: VirtualMember, through: VirtualMember): number {
    return this.command(member, { kind: 'join', addresses: [`${through.endpoint.host}:${through.endpoint.port}`] });
  }

  /** Sends a command to a member. Returns the request number, which identifies the reply. */
  command(member: VirtualMember, command: GossipCommand): number {
    const request = ++this.#requests;
    this.#deliver(member, { kind: 'command', request, command });
    return request;
  }

  /** Terminates the member without warning and closes its port, like a killed process. */
  kill(member: VirtualMember): void {
    member.state = 'dead';
    for (const [key, far] of this.#streams) {
      if (key.startsWith(`${this.members.indexOf(member)}/`))
        this.#later(() => this.#deliver(far.member, { kind: 'stream-failed', stream: far.stream, reason: 'reset' }));
    }
  }

  /** Pauses the member, as SIGSTOP would. Its sockets keep receiving data, but nothing is processed. */
  pause(member: VirtualMember): void {
    member.state = 'paused';
  }

  resume(member: VirtualMember): void {
    member.state = 'running';
    for (const happening of member.backlog.splice(0)) this.#step(member, happening);
    this.#step(member, { kind: 'wake' });
  }

  /** Blocks one direction between two members. The opposite direction still works. */
  cut(from: VirtualMember, to: VirtualMember): void {
    this.#cuts.add(`${from.endpoint.port}>${to.endpoint.port}`);
  }

  heal(): void {
    this.#cuts.clear();
  }

  nameHost(host: string, addresses: readonly string[]): void {
    this.#hosts.set(host, addresses);
  }

  runFor(durationMs: number): void {
    this.runUntil(() => false, durationMs);
  }

  /** Runs until the condition holds. Returns how long that took, or null if the limit was reached first. */
  runUntil(holds: () => boolean, limitMs: number): number | null {
    const startMs = this.nowMs;
    const endMs = startMs + limitMs;
    while (!holds()) {
      const next = this.#queue[0];
      if (next === undefined || next.atMs > endMs) {
        this.nowMs = endMs;
        return null;
      }
      this.#queue.shift();
      this.nowMs = Math.max(this.nowMs, next.atMs);
      next.run();
    }
    return this.nowMs - startMs;
  }

  #step(member: VirtualMember, happening: GossipInput): void {
    for (const output of member.gossip.step(happening, { nowMs: this.nowMs, wallMs: this.nowMs }))
      this.#carryOut(member, output);
    const deadlineMs = member.gossip.nextDeadline();
    if (deadlineMs >= member.scheduledWakeMs) return;
    member.scheduledWakeMs = deadlineMs;
    this.#at(deadlineMs, () => {
      member.scheduledWakeMs = never;
      if (member.state === 'running') this.#step(member, { kind: 'wake' });
    });
  }

  #deliver(member: VirtualMember, happening: GossipInput): void {
    if (member.state === 'running') this.#step(member, happening);
    else if (member.state === 'paused') member.backlog.push(happening);
  }

  #carryOut(member: VirtualMember, output: GossipOutput): void {
    switch (output.kind) {
      case 'send-packet':
        this.#sendPacket(member, output.to, output.bytes);
        return;
      case 'dial-stream':
        this.#dial(member, output.stream, output.to);
        return;
      case 'write-stream':
        this.#onStream(member, output.stream, (far) => ({
          kind: 'stream-bytes',
          stream: far.stream,
          bytes: output.bytes.slice(),
        }));
        return;
      case 'close-stream':
        this.#onStream(member, output.stream, (far) => ({ kind: 'stream-ended', stream: far.stream }));
        return;
      case 'abort-stream':
        this.#onStream(member, output.stream, (far) => ({
          kind: 'stream-failed',
          stream: far.stream,
          reason: 'reset',
        }));
        return;
      case 'resolve-host': {
        const hosts = this.#hosts.get(output.host) ?? [];
        const error = hosts.length > 0 ? null : 'no such host';
        this.#later(() => this.#deliver(member, { kind: 'host-resolved', query: output.query, hosts, error }));
        return;
      }
      case 'event':
        member.events.push({ atMs: this.nowMs, event: output.event });
        return;
      case 'observation':
        member.observations.push({ atMs: this.nowMs, observation: output.observation });
        return;
      case 'reply':
        member.replies.set(output.request, output.result);
        return;
    }
  }

  #sendPacket(from: VirtualMember, to: Endpoint, bytes: Uint8Array): void {
    const target = this.#listening(to);
    if (target === undefined || this.#isCut(from, target) || randomFloat(this.#random) < this.#loss) return;
    const packet: GossipInput = { kind: 'packet', from: from.endpoint, bytes: bytes.slice() };
    this.#later(() => this.#deliver(target, packet));
  }

  #dial(member: VirtualMember, stream: StreamId, to: Endpoint): void {
    const target = this.#listening(to);
    if (target === undefined) {
      this.#later(() => this.#deliver(member, { kind: 'stream-failed', stream, reason: 'connection refused' }));
    } else if (!this.#isCut(member, target) && !this.#isCut(target, member)) {
      const accepted: StreamId = `accepted-${++this.#accepted}`;
      this.#streams.set(this.#key(member, stream), { member: target, stream: accepted });
      this.#streams.set(this.#key(target, accepted), { member, stream });
      this.#later(() => {
        this.#deliver(target, { kind: 'stream-accepted', stream: accepted, from: member.endpoint });
        this.#deliver(member, { kind: 'stream-connected', stream });
      });
    }
  }

  /** Stream chunks arrive in the order they were sent. If the link is cut, they never arrive. */
  #onStream(near: VirtualMember, stream: StreamId, happening: (far: StreamEnd) => GossipInput): void {
    const key = this.#key(near, stream);
    const far = this.#streams.get(key);
    if (far === undefined || this.#isCut(near, far.member)) return;
    const atMs = Math.max(this.nowMs + this.#latency(), this.#streamArrivals.get(key) ?? 0);
    this.#streamArrivals.set(key, atMs);
    this.#at(atMs, () => this.#deliver(far.member, happening(far)));
  }

  #key(member: VirtualMember, stream: StreamId): string {
    return `${this.members.indexOf(member)}/${stream}`;
  }

  #listening(endpoint: Endpoint): VirtualMember | undefined {
    return this.members.find(
      (member) =>
        member.state !== 'dead' && member.endpoint.port === endpoint.port && member.endpoint.host === endpoint.host,
    );
  }

  #isCut(from: VirtualMember, to: VirtualMember): boolean {
    return this.#cuts.has(`${from.endpoint.port}>${to.endpoint.port}`);
  }

  /** Each packet and stream chunk takes 0 to 2 ms. */
  #latency(): number {
    return randomBelow(this.#random, 3);
  }

  #later(run: () => void): void {
    this.#at(this.nowMs + this.#latency(), run);
  }

  #at(atMs: Millis, run: () => void): void {
    if (atMs === never) return;
    this.#queue.splice(this.#queue.findLastIndex((other) => other.atMs <= atMs) + 1, 0, { atMs, run });
  }
}
