import { goQuote } from '../../base/go/go-quote.ts';
import { closureOf } from './closures.ts';
import type { RowClosure } from './closures.ts';
import type { Cell, Column, ValueType } from './column.ts';
import type { CompiledLambda, LambdaRun } from './compiled.ts';
import { generate } from './generate.ts';
import type { KernelContext } from './kernel.ts';
import { sourceFor } from './source.ts';
import type { LoopKind } from './source.ts';
import type { Typed } from './typed.ts';

/**
 * What a specialization (a lambda compiled for specific column types) needs from the `LambdaProgram` that created it.
 */
export interface SpecializationHost {
  readonly references: readonly string[];
  readonly isStateful: boolean;
  /** Returns the same lambda, compiled for other types. */
  specialize(types: readonly ValueType[]): Specialized;
}

/**
 * The lambda's expression tree with its types resolved, in two versions: one for computing a value, and one for testing
 * a condition.
 */
export interface TypedForms {
  readonly value: Typed;
  readonly predicate: Typed;
}

/**
 * The base class for `GeneratedLambda` and `ClosureLambda`. It handles error reporting, the result type, and rows that
 * lack a field or tag that the lambda reads.
 */
export abstract class Specialized implements CompiledLambda {
  readonly resultType: ValueType;
  protected readonly types: readonly ValueType[];
  protected readonly forms: TypedForms;
  protected readonly host: SpecializationHost;
  protected readonly context: KernelContext;

  constructor(forms: TypedForms, types: readonly ValueType[], host: SpecializationHost, context: KernelContext) {
    this.forms = forms;
    this.types = types;
    this.host = host;
    this.context = context;
    this.resultType = forms.value.op === 'fail' ? 'missing' : forms.value.type;
  }

  abstract readonly filter: CompiledLambda['filter'];
  abstract readonly map: CompiledLambda['map'];
  protected abstract readonly testComplete: CompiledLambda['test'];
  protected abstract readonly valueComplete: CompiledLambda['value'];

  test(columns: readonly Column[], row: number, run: LambdaRun): boolean {
    return this.isComplete(columns, row)
      ? this.testComplete(columns, row, run)
      : this.testIncomplete(columns, row, run);
  }

  value(columns: readonly Column[], row: number, run: LambdaRun): Cell | undefined {
    return this.isComplete(columns, row)
      ? this.valueComplete(columns, row, run)
      : this.valueIncomplete(columns, row, run);
  }

  /**
   * Evaluates a row that lacks a field or tag that the lambda refers to. Uses a version of the lambda compiled for that
   * row's types.
   */
  testIncomplete(columns: readonly Column[], row: number, run: LambdaRun): boolean {
    return this.isClash(columns, row, run) ? false : this.forRow(columns, row).testComplete(columns, row, run);
  }

  valueIncomplete(columns: readonly Column[], row: number, run: LambdaRun): Cell | undefined {
    return this.isClash(columns, row, run) ? undefined : this.forRow(columns, row).valueComplete(columns, row, run);
  }

  protected isComplete(columns: readonly Column[], row: number): boolean {
    for (let i = 0; i < columns.length; i++)
      if (this.types[i] !== 'missing' && columns[i]?.present?.[row] === 0) return false;
    return true;
  }

  private isClash(columns: readonly Column[], row: number, run: LambdaRun): boolean {
    for (let i = 0; i < columns.length; i++) {
      if (columns[i]?.clash?.[row] !== 1) continue;
      run.onError(row, `cannot have field and tags with same name ${goQuote(this.host.references[i] ?? '')}`);
      return true;
    }
    return false;
  }

  private forRow(columns: readonly Column[], row: number): Specialized {
    return this.host.specialize(
      this.types.map((type, index) => (columns[index]?.present?.[row] === 0 ? 'missing' : type)),
    );
  }
}

/**
 * Implements the evaluation loops as generated code. Each method starts as a stub: on the first call, it generates the
 * loop and replaces itself with that loop.
 */
export class GeneratedLambda extends Specialized {
  override filter: CompiledLambda['filter'] = (...args) => {
    this.filter = this.generated('filter', this.forms.predicate);
    return this.filter(...args);
  };

  override map: CompiledLambda['map'] = (...args) => {
    this.map = this.generated('map', this.forms.value);
    return this.map(...args);
  };

  protected override testComplete: CompiledLambda['test'] = (...args) => {
    this.testComplete = this.generated('test', this.forms.predicate);
    return this.testComplete(...args);
  };

  protected override valueComplete: CompiledLambda['value'] = (...args) => {
    this.valueComplete = this.generated('value', this.forms.value);
    return this.valueComplete(...args);
  };

  private generated<Kind extends LoopKind>(kind: Kind, typed: Typed): CompiledLambda[Kind] {
    return generate(
      sourceFor(kind, typed, this.types, this.host.isStateful),
      this.context,
      this,
    ) as CompiledLambda[Kind];
  }
}

/** Implements the evaluation loops with closures instead of generated code. */
export class ClosureLambda extends Specialized {
  private readonly valueClosure = closureOf(this.forms.value, this.context);
  private readonly predicateClosure = closureOf(this.forms.predicate, this.context);

  override readonly filter: CompiledLambda['filter'] = (columns, selection, count, into, run) => {
    const isFull = columns.every(({ present }) => present === undefined);
    let kept = 0;
    for (let i = 0; i < count; i++) {
      const row = selection[i] ?? 0;
      if (isFull ? this.run(this.predicateClosure, columns, row, run) === true : this.test(columns, row, run))
        into[kept++] = row;
    }
    return kept;
  };

  override readonly map: CompiledLambda['map'] = (columns, selection, count, output, into, run) => {
    const isFull = columns.every(({ present }) => present === undefined);
    let kept = 0;
    for (let i = 0; i < count; i++) {
      const row = selection[i] ?? 0;
      const value = isFull ? this.run(this.valueClosure, columns, row, run) : this.value(columns, row, run);
      if (value === undefined) continue;
      output.set(row, value);
      into[kept++] = row;
    }
    return kept;
  };

  protected override readonly testComplete: CompiledLambda['test'] = (columns, row, run) =>
    this.run(this.predicateClosure, columns, row, run) === true;

  protected override readonly valueComplete: CompiledLambda['value'] = (columns, row, run) =>
    this.run(this.valueClosure, columns, row, run);

  private run(closure: RowClosure, columns: readonly Column[], row: number, run: LambdaRun): Cell | undefined {
    const { context } = this;
    context.now = run.now;
    if (this.host.isStateful) {
      context.own = run.states.of(run.groups?.[row] ?? 0);
      context.shared = run.states.shared;
    }
    const value = closure(columns, row);
    if (context.fault === undefined) return typeof value === 'object' ? undefined : value;
    const { fault, missing } = context;
    context.fault = context.missing = undefined;
    run.onError(row, fault, missing);
    return undefined;
  }
}
