/** The syntax tree of a SELECT statement. Durations are in nanoseconds. */
export type Expression =
  | { readonly kind: 'binary'; readonly operator: Operator; readonly left: Expression; readonly right: Expression }
  | { readonly kind: 'paren'; readonly inner: Expression }
  | { readonly kind: 'negated'; readonly inner: Expression }
  /** A field or tag. `type` is the word after `::`, or empty. */
  | { readonly kind: 'reference'; readonly name: string; readonly type: string }
  | { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[] }
  | { readonly kind: 'distinct'; readonly name: string }
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'integer'; readonly value: bigint }
  | { readonly kind: 'boolean'; readonly value: boolean }
  | { readonly kind: 'string'; readonly value: string }
  | { readonly kind: 'duration'; readonly valueNs: bigint }
  | { readonly kind: 'regex'; readonly pattern: string }
  | { readonly kind: 'wildcard'; readonly type: '' | 'field' | 'tag' };

export type Operator =
  | '+'
  | '-'
  | '*'
  | '/'
  | '%'
  | '&'
  | '|'
  | '^'
  | 'AND'
  | 'OR'
  | '='
  | '!='
  | '=~'
  | '!~'
  | '<'
  | '<='
  | '>'
  | '>=';

export interface SelectField {
  readonly expression: Expression;
  /** Empty if there is no alias. */
  readonly alias: string;
}

/** A measurement, specified by either a name or a pattern. Parts that the query omits are empty. */
export interface Measurement {
  readonly database: string;
  readonly retentionPolicy: string;
  readonly name: string;
  readonly pattern: string | undefined;
}

/** What stands after FROM: a measurement or a subquery. */
export type Source = Measurement | SelectStatement;

export type Fill =
  | { readonly kind: 'null' | 'none' | 'previous' | 'linear' }
  | { readonly kind: 'number'; readonly value: number | bigint };

export interface SelectStatement {
  readonly fields: readonly SelectField[];
  readonly into: Measurement | undefined;
  readonly sources: readonly Source[];
  readonly condition: Expression | undefined;
  readonly dimensions: readonly Expression[];
  readonly fill: Fill;
  readonly order: { readonly name: string; readonly isAscending: boolean } | undefined;
  /** 0 means no limit was specified, as in Kapacitor 1.5.4. */
  readonly limit: number;
  readonly offset: number;
  readonly seriesLimit: number;
  readonly seriesOffset: number;
  /** The argument of `tz()`. */
  readonly timeZone: string | undefined;
}

export function isSubquery(source: Source): source is SelectStatement {
  return 'sources' in source;
}

/** The measurements that a statement reads, including those in its subqueries. */
export function measurementsIn({ sources }: SelectStatement): readonly Measurement[] {
  return sources.flatMap((source) => (isSubquery(source) ? measurementsIn(source) : [source]));
}

/** The operands of an expression from left to right, without operators and parentheses. A call is one operand. */
export function operandsOf(expression: Expression, found: Expression[] = []): readonly Expression[] {
  if (expression.kind === 'paren' || expression.kind === 'negated') operandsOf(expression.inner, found);
  else if (expression.kind === 'binary') {
    operandsOf(expression.left, found);
    operandsOf(expression.right, found);
  } else found.push(expression);
  return found;
}
