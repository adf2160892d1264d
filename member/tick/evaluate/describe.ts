/**
 * How the pipeline layer makes its objects (nodes, alert handlers, …) available to scripts.
 *
 * A node's file declares one `ObjectDefinition`. The evaluator looks up names, checks the number and types of
 * arguments, and reports errors with the same messages as Go's `reflect` package. Names are written as in scripts
 * (`periodCount`). A script may capitalize the first letter, as in Kapacitor 1.5.4.
 *
 *     const windowDefinition: ObjectDefinition<WindowNode> = nodeDefinition({
 *       goType: '*pipeline.WindowNode',
 *       help: { period: ['How much time each window covers.', '.period(10s)'], align: [...] },
 *       properties: {
 *         period: field('duration', (node, period) => { node.period = period; }, (node) => durationValue(node.period)),
 *         align: method([], (node) => { node.isAligned = true; }),
 *       },
 *     });
 *
 * The node's file also exports the chain method that creates the node:
 *
 *     export const windowModule = chainMethod('window', adding(WindowNode), ['Collects points …', '|window() …']);
 */
import type { HelpTable } from '../../base/rules/help.ts';
import type { LambdaNode } from '../syntax/node.ts';
import type { ScriptValue } from './value.ts';

/**
 * Anything on which a script can use `|`, `.` or `@`. The evaluator compares objects only by identity and never looks
 * inside.
 */
export interface ScriptObject {
  readonly definition: ObjectDefinition;
}

export interface ObjectDefinition<Self extends ScriptObject = ScriptObject> {
  /** The Go type name in Kapacitor 1.5.4, such as `*pipeline.WindowNode`, for error messages. */
  readonly goType: string;
  /** Whether the object can be passed where a node is expected (`join`, `union`). */
  readonly isNode?: boolean;
  /**
   * Definitions that this one inherits from, like embedded structs in Go. A name that is not found here is looked up in
   * them, in order and recursively.
   */
  readonly embeds?: readonly ObjectDefinition[];
  /** Editor help for each of the object's own properties and methods. */
  readonly help?: HelpTable;
  readonly properties: Readonly<Record<string, PropertyDefinition<Self>>>;
  readonly chainMethods: Readonly<Record<string, MethodDefinition<Self>>>;
}

/**
 * For each TICKscript argument type, the JavaScript type that a method receives. Integers are 64-bit, and durations are
 * in nanoseconds.
 */
export interface ArgValues {
  string: string;
  int: bigint;
  float: number;
  bool: boolean;
  duration: bigint;
  lambda: LambdaNode;
  /** The pattern in RE2's syntax. It is known to compile. */
  regex: string;
  star: ScriptValue;
  list: readonly ScriptValue[];
  /** Any value, unchecked, like Go's `interface{}`. */
  any: ScriptValue;
  node: ScriptObject;
}

export type ArgType = keyof ArgValues;
export type ArgTuple<A extends readonly ArgType[]> = {
  -readonly [K in keyof A]: A[K] extends ArgType ? ArgValues[A[K]] : never;
};

/** The current call, with functions that report an error at its position in the script. */
export interface Call {
  readonly name: string;
  /** Use this for cases in which Kapacitor 1.5.4 returns an error. Format: `line 1 char 2: MESSAGE`. */
  fail(message: string): ScriptFailure;
  /**
   * Use this for cases in which Kapacitor 1.5.4 panics. Format: `line 1 char 2: error calling func "f" on obj *T:
   * MESSAGE`.
   */
  panic(message: string): ScriptFailure;
}

export interface ScriptFailure {
  readonly failure: string;
}

/**
 * The result of a call: an object, a value, an error, or nothing. If a property returns nothing, the chain continues
 * with the same object.
 */
export type CallOutcome = ScriptObject | ScriptValue | ScriptFailure | undefined | void;

/**
 * A method that scripts can call. `apply` uses TypeScript's method syntax, whose parameters are checked less strictly,
 * so a definition with narrower object and argument types is accepted too. This is safe because the evaluator looks up
 * a method on the object it is called on, and checks the arguments against `args` before the call.
 */
export interface MethodDefinition<Self extends ScriptObject = ScriptObject> {
  readonly kind: 'method';
  readonly args: readonly ArgType[];
  /** The type of any additional arguments. */
  readonly rest: ArgType | undefined;
  apply(self: Self, args: readonly unknown[], call: Call): CallOutcome;
}

/** A property that scripts can both set with one argument (`.period(10s)`) and read (`var p = node.period`). */
export interface FieldDefinition<Self extends ScriptObject = ScriptObject> {
  readonly kind: 'field';
  readonly type: ArgType;
  set(self: Self, value: unknown): void;
  get(self: Self): ScriptValue;
}

export type PropertyDefinition<Self extends ScriptObject = ScriptObject> =
  | FieldDefinition<Self>
  | MethodDefinition<Self>;

/** A method with fixed arguments. */
export function method<Self extends ScriptObject, const A extends readonly ArgType[]>(
  args: A,
  apply: (self: Self, args: ArgTuple<A>, call: Call) => CallOutcome,
): MethodDefinition<Self> {
  return { kind: 'method', args, rest: undefined, apply };
}

/**
 * A method that takes any number of extra arguments of type `rest` after the fixed `args`. `apply` receives the extra
 * ones as an array.
 */
export function variadicMethod<Self extends ScriptObject, const A extends readonly ArgType[], const R extends ArgType>(
  args: A,
  rest: R,
  apply: (self: Self, args: ArgTuple<A>, rest: readonly ArgValues[R][], call: Call) => CallOutcome,
): MethodDefinition<Self> {
  return {
    kind: 'method',
    args,
    rest,
    // The evaluator has already checked both the fixed and the additional arguments.
    apply: (self, all, call) =>
      apply(self, all.slice(0, args.length) as ArgTuple<A>, all.slice(args.length) as ArgValues[R][], call),
  };
}

export function field<Self extends ScriptObject, const T extends ArgType>(
  type: T,
  set: (self: Self, value: ArgValues[T]) => void,
  get: (self: Self) => ScriptValue,
): FieldDefinition<Self> {
  return { kind: 'field', type, set, get };
}

/** A function that is called without an object, such as `time(10s)`. */
export interface GlobalFunction {
  readonly args: readonly ArgType[];
  readonly rest?: ArgType;
  apply(args: readonly unknown[], call: Call): CallOutcome;
}

/** `@name(…)`: a configured UDF. It gets its arguments unchecked, and its errors don't include a script position. */
export interface DynamicMethod {
  apply(self: ScriptObject, args: readonly ScriptValue[], call: Call): CallOutcome;
}

/** The names that are defined when a script starts. Their order is preserved, because error messages list them. */
export interface Scope {
  readonly values: ReadonlyMap<string, ScriptValue>;
  readonly functions: ReadonlyMap<string, GlobalFunction>;
  readonly dynamicMethods: ReadonlyMap<string, DynamicMethod>;
}
