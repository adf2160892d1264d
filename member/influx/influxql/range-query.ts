/** A batch query: a SELECT for which the node sets the time range, grouping and fill on each run. */
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { parseSelect } from './parse.ts';
import { printExpression, printSelect } from './print.ts';
import { measurementsIn, type Expression, type Fill, type SelectStatement } from './tree.ts';

export interface TimeGrouping {
  readonly intervalNs: bigint;
  readonly offsetNs: bigint;
}

export type QueryDimension =
  | { readonly kind: 'tag'; readonly name: string }
  | { readonly kind: 'star' }
  | ({ readonly kind: 'time' } & TimeGrouping);

export interface RangeQuerySettings {
  readonly dimensions: readonly QueryDimension[];
  /** If undefined, the fill option in the query text is kept. */
  readonly fill: Fill | undefined;
}

export interface QuerySource {
  readonly database: string;
  readonly retentionPolicy: string;
  /** The measurement. Empty for a pattern. */
  readonly name: string;
}

export class RangeQuery {
  readonly sources: readonly QuerySource[];
  private readonly statement: SelectStatement;
  private readonly dimensions: readonly QueryDimension[];
  private readonly condition: string;

  private constructor(statement: SelectStatement, settings: RangeQuerySettings) {
    this.sources = measurementsIn(statement);
    this.dimensions = settings.dimensions;
    this.statement = { ...statement, fill: settings.fill ?? statement.fill };
    this.condition = conditionText(statement.condition);
  }

  /**
   * As in the original, the node's own grouping replaces the one in the query text. Subqueries keep theirs, and InfluxDB
   * applies the outer time range to them.
   */
  static parse(text: string): Result<RangeQuery, string> {
    const parsed = parseSelect(text);
    return parsed.ok ? ok(new RangeQuery(parsed.value, { dimensions: [], fill: undefined })) : err(parsed.error);
  }

  with(settings: RangeQuerySettings): RangeQuery {
    return new RangeQuery(this.statement, settings);
  }

  get isGroupedByTime(): boolean {
    return this.dimensions.some((dimension) => dimension.kind === 'time');
  }

  /**
   * Whether the text asks for intervals that the node's grouping would silently drop. With a time condition of its own,
   * such a query has always been accepted, so it doesn't count.
   */
  get dropsIntervals(): boolean {
    const hasIntervals = this.statement.dimensions.some(({ kind }) => kind === 'call');
    return hasIntervals && !this.isGroupedByTime && !/\btime\b/.test(this.condition);
  }

  /**
   * Returns the query text for the range from `startNs` (inclusive) to `stopNs` (exclusive). If `isGroupAligned` is
   * true, the `GROUP BY time` intervals are aligned with the start of the range.
   */
  text(startNs: bigint, stopNs: bigint, isGroupAligned: boolean): string {
    const range = `time >= '${formatRfc3339(startNs)}' AND time < '${formatRfc3339(stopNs)}'`;
    const dimensions = this.dimensions.map((dimension) =>
      expressionOf(dimension, isGroupAligned ? startNs : undefined),
    );
    return printSelect({ ...this.statement, dimensions }, `${this.condition}${range}`);
  }
}

/**
 * Prints a condition, wrapping an OR expression in parentheses. Otherwise, in `a OR b AND time >= …`, the time range
 * would apply only to `b`.
 */
function conditionText(condition: Expression | undefined): string {
  if (condition === undefined) return '';
  const text = printExpression(condition);
  return condition.kind === 'binary' && condition.operator === 'OR' ? `(${text}) AND ` : `${text} AND `;
}

function expressionOf(dimension: QueryDimension, startNs: bigint | undefined): Expression {
  if (dimension.kind === 'star') return { kind: 'wildcard', type: '' };
  if (dimension.kind === 'tag') return { kind: 'reference', name: dimension.name, type: '' };
  const { intervalNs, offsetNs } = dimension;
  const offset = startNs === undefined || intervalNs === 0n ? offsetNs : startNs % intervalNs;
  return {
    kind: 'call',
    name: 'time',
    args: [
      { kind: 'duration', valueNs: intervalNs },
      { kind: 'duration', valueNs: offset },
    ],
  };
}
