/**
 * A group's question to the other members (rule D33). The group is in one of three phases:
 *
 * - *idle*: no question is open.
 * - *asking*: does any member object to this level?
 * - *confirming*: have all members had this change as late?
 *
 * Invariants: at most one question is open. While it is, all later evaluations queue behind the one in question, so that
 * they keep their order. Times in ms are of the monotonic clock, and the others are those of the data, in seconds.
 */
import type { Decision } from '../../../../alerts/publishing/decision.ts';
import type { Millis } from '../../../../base/time/deadline.ts';
import type { LevelRank } from '../definition/levels.ts';
import { kept, type Evaluation } from './evaluation.ts';

/** How long an objection is good for. */
const objectionLastsMs = 500;
/** The most evaluations of one group that wait for an answer. Later ones replace the newest. */
const mostQueued = 1_000;
const mostLateNotes = 8;

/** An open question. Its answer counts only if `isOpen` still says so. */
export interface OpenQuestion {
  /** `confirm`, or why the node asks. */
  readonly kind: Decision | 'confirm';
  /** True if only members with a newer task or a whole window are asked, and their last answer was no objection. */
  readonly expectsConsent: boolean;
  /** It begins with the evaluation in question. */
  readonly queue: [Evaluation, ...Evaluation[]];
}

/** A change that has come after newer data. `isRefused` is true if the other members have not confirmed it. */
interface LateNote {
  readonly time: number;
  readonly level: LevelRank;
  readonly isRefused: boolean;
}

export class Consultation {
  /** Undefined while the group is idle. */
  #open: OpenQuestion | undefined;
  /** The level that the node has last asked about. */
  #answeredLevel: LevelRank = 0;
  /** Until when an objection to that level holds. 0 if there was none. */
  #objectionUntilMs: Millis = 0;
  /** The last few late changes, oldest first. The other members ask about them. */
  #late: readonly LateNote[] | undefined;

  get isIdle(): boolean {
    return this.#open === undefined;
  }

  /** Undefined while the group is idle. */
  get newestLevel(): LevelRank | undefined {
    return this.#open?.queue.at(-1)?.level;
  }

  get expectsConsent(): boolean {
    return this.#open?.expectsConsent === true;
  }

  /** The open question, if a hole in the window is the only reason for it. */
  get questionAboutHole(): OpenQuestion | undefined {
    return this.#open?.kind === 'ask-whole' ? this.#open : undefined;
  }

  get isCalm(): boolean {
    const hasAnswer = this.#answeredLevel !== 0 || this.#objectionUntilMs !== 0;
    return this.#open === undefined && !hasAnswer && this.#late === undefined;
  }

  isOpen(question: OpenQuestion): boolean {
    return this.#open === question;
  }

  /** Whether a member has just objected to this level, so that asking again would be of no use. */
  isOverruled(level: LevelRank, nowMs: Millis): boolean {
    return level === this.#answeredLevel && nowMs < this.#objectionUntilMs;
  }

  /**
   * The level of the change that has come late with this time, or null. One that was refused no longer counts while the
   * `computed` level is higher, or a member that lags would place it after the fault's return.
   */
  lateLevelAt(seconds: number, computed: LevelRank): LevelRank | null {
    const note = this.#late?.findLast(({ time }) => time === seconds);
    return note === undefined || (note.isRefused && computed > note.level) ? null : note.level;
  }

  // ---- from idle to a question ----

  beginAsking(evaluation: Evaluation, kind: Decision): OpenQuestion {
    const asksFew = kind === 'ask-newer' || kind === 'ask-whole';
    this.#open = { kind, expectsConsent: asksFew && this.#objectionUntilMs === 0, queue: [kept(evaluation)] };
    return this.#open;
  }

  beginConfirming(evaluation: Evaluation): OpenQuestion {
    this.noteLate(evaluation);
    this.#open = { kind: 'confirm', expectsConsent: false, queue: [kept(evaluation)] };
    return this.#open;
  }

  /** The other members may ask whether this one has had the point as late as they have. */
  noteLate({ level, timeNs }: Evaluation): void {
    const earlier = this.#late?.slice(1 - mostLateNotes) ?? [];
    this.#late = [...earlier, { time: Number(timeNs) / 1e9, level, isRefused: false }];
  }

  // ---- while a question is open ----

  enqueue(evaluation: Evaluation, nowMs: Millis): void {
    const queue = this.#open?.queue;
    if (queue !== undefined) queue[Math.min(queue.length, mostQueued)] = { queuedMs: nowMs, ...kept(evaluation) };
  }

  noteAnswer(level: LevelRank, isOverruled: boolean, nowMs: Millis): void {
    this.#answeredLevel = level;
    this.#objectionUntilMs = isOverruled ? nowMs + objectionLastsMs : 0;
  }

  /** The others have not confirmed the change in question, which is the newest late one. */
  noteRefused(): void {
    this.#late = this.#late?.map((note, index, all) =>
      index === all.length - 1 ? { ...note, isRefused: true } : note,
    );
  }

  // ---- back to idle ----

  /** The caller takes the queue's evaluations again, unless the group is being deleted. */
  close(): void {
    this.#open = undefined;
  }

  /** The data has shown this level. If it is another one, an objection to the earlier level says nothing about its return. */
  endObjectionUnless(level: LevelRank, nowMs: Millis): void {
    if (level !== this.#answeredLevel) this.#objectionUntilMs = Math.min(this.#objectionUntilMs, nowMs);
  }
}
