/**
 * What a group's data has shown on this member, whatever became of it: its last level, how far its time has got, and
 * whether it still arrives. The other members get their answers from here. Times of the data are in seconds, and 0 if
 * unknown. Those in ms are of the monotonic clock.
 *
 * Invariant: `time` goes back only after a wrong clock, in a long jump or from the future to the present (rule D16).
 */
import { farSeconds, skewSeconds } from '../../../../alerts/publishing/place.ts';
import type { Millis } from '../../../../base/time/deadline.ts';
import type { ClusterPort } from '../../../ports/live-task.ts';
import { unknownLevel, type LevelRank } from '../definition/levels.ts';

/** A group is absent once it has missed this many evaluations, and has had no data for this long. */
export const missedIntervals = 5;
const shortestAbsenceMs = 15 * 60_000;
/** A lambda keeps failing once it has failed this often in a row. */
const mostFailures = 3;
/** A member that lags may ask about this many changes of a window's level, and for this long. */
const mostChanges = 16;
const askedForSeconds = 150;

export class DataClock {
  /** The level of the last evaluation. */
  #computed: LevelRank = 0;
  /** The time of the newest evaluation, and its distance from the one before. */
  #time = 0;
  #interval = 0;
  /** When data has last arrived. */
  #heardMs: Millis = 0;
  /** How often in a row the current level's own lambda has failed. */
  #failures = 0;
  /** True if a deadman has counted no point at all for the last evaluation. */
  #isSilent = false;
  /** The time of the last cold evaluation before a copy. The copy makes only later ones warm (rule D49). */
  #coldUntil = 0;
  /** When a window's level has lately changed, and from which level. Undefined if it has been steady. */
  #changes: readonly { readonly time: number; readonly from: LevelRank }[] | undefined;
  /** The time of the last evaluation, if that was in the present while `time` is in the future. */
  #jumpedTo: number | undefined;
  /** The newest time before the data's clock was last set back. */
  #setBackFrom = 0;

  get computed(): LevelRank {
    return this.#computed;
  }

  get time(): number {
    return this.#time;
  }

  get interval(): number {
    return this.#interval;
  }

  get heardMs(): Millis {
    return this.#heardMs;
  }

  get isSilent(): boolean {
    return this.#isSilent;
  }

  get coldUntil(): number {
    return this.#coldUntil;
  }

  get setBackFrom(): number {
    return this.#setBackFrom;
  }

  /** When the group counts as absent, unless more of its data arrives. */
  get absentMs(): Millis {
    return this.#heardMs + Math.max(shortestAbsenceMs, missedIntervals * 1000 * this.#interval);
  }

  /** A calm group keeps what `resume` takes, and `coldUntil`. */
  get isCalm(): boolean {
    const isOk = this.#computed === 0 && this.#failures === 0 && !this.#isSilent;
    return isOk && this.#changes === undefined && this.#jumpedTo === undefined && this.#setBackFrom === 0;
  }

  /** Whether data of the group still arrives, and can be judged. Otherwise this member can't end its alert (rule D35). */
  isAlive(nowMs: Millis): boolean {
    return this.#failures < mostFailures && nowMs < this.absentMs;
  }

  /** The level of a window's last evaluation up to this time. */
  computedAt(seconds: number): LevelRank {
    return this.#changes?.find(({ time }) => time > seconds)?.from ?? this.#computed;
  }

  /** Goes on from the task's earlier run, or from a calm group's entries. */
  resume(time: number, interval: number, heardMs: Millis): void {
    this.#time = time;
    this.#interval = interval;
    this.#heardMs = heardMs;
  }

  keepColdUntil(time: number): void {
    this.#coldUntil = time;
  }

  /** Call this before `hear`. */
  noteSilence(isSilent: boolean): void {
    this.#isSilent = isSilent;
  }

  /** The group is gone, which counts as an OK when other members ask (rule D35). */
  noteGone(): void {
    this.#computed = 0;
  }

  /** Below a window, call this before `hear`. Members that lag ask which level this one had at their time. */
  noteWindow(level: LevelRank, seconds: number): void {
    if (level === unknownLevel || this.#time === 0 || seconds <= this.#time) return;

    const changes = this.#changes;
    if (level !== this.#computed) {
      const kept = changes?.slice(1 - mostChanges) ?? [];
      this.#changes = [...kept, { time: seconds, from: this.#computed }];
    } else if (seconds - (changes?.at(-1)?.time ?? seconds) > askedForSeconds) {
      this.#changes = undefined;
    }
  }

  /** Records an evaluation, which may have no level. `cluster` is undefined in a replay or a preview. */
  hear(level: LevelRank, seconds: number, nowMs: Millis, cluster: ClusterPort | undefined): void {
    const pauseMs = nowMs - this.#heardMs;
    this.#heardMs = nowMs;
    if (level === unknownLevel) {
      this.#failures++;
      return;
    }

    this.#failures = 0;
    this.#computed = level;
    if (seconds > this.#time) this.#advance(seconds);
    else if (this.#noteJumpBack(seconds, pauseMs, cluster)) this.#setBack(seconds);
  }

  #advance(seconds: number): void {
    if (this.#time !== 0) this.#interval = seconds - this.#time;
    this.#time = seconds;
    this.#jumpedTo = undefined;
  }

  #setBack(seconds: number): void {
    this.#setBackFrom = this.#time;
    this.#time = seconds;
    this.#jumpedTo = undefined;
    this.#changes = undefined;
  }

  /**
   * Returns true if the data's clock was set back. A late point of a fast host also jumps to the present, so the next
   * point must confirm such a jump. It must have taken its time, because late points come together.
   */
  #noteJumpBack(seconds: number, pauseMs: Millis, cluster: ClusterPort | undefined): boolean {
    const jumpSeconds = this.#time - seconds;
    if (jumpSeconds >= farSeconds) return true;
    if (jumpSeconds <= skewSeconds || cluster === undefined) return false;

    const presentEnd = Number(cluster.wallNs()) / 1e9 + skewSeconds;
    const isBackInPresent = this.#time > presentEnd && seconds <= presentEnd;
    const stepMs = 1000 * (seconds - (this.#jumpedTo ?? seconds));

    this.#jumpedTo = isBackInPresent ? seconds : undefined;
    return isBackInPresent && stepMs > 0 && pauseMs >= stepMs / 2;
  }
}
