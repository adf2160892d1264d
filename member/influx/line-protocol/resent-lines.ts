/**
 * Drops the lines that Telegraf sends again after a timeout, which would replay an incident. A repeated line proves
 * nothing, because logs have equal lines, and inputs poll records that have their own time. A resend comes on another
 * connection, because the timeout has closed the old one. And it begins with the end of the earlier write, because
 * Telegraf appends newer lines, and a full buffer loses the oldest ones.
 *
 * Other writers are left alone, because a person who writes one file twice expects its alerts twice.
 *
 * A sender is the database, the policy and the first line's `host`. The user agent must be Telegraf's default, or
 * `telegraf`. What is dropped depends on the previous write:
 *
 * - Telegraf hung up before the answer: all repeated lines are dropped.
 * - It was answered, and most of its lines are repeated: the answer may have been lost. The lines that have their
 *   series' newest time are kept, and the older ones dropped.
 * - It was answered, and at most half of its lines are repeated: they are kept.
 */
import { textOf } from '../../base/bytes/utf8.ts';
import { backslash, comma, isDigit, minus, newline, space } from './bytes.ts';
import { areSame, viewOf } from './same-bytes.ts';
import { lineEnd } from './scan-line.ts';

/** Several agents may share a host's name, each with a connection of its own. */
const keptWrites = 3;
const bytesPerHash = 8;
const bytesPerSender = 500;
const longestHost = 255;
/** In digits. */
const longestTime = 19;
const hostTag = viewOf(new TextEncoder().encode(',host='));

export interface SentWrite {
  readonly database: string;
  readonly retentionPolicy: string;
  readonly body: Uint8Array;
  /** The same object for all writes that come over one connection. */
  readonly connection: object;
  /** Whether the writer has closed that connection. */
  readonly hasLeft: () => boolean;
}

export interface NewLines {
  /** The body without the lines that its sender has sent again. */
  readonly rest: Uint8Array;
  readonly dropped: number;
  /** Call this if the write is rejected after all, so that its lines are new the next time. */
  readonly forget: () => void;
  /** Call this just before the write is answered. */
  readonly noteAnswer: () => void;
}

interface KeptWrite {
  readonly connection: number;
  readonly hashes: number[];
  /** Whether the writer hung up before its answer. Until that answer, this asks the connection. */
  hasHungUp: boolean | (() => boolean);
}

/** A sender's last write on each connection, oldest first. */
type Writes = KeptWrite[];

/** `end` is the position of its newline. */
interface Line {
  readonly start: number;
  readonly end: number;
}

/** For a write whose lines are not remembered. */
export function untracked(rest: Uint8Array, dropped = 0): NewLines {
  return { rest, dropped, forget: () => undefined, noteAnswer: () => undefined };
}

export class ResentLines {
  private readonly bytesLimit: number;
  /** A sender is a database, a policy and a host. It moves to `recent` whenever it writes. */
  private recent = new Map<string, Writes>();
  private older = new Map<string, Writes>();
  private recentBytes = 0;
  /** Connections are numbered, so that a kept write doesn't keep its socket in memory. */
  private readonly connections = new WeakMap<object, number>();
  private connectionCount = 0;

  constructor(bytesLimit = 64e6) {
    this.bytesLimit = bytesLimit;
  }

  /** Remembers the body's lines, and returns those that are new. */
  take({ database, retentionPolicy, body, connection, hasLeft }: SentWrite): NewLines {
    if (2 * this.recentBytes > this.bytesLimit) this.forgetIdleSenders();
    const writes = this.writesOf(`${database}\n${retentionPolicy}\n${firstHost(body)}`);
    const hashes = hashesOf(body);
    const own: KeptWrite = { connection: this.numberOf(connection), hashes, hasHungUp: hasLeft };
    const others = writes.filter((write) => write.connection !== own.connection);
    // A member that was frozen may read an abandoned write after its resend.
    if (hasLeft() && others.some((write) => overlapOf(hashes, write.hashes) === hashes.length)) {
      const known = leadingLines(body, hashes.length);
      return untracked(without(body, known), known.length);
    }
    const { earlier, lines } = findResent(body, hashes, others);
    const kept = [...others.filter((write) => write !== earlier), own].slice(-keptWrites);
    this.recentBytes += bytesOf(kept) - bytesOf(writes);
    writes.splice(0, writes.length, ...kept);
    return {
      rest: without(body, lines),
      dropped: lines.length,
      forget: () => void hashes.fill(Number.NaN),
      noteAnswer: () => void (own.hasHungUp = hasLeft()),
    };
  }

  /** Forgets the senders that have not written since the last call. */
  forgetIdleSenders(): void {
    this.older = this.recent;
    this.recent = new Map();
    this.recentBytes = 0;
  }

  private numberOf(connection: object): number {
    const number = this.connections.get(connection) ?? this.connectionCount++;
    this.connections.set(connection, number);
    return number;
  }

  private writesOf(sender: string): Writes {
    const known = this.recent.get(sender);
    if (known !== undefined) return known;
    const writes = this.older.get(sender) ?? [];
    this.older.delete(sender);
    this.recent.set(sender, writes);
    this.recentBytes += bytesOf(writes) + bytesPerSender + sender.length;
    return writes;
  }
}

function bytesOf(writes: Writes): number {
  return writes.reduce((sum, { hashes }) => sum + bytesPerHash * hashes.length, 0);
}

/** Finds the write whose end the body repeats, and the lines to drop. */
function findResent(body: Uint8Array, hashes: readonly number[], writes: Writes) {
  for (const earlier of writes.toReversed()) {
    const pieces = overlapOf(earlier.hashes, hashes);
    if (pieces === 0) continue;
    const { hasHungUp } = earlier;
    if (typeof hasHungUp === 'boolean' ? hasHungUp : hasHungUp()) return { earlier, lines: leadingLines(body, pieces) };
    // The answer may have been lost on its way, or the writer has only reconnected.
    const isMost = 2 * pieces > earlier.hashes.length;
    return { earlier, lines: isMost ? outdated(body, leadingLines(body, pieces)) : [] };
  }
  return { earlier: undefined, lines: [] };
}

/** The length of the longest end of `earlier` that `later` begins with. Knuth-Morris-Pratt keeps equal lines cheap. */
function overlapOf(earlier: readonly number[], later: readonly number[]): number {
  if (!earlier.includes(later[0] ?? -1)) return 0;
  const borders = new Uint32Array(later.length + 1);
  const extend = (matched: number, hash: number | undefined): number => {
    let length = matched;
    while (length > 0 && later[length] !== hash) length = borders[length] ?? 0;
    return later[length] === hash ? length + 1 : 0;
  };
  for (let i = 1; i < later.length; i++) borders[i + 1] = extend(borders[i] ?? 0, later[i]);
  return earlier.reduce(extend, 0);
}

/** The lines that are older than another one of their series. The others take no series back in time. */
function outdated(body: Uint8Array, lines: readonly Line[]): readonly Line[] {
  const newest = new Map<string, bigint>();
  const dated = lines.map(({ start, end }) => {
    let seriesEnd = tagEnd(body, start);
    while (body[seriesEnd] === comma) seriesEnd = tagEnd(body, seriesEnd + 1);
    const series = textOf(body, start, seriesEnd);
    const time = BigInt(textOf(body, body.lastIndexOf(space, end) + 1, end));
    if (time >= (newest.get(series) ?? time)) newest.set(series, time);
    return { start, end, series, time };
  });
  return dated.filter(({ series, time }) => time !== newest.get(series));
}

function without(body: Uint8Array, lines: readonly Line[]): Uint8Array {
  if (lines.length === 0) return body;
  const rest = new Uint8Array(body.length);
  let [from, length] = [0, 0];
  for (const { start, end } of [...lines, { start: body.length, end: body.length }]) {
    const between = body.subarray(from, start);
    rest.set(between, length);
    length += between.length;
    from = end + 1;
  }
  return rest.subarray(0, length);
}

/** The `host` tag of the first line as it is written there, or an empty string. */
export function firstHost(body: Uint8Array): string {
  const view = viewOf(body);
  const { byteLength } = hostTag;
  for (let at = tagEnd(body, 0); body[at] === comma && at + byteLength < body.length; at = tagEnd(body, at + 1)) {
    const start = at + byteLength;
    if (areSame(hostTag, 0, view, at, byteLength))
      return textOf(body, start, Math.min(tagEnd(body, start), start + longestHost));
  }
  return '';
}

function tagEnd(body: Uint8Array, start: number): number {
  for (let i = start; i < body.length; i++) {
    const byte = body[i];
    if (byte === comma || byte === space || byte === newline) return i;
    if (byte === backslash) i++;
  }
  return body.length;
}

/** The whole lines within the body's first pieces, up to the first line without a timestamp. */
function leadingLines(body: Uint8Array, pieces: number): readonly Line[] {
  let limit = 0;
  for (let piece = 0; piece < pieces; piece++) limit = pieceEnd(body, limit) + 1;
  const lines: Line[] = [];
  for (let start = 0; start < limit;) {
    const end = lineEnd(body, start);
    if (end >= limit || !endsWithTime(body, end)) break;
    lines.push({ start, end });
    start = end + 1;
  }
  return lines;
}

function endsWithTime(body: Uint8Array, end: number): boolean {
  let i = end - 1;
  while (end - i <= longestTime && isDigit(body[i] ?? 0)) i--;
  return i < end - 1 && body[body[i] === minus ? i - 1 : i] === space;
}

/**
 * A piece ends at a newline after a digit. It is a whole line unless a string field has such a newline, and its end is
 * found many times faster than a line's.
 */
function pieceEnd(body: Uint8Array, start: number): number {
  let end = body.indexOf(newline, start);
  while (end >= 0 && !isDigit(body[end - 1] ?? 0)) end = body.indexOf(newline, end + 1);
  return end < 0 ? body.length : end;
}

function hashesOf(body: Uint8Array): number[] {
  const view = viewOf(body);
  const hashes: number[] = [];
  for (let start = 0; start < body.length;) {
    const end = pieceEnd(body, start);
    hashes.push(hashOf(view, start, end));
    start = end + 1;
  }
  // The copy has no spare capacity.
  return hashes.slice();
}

/** A hash of 53 bits, because a collision would drop a point. It reads eight bytes at a time. */
function hashOf(view: DataView, start: number, end: number): number {
  let a = end - start;
  let b = 0x41c6ce57;
  for (let at = start; at < end;) {
    const isWhole = at + 8 <= end;
    a = Math.imul(a ^ (isWhole ? view.getInt32(at, true) : view.getUint8(at)), 0x9e3779b1);
    b = Math.imul(b ^ (isWhole ? view.getInt32(at + 4, true) : 0), 0x85ebca6b);
    a = Math.imul(a ^ (a >>> 15) ^ (b >>> 13), 0x2c1b3c6d);
    b = (((b << 17) | (b >>> 15)) + a) | 0;
    at += isWhole ? 8 : 1;
  }
  return (a >>> 0) * 2 ** 21 + (b >>> 11);
}
