import { seededRandom } from '../../base/cores/random.ts';
import { ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import type { Node } from '../syntax/node.ts';
import type { Column, ValueType } from './column.ts';
import type { CompiledLambda, LambdaOptions } from './compiled.ts';
import { prepare } from './expression.ts';
import type { PreparedLambda } from './expression.ts';
import type { KernelContext } from './kernel.ts';
import { ClosureLambda, GeneratedLambda } from './specialized.ts';
import type { Specialized, TypedForms } from './specialized.ts';
import { LambdaStates, newFunctionState } from './state.ts';
import { typeExpression } from './typing.ts';

export const statefulFunctions = ['count', 'sigma', 'spread'];

/** A lambda expression, validated as far as is possible without input data. `compiled.ts` shows how to use it. */
export class LambdaProgram {
  /**
   * The unique names of the fields and tags that the lambda reads, in order of first appearance. `time` is the row's
   * timestamp.
   */
  readonly references: readonly string[];
  /** Whether the lambda counts or remembers earlier values, and so needs `run.groups`. */
  readonly isStateful: boolean;
  /** Whether the lambda reads the clock, and so needs `run.now`. */
  readonly needsClock: boolean;
  private readonly prepared: PreparedLambda;
  private readonly options: LambdaOptions;
  private readonly specializations = new Map<string, Specialized>();
  private latest: { readonly types: readonly ValueType[]; readonly compiled: Specialized } | undefined;

  private constructor(prepared: PreparedLambda, options: LambdaOptions) {
    this.prepared = prepared;
    this.options = options;
    this.references = prepared.references;
    this.needsClock = prepared.functions.has('now');
    this.isStateful = statefulFunctions.some((name) => prepared.functions.has(name));
  }

  /**
   * Compiles a lambda. Error messages match those of `NewExpression` in Kapacitor 1.5.4. The caller adds any prefix,
   * such as "Failed to compile …".
   */
  static compile(expression: Node, options: LambdaOptions = {}): Result<LambdaProgram, string> {
    const prepared = prepare(expression, options.rowFunctions);
    return prepared.ok ? ok(new LambdaProgram(prepared.value, options)) : prepared;
  }

  /** Compiles the lambda for the given types of the fields and tags in `references`. The result is cached. */
  specialize(types: readonly ValueType[]): Specialized {
    const key = types.join(' ');
    const known = this.specializations.get(key);
    if (known !== undefined) return known;
    const input = { references: this.references, types, scopeNames: this.references };
    const { root } = this.prepared;
    const forms: TypedForms = {
      value: typeExpression(root, input, 'value'),
      predicate: typeExpression(root, input, 'predicate'),
    };
    const Form = this.options.backEnd === 'closures' ? ClosureLambda : GeneratedLambda;
    const made = new Form(forms, types, this, this.newContext());
    this.specializations.set(key, made);
    return made;
  }

  /** Compiles the lambda for the given columns, which are in the same order as `references`. The result is cached. */
  forColumns(columns: readonly Column[]): CompiledLambda {
    const { latest } = this;
    if (latest !== undefined && areOfTypes(columns, latest.types)) return latest.compiled;
    const types = columns.map((column) => column.type);
    const compiled = this.specialize(types);
    this.latest = { types, compiled };
    return compiled;
  }

  /** Creates fresh state for one node that uses this lambda. */
  createStates(): LambdaStates {
    return new LambdaStates(this.prepared.nestedLambdas);
  }

  private newContext(): KernelContext {
    const state = newFunctionState();
    const { zone = () => 0, random = seededRandom(1) } = this.options;
    return { fault: undefined, missing: undefined, now: 0, state, own: state, shared: [], zone, random };
  }
}

function areOfTypes(columns: readonly Column[], types: readonly ValueType[]): boolean {
  for (let i = 0; i < types.length; i++) if (columns[i]?.type !== types[i]) return false;
  return true;
}
