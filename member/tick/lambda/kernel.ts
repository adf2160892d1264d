import type { Random } from '../../base/cores/random.ts';
import type { Pattern } from '../text/pattern.ts';
import type { Cell, Int, ValueType } from './column.ts';
import type { ZoneOffset } from './compiled.ts';
import type { FunctionState } from './state.ts';

/**
 * What a kernel may need besides its operands. The kernel also stores its error here. Each specialization (a lambda
 * compiled for one combination of column types) has one context and reuses it.
 */
export interface KernelContext {
  /**
   * A kernel that fails stores its error message here. The kernel's result is then meaningless, and evaluation stops
   * with this error.
   */
  fault: string | undefined;
  /** The field or tag whose absence has caused `fault`. */
  missing: string | undefined;
  now: Int;
  /** The state that a stateful function works on. Before each call, it is set to `own` or to one of `shared`. */
  state: FunctionState;
  /** `own` is the state for the row's group. `shared` holds the states of nested lambdas. */
  own: FunctionState;
  shared: readonly FunctionState[];
  readonly zone: ZoneOffset;
  readonly random: Random;
}

export type Operand = Cell | Pattern;

/** The function that carries out a `Kernel`'s operation. Its arguments are the operands, then a `KernelContext`. */
export type KernelFunction = (...operands: readonly (Operand | KernelContext)[]) => Cell;

export type Inline = (operands: readonly string[]) => string;

/** A kernel implements one operation for specific operand types, such as `+` for two floats. */
export interface Kernel {
  readonly result: ValueType;
  readonly apply: KernelFunction;
  /** Emits the operation as inline JavaScript source. Only for operations that can't fail and keep no state. */
  readonly inline?: Inline | undefined;
  readonly canFail?: boolean;
  readonly isStateful?: boolean;
}

/** An operation on operands of specific types, such as `(a: number, b: number) => a + b`. */
export type Apply = (...operands: never[]) => Cell;

export type Traits = Omit<Kernel, 'result' | 'apply'>;

/**
 * Creates a kernel. This is the only place where operand types are assumed without a check. It is safe because
 * `typing.ts` selects each kernel by its operand types.
 */
export function kernel(result: ValueType, apply: Apply, traits: Traits = {}): Kernel {
  return { result, apply: apply as KernelFunction, ...traits };
}
