/**
 * Runs several cluster cores in virtual time, for tests. Calls take a millisecond each way and can be lost. Stores are
 * maps that survive a crash. Gossip is simulated by an object that tracks which members are running and reachable.
 */
import { earliest } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { ClusterObservation, MemberStatus } from '../../base/cores/observation.ts';
import { seededRandom, type Random } from '../../base/cores/random.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { noVersions } from '../../gossip/versions.ts';
import { createCluster, type Cluster } from '../cluster.ts';
import { digest } from '../../base/bytes/digest.ts';
import type {
  ClusterCommand,
  ClusterError,
  ClusterEvent,
  ClusterOptions,
  ClusterOutput,
  ClusterReply,
  ClusterTable,
} from '../cluster-io.ts';
import { ownVersionRanges } from '../versions.ts';

type CallOutput = Extract<ClusterOutput, { kind: 'call' }>;
export type Fate = 'deliver' | 'lose-request' | 'lose-answer';

export interface CoreOverrides extends Partial<Omit<ClusterOptions, 'rows' | 'random' | 'addresses'>> {
  readonly address?: string;
  readonly clockOffsetMs?: number;
}

export class CoreBox {
  readonly name: string;
  readonly rpc: string;
  readonly rows = new Map<string, Map<string, JsonValue>>();
  readonly setAside: { readonly name: string; readonly content: JsonValue }[] = [];
  readonly observations: ClusterObservation[] = [];
  readonly replies = new Map<number, Result<ClusterReply, ClusterError>>();
  /** How far ahead of the simulated time this member's wall clock is. */
  clockOffsetMs: number;
  /** Number of alerts that this member still has to send. */
  undelivered = 0;
  readonly answers = new Map<number, (answer: Extract<ClusterOutput, { kind: 'answer-call' }>['answer']) => void>();
  readonly told = new Map<string, MemberStatus>();
  readonly overrides: CoreOverrides;
  core: Cluster | undefined;
  /** Whether the member has begun to take data. */
  isSettled = false;
  /** Why the member shut itself down. */
  stayedOut: string | undefined;
  /** The number of steps so far. Tests use it to crash the member after the nth step. */
  steps = 0;
  /** This member's metadata in gossip. */
  meta: Uint8Array = new Uint8Array();

  constructor(name: string, overrides: CoreOverrides) {
    this.name = name;
    this.rpc = overrides.address ?? `${name}:9091`;
    this.overrides = overrides;
    this.clockOffsetMs = overrides.clockOffsetMs ?? 0;
  }

  get up(): Cluster {
    if (this.core === undefined) throw new Error(`${this.name} is down`);
    return this.core;
  }

  get id(): MemberId {
    return this.up.identity.memberId;
  }

  dump(): string {
    return JSON.stringify(
      [...this.rows].map(([table, rows]) => [table, [...rows]]).filter(([, rows]) => rows?.length !== 0),
    );
  }

  list(): readonly string[] {
    return this.up.members().map(({ record, seen }) => `${record.rpc.split(':')[0]} ${seen.status}`);
  }
}

export class CoreWorld {
  readonly boxes = new Map<string, CoreBox>();
  nowMs = 1_000;
  wallMs = 1_790_000_000_000;
  /** Decides what happens to a call. Tests can replace it. */
  fate: (from: CoreBox, to: CoreBox | undefined, call: CallOutput) => Fate = () => 'deliver';
  /** Resolves an address to a member's name, as seen from the calling member. Tests can replace this function. */
  resolve: (from: CoreBox, address: string) => string = (_from, address) => address;
  /** Called before each step of a member. Tests use it to crash members. */
  beforeStep: (box: CoreBox) => void = () => undefined;
  readonly #random: Random;
  readonly #cut = new Set<string>();
  #queue: { atMs: number; seq: number; run: () => void }[] = [];
  #seq = 0;
  #request = 0;

  constructor(seed = 1) {
    this.#random = seededRandom(seed);
  }

  start(name: string, overrides: CoreOverrides = {}): CoreBox {
    const box = this.boxes.get(name) ?? new CoreBox(name, overrides);
    this.boxes.set(name, box);
    const created = createCluster({
      addresses: { gossip: `${name}:9090`, rpc: box.rpc, api: `${name}:9092` },
      roles: ['worker'],
      versions: ownVersionRanges,
      release: '0.5.0',
      redundancy: 0,
      delayPerMemberMs: 10_000,
      fullSyncIntervalMs: 300_000,
      joinSecret: '',
      isReachableFromOutside: false,
      belongings: () => null,
      mac: (key, text) => digest([key, text]),
      backlog: () => ({ undelivered: box.undelivered, isDone: box.undelivered === 0 }),
      clusteringRefusal: null,
      importedIds: null,
      ...box.overrides,
      random: this.#random,
      rows: (table: ClusterTable) => [...(box.rows.get(table) ?? [])].sort(([a], [b]) => (a < b ? -1 : 1)),
    });
    if (!created.ok) throw new Error(created.error);
    box.core = created.value;
    box.told.clear();
    this.#takeMeta(box);
    this.feed(box, { kind: 'start' });
    return box;
  }

  /** Starts another member on a copy of the given member's data folder. */
  startCopy(original: CoreBox, name: string): CoreBox {
    const copy = new CoreBox(name, {});
    for (const [table, rows] of original.rows) copy.rows.set(table, new Map(rows));
    this.boxes.set(name, copy);
    return this.start(name);
  }

  crash(box: CoreBox): void {
    box.core = undefined;
    box.answers.clear();
  }

  /** Cuts the link in both directions. Calls then time out. */
  cut(a: CoreBox, b: CoreBox): void {
    this.#cut.add(`${a.name} ${b.name}`).add(`${b.name} ${a.name}`);
  }

  heal(): void {
    this.#cut.clear();
  }

  command(box: CoreBox, command: ClusterCommand): number {
    const request = ++this.#request;
    this.feed(box, { kind: 'command', request, command });
    return request;
  }

  /** Runs a command and advances time until its response arrives. */
  ask(box: CoreBox, command: ClusterCommand): Result<ClusterReply, ClusterError> {
    const request = this.command(box, command);
    this.runUntil(() => box.replies.has(request), 30_000);
    const reply = box.replies.get(request);
    if (reply === undefined) throw new Error('no answer within 30 s');
    return reply;
  }

  feed(box: CoreBox, event: ClusterEvent): void {
    this.beforeStep(box);
    if (box.core === undefined) return;
    box.steps++;
    const core = box.core;
    const outputs = core.step(event, { nowMs: this.nowMs, wallMs: this.wallMs + box.clockOffsetMs });
    for (const output of outputs) if (box.core === core) this.#perform(box, output);
  }

  runFor(durationMs: number): void {
    const endMs = this.nowMs + durationMs;
    this.runUntil(() => false, durationMs);
    this.wallMs += Math.max(0, endMs - this.nowMs);
    this.nowMs = Math.max(this.nowMs, endMs);
  }

  runUntil(isDone: () => boolean, limitMs: number): void {
    const endMs = this.nowMs + limitMs;
    for (;;) {
      this.#gossip();
      if (isDone()) return;
      this.#queue.sort((a, b) => a.atMs - b.atMs || a.seq - b.seq);
      const next = this.#queue[0];
      const wakes = [...this.boxes.values()].flatMap((box) =>
        box.core === undefined ? [] : [{ box, atMs: box.core.nextDeadline() }],
      );
      const wakeMs = earliest(...wakes.map(({ atMs }) => atMs));
      const atMs = Math.min(next?.atMs ?? Infinity, wakeMs);
      if (atMs > endMs) return;
      if (atMs > this.nowMs) {
        this.wallMs += atMs - this.nowMs;
        this.nowMs = atMs;
      }
      if (next !== undefined && next.atMs <= wakeMs) {
        this.#queue.shift();
        next.run();
      } else {
        const due = wakes.find((wake) => wake.atMs === wakeMs);
        if (due !== undefined) this.feed(due.box, { kind: 'wake' });
      }
    }
  }

  #later(delayMs: number, run: () => void): void {
    this.#queue.push({ atMs: this.nowMs + delayMs, seq: ++this.#seq, run });
  }

  #perform(box: CoreBox, output: ClusterOutput): void {
    switch (output.kind) {
      case 'persist':
        for (const { table, key, value } of output.batch.writes) {
          const rows = box.rows.get(table) ?? new Map<string, JsonValue>();
          box.rows.set(table, rows);
          if (value === null) rows.delete(key);
          else rows.set(key, value);
        }
        return;
      case 'set-aside':
        box.setAside.push(output);
        return;
      case 'call':
        return this.#call(box, output);
      case 'answer-call': {
        const answer = box.answers.get(output.token);
        box.answers.delete(output.token);
        return answer?.(output.answer);
      }
      case 'reply':
        box.replies.set(output.request, output.result);
        return;
      case 'join-gossip': {
        const target = [...this.boxes.values()].find((other) => `${other.name}:9090` === output.address);
        const isReached = target?.core !== undefined && !this.#cut.has(`${box.name} ${target.name}`);
        return this.#later(2, () => this.feed(box, { kind: 'gossip-joined', member: output.member, isReached }));
      }
      case 'update-metadata':
      case 'restart-gossip':
        return this.#takeMeta(box);
      case 'observe':
        box.observations.push(output.observation);
        return;
      case 'stay-out':
        box.stayedOut = output.reason;
        return this.crash(box);
      case 'settled':
        box.isSettled = true;
        return;
      case 'clock-read':
      case 'keys-changed':
      case 'members-changed':
      case 'handlers-changed':
      case 'tasks-saved':
      case 'table-fetched':
        return;
    }
  }

  #call(from: CoreBox, output: CallOutput): void {
    const { call, address, request, credentials, joinSecret, timeoutMs } = output;
    const isAdder = credentials === null && joinSecret !== undefined;
    const caller = from.core;
    const end = (result: Extract<ClusterEvent, { kind: 'called' }>['result']): void => {
      if (from.core === caller) this.feed(from, { kind: 'called', call, result });
    };
    const to = [...this.boxes.values()].find((box) => box.rpc === this.resolve(from, address));
    const fate =
      to !== undefined && this.#cut.has(`${from.name} ${to.name}`) ? 'lose-request' : this.fate(from, to, output);
    if (fate === 'lose-request') return this.#later(timeoutMs, () => end(err({ kind: 'timeout' })));
    this.#later(1, () => {
      if (to?.core === undefined) return end(err({ kind: 'unreachable', reason: 'connection refused' }));
      const isTrusted =
        credentials === null
          ? joinSecret === undefined || joinSecret === (to.overrides.joinSecret ?? '')
          : to.core.identity.keys.some(({ secret }) => secret === credentials.key);
      if (!isTrusted) return end(err({ kind: 'untrusted' }));
      const token = ++this.#seq;
      let isEnded = false;
      to.answers.set(token, (answer) => {
        if (fate === 'lose-answer' || this.#cut.has(`${to.name} ${from.name}`)) return;
        isEnded = true;
        this.#later(1, () => end(answer.ok ? ok(answer.value) : err({ kind: 'refused', refusal: answer.error })));
      });
      this.#later(timeoutMs, () => (isEnded ? undefined : end(err({ kind: 'timeout' }))));
      this.feed(to, { kind: 'call', token, credentials, isAdder, request });
    });
  }

  #takeMeta(box: CoreBox): void {
    const meta = box.up.metadata();
    if (meta.ok) box.meta = meta.value;
    if (box.up.state === 'uninitialized') box.told.clear();
  }

  #gossip(): void {
    for (const box of this.boxes.values()) {
      for (const other of this.boxes.values()) if (box.core !== undefined && box !== other) this.#tell(box, other);
    }
  }

  #tell(box: CoreBox, other: CoreBox): void {
    const name = idOf(other);
    // If two members have the same ID, gossip knows only the one that started first, as long as it is running.
    const known = [...this.boxes.values()].find((one) => one.core !== undefined && idOf(one) === name) ?? other;
    if (name === undefined || known !== other) return;
    const before = box.told.get(name);
    const record = { name, host: '127.0.0.1', port: 1, meta: other.meta, versions: noVersions, incarnation: 1 };
    const isReachable = other.core !== undefined && !this.#cut.has(`${box.name} ${other.name}`);
    const isMet = isReachable && box.up.vetoGossip({ ...record, status: 'alive' }) === null;
    const status: MemberStatus | undefined = isMet ? 'alive' : before === undefined ? undefined : 'dead';
    if (status === undefined || status === before) return;
    box.told.set(name, status);
    const member = { ...record, status, sinceMs: this.nowMs };
    this.feed(box, { kind: 'gossip-event', event: { kind: 'status', member, previous: before ?? null } });
  }
}

function idOf(box: CoreBox): string | undefined {
  const identity = box.rows.get('cluster-identity')?.get('self');
  if (typeof identity !== 'object' || identity === null || !('memberId' in identity)) return undefined;
  return typeof identity.memberId === 'string' ? identity.memberId : undefined;
}
