/** Explains why a `from` or `where` node has let no point through, if the reason lies in the tags. */
import { fewNames } from '../../../../member/base/text/few-names.ts';
import { ownOf } from '../../../../member/base/values/own-members.ts';
import { utc } from '../../../../member/base/time/time-zone.ts';
import { nearest } from '../../../../member/base/text/nearest.ts';
import { compileExpression } from '../../../../member/handlers/match.ts';
import { partsOf } from '../../../../member/pipeline/graph/node-lambdas.ts';
import { formatExpression } from '../../../../member/tick/syntax/printer.ts';
import type { LambdaNode, Node } from '../../../../member/tick/syntax/node.ts';

export interface FilterInput {
  readonly series: readonly Readonly<Record<string, string>>[];
  readonly fields: ReadonlySet<string>;
}

const mostValues = 8;

/** Undefined if some series passes the conditions on tags. One on a field or the time may rightly be false for months. */
export function emptyFilterReason(condition: LambdaNode, { series, fields }: FilterInput): string | undefined {
  const onTags = conjunctsOf(condition.expression).filter((part) => isOnTags(part, fields));
  const passed = onTags.map((part) => series.map(selects(part)));
  if (series.length === 0 || series.some((_, at) => passed.every((results) => results[at]))) return undefined;
  const alone = onTags.find((_, at) => !passed[at]?.includes(true));
  const guilty = alone === undefined ? onTags : [alone];
  const text = guilty.map((expression) => formatExpression({ ...condition, expression })).join(' AND ');
  const facts = [...new Set(guilty.flatMap(namesIn))].map((name) => factsAbout(name, { series, fields }));
  return `Its filter ${text.replace(/\s+/g, ' ')} selects none of the recent points. ${facts.join(' ')}`;
}

export function isOnTags(condition: Node, fields: ReadonlySet<string>): boolean {
  const names = namesIn(condition);
  return names.length > 0 && names.every((name) => name !== 'time' && !fields.has(name));
}

/** The series that meet the conditions on tags. */
export function passingSeries(condition: LambdaNode, { series, fields }: FilterInput): FilterInput['series'] {
  const tests = conjunctsOf(condition.expression)
    .filter((part) => isOnTags(part, fields))
    .map(selects);
  return series.filter((tags) => tests.every((passes) => passes(tags)));
}

function conjunctsOf(node: Node | undefined): readonly Node[] {
  if (node === undefined) return [];
  if (node.kind === 'lambda') return conjunctsOf(node.expression);
  return node.kind === 'binary' && node.operator === 'AND' ? [node.left, node.right].flatMap(conjunctsOf) : [node];
}

export function namesIn(node: Node): readonly string[] {
  return partsOf(node).flatMap((part) => (part.kind === 'reference' ? [part.name] : []));
}

function selects(part: Node): (tags: FilterInput['series'][number]) => boolean {
  const matcher = compileExpression(part, { nowMs: () => 0, wallNs: () => 0n, zone: utc });
  // What a match can't compile is not blamed.
  if (!matcher.ok) return () => true;
  return (tags) => {
    const result = matcher.value({ name: '', tags, level: 0, changed: true, taskName: '', durationNs: 0n, fields: {} });
    return result.ok && result.value;
  };
}

function factsAbout(name: string, { series, fields }: FilterInput): string {
  const values = [...new Set(series.flatMap((tags) => ownOf(tags, name) ?? []))].sort();
  if (values.length === 0) {
    const meant = nearest(name, [...new Set(series.flatMap(Object.keys)), ...fields]);
    return `They have no tag or field "${name}".${meant === null ? '' : ` Did you mean "${meant}"?`}`;
  }
  const quoted = values.map((value) => `'${value}'`);
  return `The tag "${name}" has the ${values.length === 1 ? 'value' : 'values'} ${fewNames(quoted, mostValues)}.`;
}
