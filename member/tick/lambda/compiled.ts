/**
 * The interface of a compiled lambda. A lambda is compiled once per task (`LambdaProgram.compile`). It is then
 * specialized once for each combination of types of the fields and tags that it reads (its `references`). If a block
 * lacks a field or tag, the type is `'missing'`. One specialization works for blocks of any size. Rows in which a
 * reference has no value take a slower path, which gives the same result as Kapacitor 1.5.4.
 *
 *     const program = LambdaProgram.compile(lambda.expression);  // a Result, with Kapacitor 1.5.4's error text
 *     const columns = program.value.references.map((name) => block.columnOf(name));
 *     const kept = program.value.forColumns(columns).filter(columns, selection, count, into, run);
 */
import type { Random } from '../../base/cores/random.ts';
import type { Cell, Column, Int, ValueType } from './column.ts';
import type { OutputColumn } from './output-column.ts';
import type { LambdaStates } from './state.ts';

/** The context that an evaluation needs besides its columns. Each node has one, and updates it for each block. */
export interface LambdaRun {
  /** The wall clock in nanoseconds since 1970, for `now()`. Used only if the program's `needsClock` flag is set. */
  now: Int;
  /** The group number of each row. Undefined if all rows belong to group 0. Only stateful lambdas read it. */
  groups: ArrayLike<number> | undefined;
  /** State of `count()`, `sigma()` and `spread()` for each group, from `LambdaProgram.createStates`. */
  states: LambdaStates;
  /** Called for each row whose evaluation fails, in row order. */
  onError: OnRowError;
}

/** `message` is the same as in Kapacitor 1.5.4. `missing` is the field or tag whose absence is the cause. */
export type OnRowError = (row: number, message: string, missing?: string) => void;

export interface CompiledLambda {
  /** Type of the result. `'missing'` if the evaluation fails for every row. */
  readonly resultType: ValueType;
  /**
   * Checks the first `count` rows in `selection`. Writes the rows that satisfy the lambda to the `into` array (which
   * may be `selection` itself), in order, and returns how many there are. Rows that cause an error are dropped and
   * reported.
   */
  filter(columns: readonly Column[], selection: Int32Array, count: number, into: Int32Array, run: LambdaRun): number;
  /**
   * Evaluates the first `count` rows in `selection` and writes the results to `output`, a new column of type
   * `resultType`. Rows that fail are reported. Writes the indexes of the other rows to the `into` array (which may be
   * `selection` itself), and returns how many there are.
   */
  map(
    columns: readonly Column[],
    selection: Int32Array,
    count: number,
    output: OutputColumn,
    into: Int32Array,
    run: LambdaRun,
  ): number;
  /** Evaluates one row as a condition. If that fails, reports the error and returns false. */
  test(columns: readonly Column[], row: number, run: LambdaRun): boolean;
  /** Evaluates one row. If that fails, reports the error and returns undefined. */
  value(columns: readonly Column[], row: number, run: LambdaRun): Cell | undefined;
}

/** Seconds to add to UTC at an instant (seconds since 1970), for `hour()`, `day()` and similar functions. */
export type ZoneOffset = (unixSeconds: number) => number;

export interface LambdaOptions {
  /**
   * `'generated'` compiles generated source code and is several times faster. `'closures'` also works where a content
   * security policy forbids `new Function`.
   */
  readonly backEnd?: 'generated' | 'closures' | undefined;
  /** The time zone for time functions. Default: UTC. To match Kapacitor 1.5.4, pass the process's time zone. */
  readonly zone?: ZoneOffset;
  /** For `rand()`. Default: a fixed sequence. */
  readonly random?: Random;
  /**
   * Names of zero-argument functions that return a value from the row (`level()` in a handler's match). Each is listed
   * in `references` with its parentheses, as `level()`, and read from a column like a field.
   */
  readonly rowFunctions?: ReadonlySet<string>;
}
