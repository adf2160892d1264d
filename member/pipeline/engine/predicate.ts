import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { lambdaOptions } from '../environment.ts';
import type { Clock, LambdaWorld } from '../environment.ts';
import { LambdaProgram } from '../../tick/lambda/program.ts';
import type { LambdaRun, OnRowError } from '../../tick/lambda/compiled.ts';
import type { LambdaStates } from '../../tick/lambda/state.ts';
import type { Node } from '../../tick/syntax/node.ts';
import type { Group } from './groups.ts';
import { inHalves, LambdaInput, mixed } from './lambda-input.ts';
import type { Rows } from './rows.ts';

const ignoreError: OnRowError = () => {};

/** A lambda used as a condition, with its state. */
export class Predicate {
  readonly program: LambdaProgram;
  /** Whether functions such as `count()` have separate state for each group. */
  isGrouped = true;
  private readonly input = new LambdaInput();
  private readonly clock: Clock;
  private readonly run: LambdaRun;
  /** A one-element list of row indexes, reused by `test` for the row being tested. */
  private readonly single = new Int32Array(1);

  private constructor(program: LambdaProgram, clock: Clock) {
    this.program = program;
    this.clock = clock;
    this.run = { now: 0, groups: undefined, states: program.createStates(), onError: ignoreError };
  }

  /** Compiles a condition. Errors match Kapacitor 1.5.4 once the caller adds a prefix such as "Failed to compile…". */
  static compile(expression: Node, world: LambdaWorld): Result<Predicate, string> {
    const program = LambdaProgram.compile(expression, lambdaOptions(world));
    return program.ok ? ok(new Predicate(program.value, world.clock)) : err(program.error);
  }

  /**
   * Writes the indexes of the matching rows to `into`, which may be the same array as `selected`. Returns the number of
   * matches.
   */
  filter(rows: Rows, selected: Int32Array, count: number, into: Int32Array, onError: OnRowError): number {
    this.prepare(rows, onError);
    return this.filterPart(rows, selected, count, into);
  }

  /** Tests one row. If the lambda fails, reports the error and returns false. */
  test(rows: Rows, row: number, onError: OnRowError): boolean {
    this.prepare(rows, onError);
    this.single[0] = row;
    const columns = this.input.columns(this.program.references, rows, this.single, 1);
    return columns !== mixed && this.program.forColumns(columns).test(columns, row, this.run);
  }

  /** In a batch whose tags were changed, the rows have other groups than the batch that the node has seen. */
  heldGroups(): Iterable<number> {
    return this.run.states.numbers();
  }

  /** Empty unless the lambda has running totals. */
  get totals(): readonly LambdaStates[] {
    return this.program.isStateful ? [this.run.states] : [];
  }

  dropGroup(group: Group): void {
    if (this.isGrouped) this.run.states.drop(group.number);
  }

  private prepare(rows: Rows, onError: OnRowError): void {
    if (this.program.needsClock) this.run.now = this.clock.wallNs();
    this.run.groups = this.isGrouped ? rows.groups : undefined;
    this.run.onError = onError;
  }

  private filterPart(rows: Rows, selected: Int32Array, count: number, into: Int32Array): number {
    const columns = this.input.columns(this.program.references, rows, selected, count);
    if (columns !== mixed) return this.program.forColumns(columns).filter(columns, selected, count, into, this.run);
    let kept = 0;
    const parts: Int32Array[] = [];
    inHalves(selected, count, (part, length) => {
      const found = new Int32Array(length);
      parts.push(found.subarray(0, this.filterPart(rows, part, length, found)));
    });
    for (const part of parts) {
      into.set(part, kept);
      kept += part.length;
    }
    return kept;
  }
}
