/** Reads what a batch script's queries select, if they name one measurement. */
import { parseSelect } from '../../../../member/influx/influxql/parse.ts';
import { printExpression } from '../../../../member/influx/influxql/print.ts';
import {
  isSubquery,
  operandsOf,
  type Expression,
  type SelectStatement,
} from '../../../../member/influx/influxql/tree.ts';
import type { Dbrp } from '../../../../member/pipeline/task-types.ts';
import { QueryNode } from '../../../../member/pipeline/nodes/query/query.ts';
import type { ScriptRun } from '../../backtest/script-run.ts';
import { quoted, type StoredMeasurement } from '../../backtest/stream-query.ts';

export interface PlainQuery {
  readonly node: QueryNode;
  readonly select: SelectStatement;
  readonly place: Dbrp;
  readonly name: string;
}

/** The queries that read one measurement, which they name. */
export function plainQueries({ definition, dbrps }: Pick<ScriptRun, 'definition' | 'dbrps'>): readonly PlainQuery[] {
  return definition.nodes
    .filter((one) => one instanceof QueryNode)
    .flatMap((node) => {
      const select = parseSelect(node.query);
      const [source, ...others] = select.ok ? select.value.sources : [];
      if (!select.ok || source === undefined || others.length > 0 || isSubquery(source) || source.name === '')
        return [];
      const place = { db: source.database || (dbrps[0]?.db ?? ''), rp: source.retentionPolicy || (dbrps[0]?.rp ?? '') };
      return [{ node, select: select.value, place, name: source.name }];
    });
}

/** What a query's condition demands of the tags, in TICKscript. */
export function tagLambda(condition: Expression, tags: readonly string[]): string | undefined {
  if (condition.kind === 'paren') return tagLambda(condition.inner, tags);
  if (condition.kind !== 'binary') return undefined;
  const { operator, left, right } = condition;
  if (operator === 'AND' || operator === 'OR') {
    const sides = [left, right].flatMap((side) => tagLambda(side, tags) ?? []);
    if (operator === 'AND') return sides.join(' AND ') || undefined;
    return sides.length === 2 ? `(${sides.join(' OR ')})` : undefined;
  }
  const isPlain = right.kind === 'regex' || (right.kind === 'string' && !right.value.includes('\\'));
  return left.kind === 'reference' && tags.includes(left.name) && isPlain
    ? `${quoted(left.name)} ${operator === '=' ? '==' : operator} ${printExpression(right)}`
    : undefined;
}

export function namesInQuery(expression: Expression): readonly string[] {
  return operandsOf(expression).flatMap((one) => {
    if (one.kind === 'call') return one.args.flatMap(namesInQuery);
    return one.kind === 'reference' ? [one.name] : [];
  });
}

/** The measurement's fields that a query selects. Undefined stands for all. */
export function selectedFields({ fields }: SelectStatement, stored: StoredMeasurement): readonly string[] | undefined {
  const named = fields.flatMap(({ expression }) => namesInQuery(expression)).filter((name) => stored.fields.has(name));
  return named.length === 0 ? undefined : [...new Set(named)];
}
