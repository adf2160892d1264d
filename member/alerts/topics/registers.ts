/**
 * Holds the states of a topic's alerts, and keeps that cheap. Recovered alerts pile up, for example when containers
 * come and go, and are rarely looked at again. So most of them are *shelved*: memory keeps only an outline, and the
 * rest is read from the store when somebody asks for it.
 *
 * A member keeps only its 2,000 newest recoveries in memory whole. Of the older ones it keeps about 200 bytes each, and
 * reads the rest from its store when somebody asks for it.
 */
import { present } from '../../base/errors/assert.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { ReadRow } from '../../base/cores/store.ts';
import { joinKey } from '../model/event-key.ts';
import type { Register } from '../model/register.ts';
import { frameBytes, rosterBytes } from '../model/size.ts';
import { isStoredRegister } from '../wire/message-reader.ts';
import { fromWireRegister, toStoredRegister } from '../wire/registers.ts';

/** What is needed to go through all of a topic's IDs, and what a row doesn't have. A whole state is one too. */
export type Outline = Pick<Register, 'level' | 'placeNs' | 'member' | 'updatedWallMs' | 'completedMs' | 'confirmedMs'>;

export const isWhole = (outline: Outline): outline is Register => 'message' in outline;

/** One topic's states, by alert ID. It works like a map, but `get` may read from the store. */
export class Registers {
  /** A whole `Register`, or only the outline of a shelved one. An open alert is always whole. */
  readonly #entries = new Map<string, Outline>();
  readonly #shelf: Shelf;
  readonly #topic: string;
  readonly #table: 'alert-inline' | 'alert-registers';

  constructor(shelf: Shelf, topic: string, isInline: boolean) {
    this.#shelf = shelf;
    this.#topic = topic;
    this.#table = isInline ? 'alert-inline' : 'alert-registers';
  }

  get size(): number {
    return this.#entries.size;
  }

  has(event: string): boolean {
    return this.#entries.has(event);
  }

  keys(): Iterable<string> {
    return this.#entries.keys();
  }

  /** Never reads from the store. */
  outline(event: string): Outline | undefined {
    return this.#entries.get(event);
  }

  outlines(): Iterable<readonly [event: string, outline: Outline]> {
    return this.#entries;
  }

  /** Returns the same object until the step ends. Whoever changes it must `set` it again. */
  get(event: string): Register | undefined {
    const known = this.#entries.get(event);
    if (known === undefined || isWhole(known)) return known;

    const register = { ...present(this.#read(event), 'a shelved state has a row'), confirmedMs: known.confirmedMs };
    this.#entries.set(event, register);
    this.#shelf.add(register, this, event, true);
    return register;
  }

  set(event: string, register: Register): void {
    this.#shelf.remove(this.#entries.get(event));
    this.#entries.set(event, register);
    if (register.level === 'OK') this.#shelf.add(register, this, event, false);
  }

  delete(event: string): boolean {
    this.#shelf.remove(this.#entries.get(event));
    return this.#entries.delete(event);
  }

  /** Whether the row says all that memory does. A write takes a while, and may fail. */
  isStored(event: string, register: Register): boolean {
    const stored = this.#read(event);
    const rowOf = (one: Register): string => JSON.stringify(toStoredRegister(this.#topic, event, one));
    return stored !== undefined && rowOf(stored) === rowOf(register);
  }

  /** Call this only if the state is stored. Does nothing unless it is the ID's current one, and a recovery. */
  shelve(event: string, register: Register): void {
    const { level, placeNs, updatedWallMs, completedMs, confirmedMs } = register;
    if (level !== 'OK' || this.#entries.get(event) !== register) return;

    this.#shelf.remove(register);
    // A row has neither of these.
    if (register.isOutdated === true || register.ownSend?.unchangedAfter !== undefined) return;

    const member = this.#shelf.sharedName(register.member);
    this.#entries.set(event, { level, placeNs, member, updatedWallMs, completedMs, confirmedMs });
  }

  #read(event: string): Register | undefined {
    const row = this.#shelf.readRow(this.#table, joinKey([this.#topic, event]));
    return isStoredRegister(row) ? fromWireRegister(row) : undefined;
  }
}

/** A recovered alert that is still whole in memory. */
interface Recovered {
  readonly registers: Registers;
  readonly event: string;
  /** True if it was read from its row, and has not changed since. */
  readonly isRead: boolean;
  /** When it was last needed. */
  readonly sinceMs: Millis;
}

const retryMs = 100;
/** A state that has not reached the store by then stays in memory, as all do with `persist-topics = false`. */
const writePatienceMs = 10_000;
/** So that no step takes long. */
const mostChecksPerStep = 50;

/** Decides which recovered alerts of all topics are shelved: all but the `limit` that were needed last. */
export class Shelf {
  readonly readRow: ReadRow;
  readonly #limit: number;
  /** The whole ones, oldest first. */
  readonly #recovered = new Map<Register, Recovered>();
  /** One string for each member's ID. */
  readonly #names = new Map<string, string>();
  /** The time of the last `tidy`. */
  #nowMs: Millis = 0;
  /** Nothing is shelved before this time, because the oldest state had not reached the store yet. */
  #retryAtMs: Millis = 0;

  constructor(readRow: ReadRow, limit: number) {
    this.readRow = readRow;
    this.#limit = limit;
  }

  add(register: Register, registers: Registers, event: string, isRead: boolean): void {
    this.#recovered.set(register, { registers, event, isRead, sinceMs: this.#nowMs });
  }

  remove(outline: Outline | undefined): void {
    if (outline?.level === 'OK' && isWhole(outline)) this.#recovered.delete(outline);
  }

  /** Each row that is read has a copy of its member's ID. */
  sharedName(member: string): string {
    if (!this.#names.has(member)) this.#names.set(member, member);
    return this.#names.get(member) ?? member;
  }

  /** Call this at the end of each step. */
  tidy(nowMs: Millis): void {
    this.#nowMs = nowMs;
    if (this.#recovered.size <= this.#limit || nowMs < this.#retryAtMs) return;

    let checks = 0;
    for (const [register, { registers, event, isRead, sinceMs }] of this.#recovered) {
      if (this.#recovered.size <= this.#limit) return;
      if (!isRead && checks++ === mostChecksPerStep) return;

      if (isRead || registers.isStored(event, register)) registers.shelve(event, register);
      else if (nowMs - sinceMs < writePatienceMs) {
        this.#retryAtMs = nowMs + retryMs;
        return;
      }

      this.#recovered.delete(register);
    }
  }
}

const outlineBytes = 200;

/** Approximate memory used by an event ID's state. */
export function registerBytes(event: string, register: Outline | Register): number {
  if (!('message' in register)) return outlineBytes + event.length;
  const { message, details, key, origin } = register;
  return frameBytes + event.length + message.length + details.length + key.length + rosterBytes(origin?.roster);
}
