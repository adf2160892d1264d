import { err, ok } from '../../../../base/errors/result.ts';
import type { Result } from '../../../../base/errors/result.ts';
import type { LambdaNode } from '../../../../tick/syntax/node.ts';
import type { PointError } from '../../../engine/node-errors.ts';
import type { LambdaWorld } from '../../../environment.ts';
import { Predicate } from '../../../engine/predicate.ts';
import { allRows, type Rows } from '../../../engine/rows.ts';

/** OK is 0, INFO is 1, WARNING is 2 and CRITICAL is 3. */
export type LevelRank = number;

export const critical: LevelRank = 3;
/** The result if the current level's own lambda fails. Such a point says nothing about the fault. */
export const unknownLevel: LevelRank = -1;

type LevelLambdas = Readonly<Record<`${'info' | 'warn' | 'crit'}${'' | 'Reset'}`, LambdaNode | undefined>>;

type OnLevelError = (level: LevelRank, error: PointError, isReset: boolean) => void;

/** Uses the node's expressions to determine a row's level. */
export class Levels {
  private readonly levels: readonly (Condition | undefined)[];
  private readonly resets: readonly (Condition | undefined)[];

  /** The level whose lambda has failed last. */
  private failed = unknownLevel;

  private constructor(levels: readonly (Condition | undefined)[], resets: readonly (Condition | undefined)[]) {
    this.levels = levels;
    this.resets = resets;
  }

  /**
   * As in Kapacitor 1.5.4, a reset expression such as `warnReset` is ignored unless the matching level (`warn`) has an
   * expression too.
   */
  static compile(node: LevelLambdas, world: LambdaWorld): Result<Levels, string> {
    const levels: (Condition | undefined)[] = [undefined];
    const resets: (Condition | undefined)[] = [undefined];
    for (const name of ['info', 'warn', 'crit'] as const) {
      const level = node[name]?.expression;
      const reset = node[`${name}Reset`]?.expression;
      if (level === undefined) {
        levels.push(undefined);
        resets.push(undefined);
        continue;
      }
      const compiled = Predicate.compile(level, world);
      if (!compiled.ok) return err(`Failed to compile stateful expression for ${name}: ${compiled.error}`);
      levels.push(new Condition(compiled.value));
      const compiledReset = reset === undefined ? ok(undefined) : Predicate.compile(reset, world);
      if (!compiledReset.ok)
        return err(`Failed to compile stateful expression for ${name}Reset: ${compiledReset.error}`);
      resets.push(compiledReset.value === undefined ? undefined : new Condition(compiledReset.value));
    }
    return ok(new Levels(levels, resets));
  }

  /** The states of the lambdas that have running totals. */
  get totals() {
    return [...this.levels, ...this.resets].flatMap((condition) => condition?.predicate.totals ?? []);
  }

  /** Must be called before requesting the level of any row in the block. */
  begin(rows: Rows, selected: Int32Array, count: number): void {
    for (const condition of this.levels) condition?.begin(rows, selected, count);
    for (const condition of this.resets) condition?.begin(rows, selected, count);
  }

  /**
   * Returns the row's level. The levels from critical down to the current level are checked first. If none matches and
   * the current level's reset expression is false, the level stays the same. Otherwise the lower levels are checked. As
   * in Kapacitor 1.5.4, the current level's expression may be evaluated twice.
   */
  of(row: number, current: LevelRank, onError: OnLevelError): LevelRank {
    this.failed = unknownLevel;
    const higher = this.firstHolding(critical, current - 1, row, onError);
    if (higher > 0) return higher;
    const isUnknown = this.failed === current;
    const reset = this.resets[current];
    if (reset !== undefined) {
      const passes = reset.test(row, (error) => onError(current, error, true));
      if (passes === false) return current;
    }
    const lower = this.firstHolding(current, 0, row, onError);
    return isUnknown && lower < current ? unknownLevel : lower;
  }

  /** The level of a block's only row. It leaves the current block as it is. Stateful lambdas can't be run twice. */
  ofOther(rows: Rows, current: LevelRank): LevelRank {
    if ([...this.levels, ...this.resets].some((one) => one?.predicate.program.isStateful)) return unknownLevel;
    const copy = (one: Condition | undefined) => one && new Condition(one.predicate);
    const other = new Levels(this.levels.map(copy), this.resets.map(copy));
    other.begin(rows, allRows(1), 1);
    // The real point has reported the same errors.
    return other.of(0, current, () => undefined);
  }

  /**
   * Checks the levels from `start` down to, but not including, `stop`. Returns the first whose expression is true, or 0
   * if there is none.
   */
  private firstHolding(start: LevelRank, stop: LevelRank, row: number, onError: OnLevelError): LevelRank {
    for (let level = start; level > Math.max(0, stop); level--) {
      const condition = this.levels[level];
      if (condition === undefined) continue;
      const holds = condition.test(row, (error) => onError(level, error, false));
      if (holds === true) return level;
      if (holds === undefined) this.failed = level;
    }
    return 0;
  }
}

const isFalse = 0;
const isTrue = 1;
const isError = 2;

/**
 * One level or reset expression, applied to a block of rows. A stateless expression is evaluated for all rows when
 * first needed. A stateful one is evaluated separately for each requested row, and all groups share its state, as in
 * Kapacitor 1.5.4.
 */
class Condition {
  readonly predicate: Predicate;
  private rows: Rows | undefined;
  private selected: Int32Array = new Int32Array(0);
  private count = 0;
  private isEvaluated = false;
  private outcomes = new Uint8Array(0);
  private kept = new Int32Array(0);
  private errors = new Map<number, PointError>();

  constructor(predicate: Predicate) {
    this.predicate = predicate;
    predicate.isGrouped = false;
  }

  begin(rows: Rows, selected: Int32Array, count: number): void {
    this.rows = rows;
    this.selected = selected;
    this.count = count;
    this.isEvaluated = false;
  }

  /** Undefined if the evaluation fails. */
  test(row: number, onError: (error: PointError) => void): boolean | undefined {
    const { rows } = this;
    if (rows === undefined) return undefined;
    if (this.predicate.program.isStateful) return this.testNow(rows, row, onError);
    if (!this.isEvaluated) this.evaluate(rows);
    const outcome = this.outcomes[row] ?? isFalse;
    if (outcome !== isError) return outcome === isTrue;
    onError(this.errors.get(row) ?? { error: '' });
    return undefined;
  }

  private testNow(rows: Rows, row: number, onError: (error: PointError) => void): boolean | undefined {
    let hasFailed = false;
    const holds = this.predicate.test(rows, row, (_row, error, missing) => {
      hasFailed = true;
      onError({ error, missing });
    });
    return hasFailed ? undefined : holds;
  }

  private evaluate(rows: Rows): void {
    this.isEvaluated = true;
    if (this.outcomes.length < rows.length) this.outcomes = new Uint8Array(rows.length);
    else this.outcomes.fill(isFalse, 0, rows.length);
    if (this.kept.length < this.count) this.kept = new Int32Array(this.count);
    if (this.errors.size > 0) this.errors = new Map();
    const kept = this.predicate.filter(rows, this.selected, this.count, this.kept, this.onError);
    for (let i = 0; i < kept; i++) this.outcomes[this.kept[i] ?? 0] = isTrue;
  }

  private readonly onError = (row: number, error: string, missing?: string): void => {
    this.outcomes[row] = isError;
    this.errors.set(row, { error, missing });
  };
}
