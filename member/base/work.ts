/**
 * Limits the cost of scripts, lambdas and templates. Loops that can do a lot of work for a small input report that work
 * to `spend`, in units of about a nanosecond. Anything that runs user code calls `allow` with a budget. When the budget
 * is exceeded, `spend` throws, so only the task or handler fails, not the whole member. The remaining budget is scoped
 * to the current call stack, so it doesn't have to be passed as an argument.
 */
export class TooMuchWork extends Error {}

interface Allowance {
  readonly work: number;
  /** The work done up to the most recent check of the budget (see `lookEvery`). */
  spent: number;
  /** The time of the first check (see `lookEvery`). The time limit starts then. */
  startMs: number | undefined;
}

/** The number of work units between checks of the budget and the clock. */
const lookEvery = 1_000_000;
/**
 * A budget also sets a time limit: this many nanoseconds for each of its work units. The time limit stops work whose
 * cost was underestimated.
 */
const slowestUnitNs = 2;
/**
 * The time limit applies only once this fraction of the work budget has been spent. If time runs out earlier, the cause
 * is a slow machine, not the script.
 */
const suspiciousPart = 0.1;

/** Included in the error message of any task that was stopped because memory was nearly full. */
export const stoppedForMemory = 'stopped, because the memory of this member is nearly full';

let current: Allowance | undefined;
/**
 * The work left until the next check. It is stored in a typed array, because V8 would allocate a new number on every
 * update of a plain variable.
 */
const left = new Float64Array([Number.POSITIVE_INFINITY]);

let clock = (): number => 0;
let isMemoryFull = (): boolean => false;

/**
 * Sets the monotonic clock (in milliseconds) and the function that checks whether memory is full. Without them, only
 * the amount of work is limited.
 */
export function measureWorkWith(nowMs: () => number, isFull = (): boolean => false): void {
  clock = nowMs;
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
  if (isMemoryFull())
    throw new TooMuchWork(`${stoppedForMemory}: a single step of the task would use up the remaining memory`);
  const nowMs = clock();
  current.startMs ??= nowMs;
  const { work, spent, startMs } = current;
  const isSlow = (nowMs - startMs) * 1e6 > slowestUnitNs * work && spent > suspiciousPart * work;
  if (spent > work || isSlow)
    throw new TooMuchWork(
      'stopped, because it took too much work at once: the script creates too many points, groups or strings',
    );
}

/** Runs a function with its own budget, regardless of how much the caller has left. */
export function allow<T>(work: number, run: () => T): T {
  return within(work, run, false);
}

/** Like `allow`, but the work also counts towards the caller's budget. */
export function allowPart<T>(work: number, run: () => T): T {
  return within(work, run, true);
}

function within<T>(work: number, run: () => T, isPart: boolean): T {
  const outer = current;
  const outerLeft = left[0] ?? 0;
  const mine: Allowance = { work, spent: 0, startMs: undefined };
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

/** Times a call and charges that time to the work budget. For calls whose cost is not known in advance. */
export function timed<T>(run: () => T): T {
  const startMs = clock();
  const result = run();
  spend((clock() - startMs) * 1e6);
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
