/**
 * Limits the cost of scripts, lambdas and templates. Loops that can do a lot of work for a small input report that work
 * to `spend`, in units of about a nanosecond. Anything that runs user code calls `allow` with a budget. When the budget
 * is exceeded, `spend` throws, so only the task or handler fails, not the whole member. The remaining budget is scoped
 * to the current call stack, so it doesn't have to be passed as an argument. Time plays no part, because a busy host must
 * not stop a valid task.
 */
export class TooMuchWork extends Error {}

interface Allowance {
  work: number;
  /** The work done up to the most recent check of the budget (see `lookEvery`). */
  spent: number;
  /** Whether something else is to blame for a full memory. */
  readonly isBlameless: (() => boolean) | undefined;
}

/** The number of work units between checks of the budget. */
const lookEvery = 1_000_000;
/** A step that does more work than this may fill the memory by itself, however little its task has retained. */
const ordinaryWork = 20_000_000;

/** Included in the error message of any task that was stopped because memory was nearly full. */
export const stoppedForMemory = 'stopped, because the memory of this member is nearly full';

let current: Allowance | undefined;
/**
 * The work left until the next check. It is stored in a typed array, because V8 would allocate a new number on every
 * update of a plain variable.
 */
const left = new Float64Array([Number.POSITIVE_INFINITY]);

let cpuMs = (): number => 0;
let isMemoryFull = (): boolean => false;

/** Sets the functions that tell the CPU time used so far, for `timed`, and whether memory is full. */
export function measureWorkWith(usedCpuMs: () => number, isFull = (): boolean => false): void {
  cpuMs = usedCpuMs;
  isMemoryFull = isFull;
}

/** Throws `TooMuchWork` if the budget is exceeded. */
export function spend(work: number): void {
  const rest = (left[0] ?? 0) - work;
  left[0] = rest;
  if (rest < 0) look(rest);
}

function look(rest: number): void {
  left[0] = lookEvery;
  if (current === undefined) return;
  current.spent += lookEvery - rest;
  if (isMemoryFull() && !isSpared(current))
    throw new TooMuchWork(`${stoppedForMemory}: a single step of the task would use up the remaining memory`);
  if (current.spent > current.work)
    throw new TooMuchWork(
      'stopped, because it took too much work at once: the script creates too many points, groups or strings',
    );
}

function isSpared({ spent, isBlameless }: Allowance): boolean {
  return spent <= ordinaryWork && isBlameless?.() === true;
}

/** Runs a function with its own budget, regardless of how much the caller has left. */
export function allow<T>(work: number, run: () => T, isBlameless?: () => boolean): T {
  return within(work, run, false, isBlameless);
}

/** Raises the budget of the innermost `allow`, when it turns out that there is more data to work on. */
export function allowMore(work: number): void {
  if (current !== undefined) current.work += work;
}

/** An object that stands for the innermost `allow`. Undefined outside of any. */
export function currentAllowance(): object | undefined {
  return current;
}

/** Like `allow`, but the work also counts towards the caller's budget. */
export function allowPart<T>(work: number, run: () => T): T {
  return within(work, run, true);
}

/** Runs work that no script can multiply, such as reading an answer or moving held points. A full memory still stops it. */
export function uncounted<T>(run: () => T): T {
  return within(Number.POSITIVE_INFINITY, run, false);
}

function within<T>(work: number, run: () => T, isPart: boolean, isBlameless = current?.isBlameless): T {
  const outer = current;
  const outerLeft = left[0] ?? 0;
  const mine: Allowance = { work, spent: 0, isBlameless };
  current = mine;
  left[0] = lookEvery;
  try {
    return run();
  } finally {
    const spent = mine.spent + lookEvery - (left[0] ?? 0);
    current = outer;
    left[0] = isPart ? outerLeft - spent : outerLeft;
  }
}

/**
 * Charges a call's CPU time to the work budget, for a library whose work can't be counted. Unlike the clock, CPU time
 * stands still while other programs run.
 */
export function timed<T>(run: () => T): T {
  const startMs = cpuMs();
  const result = run();
  spend((cpuMs() - startMs) * 1e6);
  return result;
}

/** The maximum allowed string length. */
const longestText = 4 * 1024 * 1024;
/** Strings shorter than this are too cheap to be worth charging to the work budget. */
const shortText = 1024;

/** Charges the cost of a string created by a user's expression to the work budget, and returns the string. */
export function countText(text: string): string {
  if (text.length > shortText) countTextOf(text.length);
  return text;
}

/** Charges the cost of a string of this length to the work budget. Call this before creating the string. */
export function countTextOf(length: number): void {
  if (length > longestText)
    throw new TooMuchWork(
      `stopped, because it made a string of ${length} characters: at most ${longestText} are allowed`,
    );
  spend(10 * length);
}

/**
 * Explains why a user's script or template failed, if it exceeded the work budget or was nested too deeply. Undefined
 * for other errors.
 */
export function sizeProblem(thrown: unknown): string | undefined {
  if (thrown instanceof TooMuchWork) return thrown.message;
  return thrown instanceof RangeError && thrown.message.includes('call stack')
    ? 'stopped, because it is nested too deeply'
    : undefined;
}
