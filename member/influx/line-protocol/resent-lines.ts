/**
 * Drops the lines that Telegraf sends again after a timeout, which would replay an incident. It repeats lines byte for
 * byte, but not whole bodies: it appends newer lines, and a full buffer loses the oldest ones. Other writers are left
 * alone, because a person who writes one file twice expects its alerts twice.
 */
import { textOf } from '../../base/utf8.ts';
import { backslash, comma, isDigit, minus, newline, space } from './bytes.ts';
import { areSame, viewOf } from './same-bytes.ts';
import { lineEnd } from './scan-line.ts';

const keptWrites = 3;
const bytesPerHash = 8;
const bytesPerSender = 500;
const longestHost = 255;
const hostTag = viewOf(new TextEncoder().encode(',host='));

export interface NewLines {
  /** The body without the leading lines that its sender has already written. */
  readonly rest: Uint8Array;
  readonly dropped: number;
  /** Call this if the write is rejected after all, so that its lines are new the next time. */
  readonly forget: () => void;
}

/** The hashes of a sender's last writes, oldest first. */
type Writes = number[][];

export function isTelegraf(userAgent: string | undefined): boolean {
  return userAgent?.startsWith('Telegraf/') === true;
}

export class ResentLines {
  private readonly bytesLimit: number;
  /** A sender is a database, a policy and a host. It moves to `recent` whenever it writes. */
  private recent = new Map<string, Writes>();
  private older = new Map<string, Writes>();
  private recentBytes = 0;

  constructor(bytesLimit = 64e6) {
    this.bytesLimit = bytesLimit;
  }

  /** Remembers the body's lines, and returns those that are new. */
  take(database: string, retentionPolicy: string, body: Uint8Array): NewLines {
    if (2 * this.recentBytes > this.bytesLimit) this.forgetIdleSenders();
    const writes = this.writesOf(`${database}\n${retentionPolicy}\n${firstHost(body)}`);
    const hashes = hashesOf(body);
    const isResent = writes.some((write) => write.includes(hashes[0] ?? -1));
    const { end, dropped } = isResent ? knownStart(body, hashes, new Set(writes.flat())) : { end: 0, dropped: 0 };
    const oldest = writes.push(hashes) > keptWrites ? writes.shift() : undefined;
    this.recentBytes += bytesPerHash * (hashes.length - (oldest?.length ?? 0));
    return { rest: end === 0 ? body : body.subarray(end), dropped, forget: () => void hashes.fill(Number.NaN) };
  }

  /** Forgets the senders that have not written since the last call. */
  forgetIdleSenders(): void {
    this.older = this.recent;
    this.recent = new Map();
    this.recentBytes = 0;
  }

  private writesOf(sender: string): Writes {
    const known = this.recent.get(sender);
    if (known !== undefined) return known;
    const writes = this.older.get(sender) ?? [];
    this.older.delete(sender);
    this.recent.set(sender, writes);
    this.recentBytes += writes.reduce((sum, { length }) => sum + bytesPerHash * length, bytesPerSender + sender.length);
    return writes;
  }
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

/** Counts the leading lines that have a timestamp and whose pieces are all known, and finds where they end. */
function knownStart(body: Uint8Array, hashes: readonly number[], known: ReadonlySet<number>) {
  let [end, dropped, piece] = [0, 0, 0];
  for (; end < body.length; dropped++) {
    const stop = lineEnd(body, end);
    if (!endsWithTime(body, stop)) break;
    let at = end;
    while (at < stop && known.has(hashes[piece++] ?? -1)) at = pieceEnd(body, at) + 1;
    if (at < stop) break;
    end = stop + 1;
  }
  return { end, dropped };
}

function endsWithTime(body: Uint8Array, end: number): boolean {
  let i = end - 1;
  while (isDigit(body[i] ?? 0)) i--;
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
