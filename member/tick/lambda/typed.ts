/**
 * A lambda's tree once the types of the fields and tags that it reads are known. Every operation has been resolved, and
 * type errors have become `fail` nodes at the point where they occur.
 */
import type { Pattern } from '../text/pattern.ts';
import type { Cell, ValueType } from './column.ts';
import type { Kernel } from './kernel.ts';

interface Common {
  readonly type: ValueType;
  readonly canFail: boolean;
}

export type Typed =
  | (Common & { readonly op: 'constant'; readonly value: Cell | Pattern })
  /** Reads a referenced field or tag, such as `"value"`, from the current row. */
  | (Common & { readonly op: 'column'; readonly index: number })
  /** The whole-seconds part of a timestamp. */
  | (Common & { readonly op: 'seconds'; readonly index: number })
  /** Stands in for the argument of `isPresent` when that field or tag is missing. */
  | (Common & { readonly op: 'missing' })
  /** Evaluates the expressions in the `before` list in order, then fails. `missing` names the field or tag that is to blame. */
  | (Common & {
      readonly op: 'fail';
      readonly before: readonly Typed[];
      readonly message: string;
      readonly missing?: string | undefined;
    })
  | (Common & { readonly op: 'not'; readonly operand: Typed })
  | (Common & { readonly op: 'negate'; readonly operand: Typed })
  | (Common & { readonly op: 'and'; readonly left: Typed; readonly right: Typed })
  | (Common & { readonly op: 'or'; readonly left: Typed; readonly right: Typed })
  /** An `if()` whose branches can fail. Both are evaluated, but only an error in the chosen one counts. */
  | (Common & { readonly op: 'choice'; readonly condition: Typed; readonly yes: Typed; readonly no: Typed })
  | (Common & {
      readonly op: 'apply';
      readonly kernel: Kernel;
      readonly args: readonly Typed[];
      /** If the operation (`kernel`) fails, this text is prepended to its error message. */
      readonly prefix: string;
      /**
       * Selects the state that a stateful function such as `count()` uses. Slot 0 is the outer lambda's state for the
       * row's group. Higher slots belong to nested lambdas.
       */
      readonly slot: number;
    });

export function canAnyFail(parts: readonly Typed[]): boolean {
  return parts.some((part) => part.canFail);
}

export function fail(type: ValueType, message: string, before: readonly Typed[] = []): Typed {
  return { op: 'fail', type, canFail: true, before, message };
}

export function apply(kernel: Kernel, args: readonly Typed[], prefix = '', slot = 0): Typed {
  return {
    op: 'apply',
    type: kernel.result,
    canFail: kernel.canFail === true || canAnyFail(args),
    kernel,
    args,
    prefix,
    slot,
  };
}
