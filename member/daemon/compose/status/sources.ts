/** Watches whether whole databases are written. That shows an outage within seconds, long before a single rule could. */
import type { Millis } from '../../../base/deadline.ts';
import { isObject } from '../../../base/shape.ts';
import type { SourceLack } from '../../../health/tasks/record.ts';
import { steadyPauseMs } from '../../../health/tasks/arrival-stats.ts';
import { Pace } from './pace.ts';

export interface SourceState {
  readonly name: string;
  /** Null if nobody outside has written there. */
  readonly writtenMs: Millis | null;
  /** Only the other members get its data. */
  readonly isBlind: boolean;
}

/** It is stored. Its times count only while a task reads the database. */
type Habit = {
  ranMs: Millis;
  lastMs: Millis | null;
  steadySinceMs: Millis;
  /** Whether it has had an hour of steady data, and nobody has called the present pause intended. */
  isMissed: boolean;
  isIntended: boolean;
  /** The longest first. */
  pauses: readonly { readonly lengthMs: Millis; readonly endMs: Millis; readonly isIntended: boolean }[];
};

interface Watched {
  readonly pace: Pace;
  writtenMs: Millis | null;
  readonly habit: Habit;
}

const steadyMs = 3_600_000;
/** It outlasts the pauses of a monthly job. */
const memoryMs = 70 * 86_400_000;
const [mostPauses, marginMs] = [8, 10_000];

export class Sources {
  /** These outlast their tasks, so that a reload doesn't end a warning. */
  readonly #all = new Map<string, Watched>();
  #read: readonly Watched[] = [];

  constructor(saved: unknown) {
    for (const [name, habit] of Object.entries(isObject(saved) ? saved : {}))
      if (isHabit(habit)) this.#all.set(name, { pace: new Pace(), writtenMs: null, habit: { ...habit } });
  }

  saved(): Readonly<Record<string, Habit>> {
    return Object.fromEntries(Array.from(this.#all, ([name, { habit }]) => [name, { ...habit }]));
  }

  /** Call this once a second, with the databases that the running tasks read. */
  sample(states: readonly SourceState[], nowMs: Millis, elapsedMs: Millis): void {
    const written = new Map(states.map(({ name, writtenMs }) => [name, writtenMs]));
    this.#read = Array.from(written, ([name, writtenMs]) => {
      const one = this.#of(name);
      one.habit.ranMs += elapsedMs;
      if (writtenMs !== null && writtenMs !== one.writtenMs) {
        one.pace.note(nowMs);
        noteWrite(one.habit);
      }
      one.writtenMs = writtenMs;
      return one;
    });
  }

  /** What a task with these databases lacks. Null if one of them is written. */
  lackOf(states: readonly SourceState[], nowMs: Millis): SourceLack | null {
    const gap = states.find(({ isBlind }) => isBlind);
    if (gap !== undefined) return { name: gap.name, state: 'gap' };
    if (states.some(({ name }) => this.#of(name).pace.supply(nowMs) === 'flowing')) return null;
    const lacks = states.map(({ name }) => ({ name, state: this.#stateOf(this.#of(name), nowMs) }));
    return lacks.find(({ state }) => state === 'stopped' || state === 'paused') ?? lacks[0] ?? null;
  }

  /** Somebody has said that the present pause is intended. */
  accept(name: string): void {
    const one = this.#of(name);
    Object.assign(one.habit, { isMissed: false, isIntended: true });
  }

  #of(name: string): Watched {
    const known = this.#all.get(name);
    if (known !== undefined) return known;
    const habit = { ranMs: 0, lastMs: null, steadySinceMs: 0, isMissed: false, isIntended: false, pauses: [] };
    const made = { pace: new Pace(), writtenMs: null, habit };
    this.#all.set(name, made);
    return made;
  }

  #stateOf({ pace, habit }: Watched, nowMs: Millis): SourceLack['state'] {
    // An hourly job that is within its usual pause is no sign that data still arrives.
    const goesOn = ({ pace: other }: Watched): boolean =>
      other.supply(nowMs) === 'flowing' && ((other.lastMs ?? 0) > (pace.lastMs ?? 0) || other.arrivals > pace.arrivals);
    if (pace.supply(nowMs) === 'stopped' && !habit.isIntended && !this.#read.some(goesOn)) return 'stopped';
    if (habit.isMissed && habit.ranMs - (habit.lastMs ?? 0) > 1.5 * learnedPauseMs(habit) + marginMs) return 'paused';
    return pace.lastMs === null ? 'unwritten' : 'resting';
  }
}

function noteWrite(habit: Habit): void {
  const { ranMs, lastMs, isIntended } = habit;
  const lengthMs = ranMs - (lastMs ?? ranMs);
  if (lastMs === null || lengthMs > steadyPauseMs) habit.steadySinceMs = ranMs;
  habit.isMissed ||= ranMs - habit.steadySinceMs >= steadyMs;
  habit.pauses = [{ lengthMs, endMs: ranMs, isIntended }, ...habit.pauses]
    .filter(({ endMs }) => ranMs - endMs < memoryMs)
    .sort((a, b) => b.lengthMs - a.lengthMs)
    .slice(0, mostPauses);
  habit.lastMs = ranMs;
  habit.isIntended = false;
}

/** A pause is learned once another of about its length has come, or one outage would hide the next. */
function learnedPauseMs({ pauses }: Habit): Millis {
  return (
    pauses.find((one, at) => one.isIntended || (pauses[at + 1]?.lengthMs ?? 0) >= 0.9 * one.lengthMs)?.lengthMs ?? 0
  );
}

function isHabit(row: unknown): row is Habit {
  return (
    isObject(row) && typeof row['ranMs'] === 'number' && Array.isArray(row['pauses']) && row['pauses'].every(isObject)
  );
}
