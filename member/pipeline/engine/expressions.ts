import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { lambdaOptions } from '../environment.ts';
import type { Clock, LambdaWorld } from '../environment.ts';
import type { Column } from '../../tick/lambda/column.ts';
import type { LambdaRun, OnRowError } from '../../tick/lambda/compiled.ts';
import { OutputColumn } from '../../tick/lambda/output-column.ts';
import { LambdaProgram } from '../../tick/lambda/program.ts';
import type { LambdaStates } from '../../tick/lambda/state.ts';
import type { LambdaNode } from '../../tick/syntax/node.ts';
import type { Group } from './groups.ts';
import { inHalves, LambdaInput, mixed } from './lambda-input.ts';
import type { RowField, Rows } from './rows.ts';

/** The results of a list of expressions for some rows of a block. */
export interface Evaluated {
  /**
   * The indexes of the rows for which every expression succeeded, in order. If an `into` array was passed to
   * `evaluate`, this is that same array.
   */
  readonly selected: Int32Array;
  count: number;
  /**
   * The results, one per name. If a later expression uses a name that refers to both an earlier result and a field, the
   * field takes precedence. Its value then also replaces the earlier result in this list.
   */
  readonly results: readonly RowField[];
  /** The fields and tags that the expressions read. Each name appears only once. */
  readonly references: readonly RowField[];
}

interface Expression {
  readonly name: string;
  readonly program: LambdaProgram;
  readonly run: LambdaRun;
  /** Where the result is stored in the list of results. Expressions with the same name share one index. */
  readonly place: number;
  /** For each name that the expression refers to: the index of an earlier expression's result with that name, or -1. */
  readonly earlier: readonly number[];
  /** The columns in the current block that the expression refers to. */
  readonly columns: Column[];
}

/** The lambdas of an `eval` node. They are evaluated in order, and each can use the earlier results. */
export class Expressions {
  private readonly expressions: readonly Expression[];
  private readonly clock: Clock;
  private readonly needsClock: boolean;
  private readonly input = new LambdaInput();

  private constructor(expressions: readonly Expression[], clock: Clock) {
    this.expressions = expressions;
    this.clock = clock;
    this.needsClock = expressions.some(({ program }) => program.needsClock);
  }

  static compile(
    lambdas: readonly LambdaNode[],
    names: readonly string[],
    world: LambdaWorld,
  ): Result<Expressions, string> {
    const expressions: Expression[] = [];
    const places = new Map<string, number>();
    for (const [index, lambda] of lambdas.entries()) {
      const name = names[index];
      if (name === undefined) return err("must provide one name per expression via the 'As' property");
      if (lambda.expression === undefined) return err(`Failed to compile ${index} expression: no expression`);
      const program = LambdaProgram.compile(lambda.expression, lambdaOptions(world));
      if (!program.ok) return err(`Failed to compile ${index} expression: ${program.error}`);
      const run: LambdaRun = { now: 0, groups: undefined, states: program.value.createStates(), onError: () => {} };
      const earlier = program.value.references.map((reference) => places.get(reference) ?? -1);
      const place = places.get(name) ?? places.size;
      places.set(name, place);
      expressions.push({ name, program: program.value, run, place, earlier, columns: [] });
    }
    return ok(new Expressions(expressions, world.clock));
  }

  refersTo(name: string): boolean {
    return this.expressions.some(({ program }) => program.references.includes(name));
  }

  /**
   * Evaluates the expressions for the selected rows. Usually calls `done` once. If a name refers to different things in
   * different rows, the rows are split up and `done` is called for each part, in row order. `into` receives the indexes
   * of the rows that succeeded, and must have room for `count` of them. If `into` is undefined, each call to `done`
   * gets a new array.
   */
  evaluate(
    rows: Rows,
    selected: Int32Array,
    count: number,
    into: Int32Array | undefined,
    onError: OnRowError,
    done: (rows: Rows, evaluated: Evaluated) => void,
  ): void {
    const now = this.needsClock ? this.clock.wallNs() : 0;
    const { expressions } = this;
    for (let i = 0; i < expressions.length; i++) {
      const run = expressions[i]?.run;
      if (run === undefined) continue;
      run.now = now;
      run.groups = rows.groups;
      run.onError = onError;
    }
    this.evaluatePart(rows, selected, count, into, done);
  }

  /** The states of the lambdas that have running totals. */
  get totals(): readonly LambdaStates[] {
    return this.expressions.filter(({ program }) => program.isStateful).map(({ run }) => run.states);
  }

  *heldGroups(): Iterable<number> {
    for (const { run } of this.expressions) yield* run.states.numbers();
  }

  dropGroup(group: Group): void {
    for (const { run } of this.expressions) run.states.drop(group.number);
  }

  private evaluatePart(
    rows: Rows,
    selected: Int32Array,
    count: number,
    into: Int32Array | undefined,
    done: (rows: Rows, evaluated: Evaluated) => void,
  ): void {
    if (count > 1 && this.isMixed(rows, selected, count)) {
      inHalves(selected, count, (part, length) => this.evaluatePart(rows, part, length, into, done));
      return;
    }
    const kept = into ?? new Int32Array(count);
    const results: RowField[] = [];
    const references: RowField[] = [];
    const { expressions } = this;
    let source = selected;
    let left = count;
    for (let i = 0; i < expressions.length; i++) {
      const expression = expressions[i];
      if (expression === undefined) continue;
      this.readColumns(expression, rows, source, left, results, references);
      const compiled = expression.program.forColumns(expression.columns);
      // Rows for which an expression fails are dropped. The rest have a value for every result, so downstream nodes
      // don't need to check for missing values.
      const output = new OutputColumn(compiled.resultType, rows.length);
      left = compiled.map(expression.columns, source, left, output, kept, expression.run);
      source = kept;
      results[expression.place] = { name: expression.name, column: output };
    }
    if (source === selected) kept.set(selected.subarray(0, count));
    done(rows, { selected: kept, count: left, results, references });
  }

  /** Finds the column for each name that the expression refers to: a field, a tag or an earlier result. */
  private readColumns(
    { program, earlier, columns }: Expression,
    rows: Rows,
    selected: Int32Array,
    count: number,
    results: RowField[],
    references: RowField[],
  ): void {
    const names = program.references;
    for (let i = 0; i < names.length; i++) {
      const name = names[i] ?? '';
      const place = earlier[i] ?? -1;
      const result = place < 0 ? undefined : results[place]?.column;
      const column = this.input.column(name, rows, selected, count, result);
      if (column === mixed) throw new Error('rows with mixed types must be split before evaluation');
      columns[i] = column;
      if (column === result || column.type === 'missing' || name === 'time') continue;
      setField(references, name, column);
      // As in Kapacitor 1.5.4, if the point has a value with the same name as an earlier expression's result, the
      // point's value replaces that result.
      if (place >= 0) results[place] = { name, column };
    }
  }

  /**
   * Whether any name refers to different things in different rows, such as a field in one row and a tag in another. A
   * name may also refer to an earlier expression's result. Results have not been computed yet, so `someResult` stands
   * in for them.
   */
  private isMixed(rows: Rows, selected: Int32Array, count: number): boolean {
    const { expressions } = this;
    for (let i = 0; i < expressions.length; i++) {
      const expression = expressions[i];
      if (expression === undefined) continue;
      const names = expression.program.references;
      for (let j = 0; j < names.length; j++) {
        const result = (expression.earlier[j] ?? -1) < 0 ? undefined : someResult;
        if (this.input.column(names[j] ?? '', rows, selected, count, result) === mixed) return true;
      }
    }
    return false;
  }
}

const someResult: Column = { type: 'float', values: [] };

function setField(fields: RowField[], name: string, column: Column): void {
  for (let i = 0; i < fields.length; i++) {
    if (fields[i]?.name !== name) continue;
    fields[i] = { name, column };
    return;
  }
  fields.push({ name, column });
}
