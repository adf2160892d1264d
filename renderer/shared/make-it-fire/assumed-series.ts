/** Guesses from a compiled script what its points look like, before any has arrived. This module has no side effects. */
import { parseSelect } from '../../../member/influx/influxql/parse.ts';
import { isSubquery, type Expression, type SelectStatement } from '../../../member/influx/influxql/tree.ts';
import { inputShapes } from '../../../member/pipeline/check/shapes.ts';
import { noNames as noKnownData } from '../../../member/pipeline/editing/data-names.ts';
import { lambdasOf, partsOf as lambdaParts } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import { GroupByNode } from '../../../member/pipeline/nodes/group-by.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import type { RealField, RealSeries } from '../../../electron/authoring/alert-drill/real-series.ts';
import { madeUp } from '../../../electron/authoring/alert-drill/incidents.ts';

type LambdaComparison = Extract<ReturnType<typeof lambdaParts>[number], { kind: 'binary' }>;
type QueryComparison = Extract<Expression, { kind: 'binary' }>;

interface Names {
  readonly tags: Map<string, string>;
  readonly fields: Map<string, RealField['type']>;
}

/** One series for each of these values. Its numeric fields all have that value. */
export function assumedSeries(
  nodes: readonly PipelineNode[],
  { db, rp, name }: Pick<RealSeries, 'db' | 'rp' | 'name'>,
  values: readonly number[],
): readonly RealSeries[] {
  const names = namesReadBy(nodes);
  const namedFields = [...names.fields].filter(([field]) => !names.tags.has(field));
  const fieldTypes = namedFields.length > 0 ? namedFields : [['value', 'float'] as const];

  return values.map((number) => ({
    db,
    rp,
    name,
    tags: Object.fromEntries([...names.tags].toSorted(([a], [b]) => a.localeCompare(b))),
    everySeconds: 1,
    last: { seconds: 0, nanos: 0 },
    fields: fieldTypes.map(([field, type]) => ({
      name: field,
      type,
      value: fieldValue(type, number),
      perSecond: 0,
    })),
  }));
}

/** The tags and fields that the script expects in its data. */
function namesReadBy(nodes: readonly PipelineNode[]): Names {
  const names: Names = { tags: new Map(), fields: new Map() };
  const inputOf = inputShapes(nodes, noKnownData);
  const isStream = !nodes.some((node) => node instanceof QueryNode);

  for (const node of nodes) {
    for (const tag of groupTags(node)) addTag(names, tag);

    const select = node instanceof QueryNode ? parseSelect(node.query) : null;
    if (select?.ok === true) addQuery(names, select.value);

    // Earlier nodes may have computed some of this node's fields, or all of them, as `mean()` does.
    const { fields: computed, isClosed: areAllComputed } = inputOf(node);
    if (isStream && !areAllComputed) addNode(names, node, (name) => !computed.has(name));
  }

  return names;
}

function fieldValue(type: RealField['type'], number: number): RealField['value'] {
  if (type === 'string') return 'normal';
  return type === 'bool' ? number > 0 : number;
}

/** The tags that a node groups by. `*` is taken for the host. */
function groupTags(node: PipelineNode): readonly string[] {
  if (!(node instanceof FromNode || node instanceof GroupByNode || node instanceof QueryNode)) return [];

  const dimensions = node.dimensions.flatMap((dimension) => (dimension.type === 'list' ? dimension.value : dimension));
  return dimensions.flatMap((dimension) => {
    if (dimension.type === 'star') return 'host';
    return dimension.type === 'string' ? dimension.value : [];
  });
}

/** Adds a tag with a made-up value, unless a filter has already given it one. */
function addTag({ tags }: Names, tag: string): void {
  if (!tags.has(tag)) tags.set(tag, madeUp);
}

/** `float` is only a guess, so it never replaces a type that is known. */
function addField({ fields }: Names, name: string, type: RealField['type'] = 'float'): void {
  if (type !== 'float' || !fields.has(name)) fields.set(name, type);
}

/** Adds the names that a stream's node reads from the data. */
function addNode(names: Names, node: PipelineNode, isInData: (name: string) => boolean): void {
  if ('field' in node && typeof node.field === 'string' && isInData(node.field)) addField(names, node.field);

  for (const part of lambdasOf(node).flatMap((lambda) => lambdaParts(lambda))) {
    if (part.kind === 'reference' && part.name !== 'time' && isInData(part.name)) addField(names, part.name);
    if (part.kind === 'binary' && part.left.kind === 'reference' && isInData(part.left.name))
      addLambdaComparison(names, part.left.name, part, node);
  }
}

/** As in `"host" == 'web-1'`. A name that is compared with a text is a tag in a filter, and a field anywhere else. */
function addLambdaComparison(
  names: Names,
  name: string,
  { operator, right }: LambdaComparison,
  node: PipelineNode,
): void {
  const isText = right.kind === 'string' || right.kind === 'regex';
  const isFilter = node.kind === 'from' || node.kind === 'where';

  if (right.kind === 'bool') addField(names, name, 'bool');
  else if (isFilter && right.kind === 'string' && operator === '==') names.tags.set(name, right.value);
  else if (isFilter && isText) addTag(names, name);
  else if (isText) addField(names, name, 'string');
}

/** The names, values and comparisons in an expression of InfluxQL. */
function queryParts(expression: Expression | undefined): readonly Expression[] {
  if (expression === undefined) return [];
  if (expression.kind === 'paren' || expression.kind === 'negated') return queryParts(expression.inner);
  if (expression.kind === 'binary')
    return [expression, ...queryParts(expression.left), ...queryParts(expression.right)];
  return expression.kind === 'call' ? expression.args.flatMap(queryParts) : [expression];
}

/** Adds the names that a query reads. With subqueries, only those read fields from the data. */
function addQuery(names: Names, { fields, condition, dimensions, sources }: SelectStatement): void {
  const inner = sources.filter(isSubquery);
  for (const subquery of inner) addQuery(names, subquery);
  for (const dimension of dimensions) if (dimension.kind === 'reference') addTag(names, dimension.name);
  if (inner.length > 0) return;

  for (const part of [...fields.map(({ expression }) => expression), condition].flatMap(queryParts)) {
    if (part.kind === 'reference' && part.name !== 'time') addField(names, part.name);
    if (part.kind === 'binary' && part.left.kind === 'reference' && part.left.name !== 'time')
      addQueryComparison(names, part.left.name, part);
  }
}

/** As in `host = 'web-1'`. A name that is compared with a text is a tag. */
function addQueryComparison(names: Names, name: string, { operator, right }: QueryComparison): void {
  if (right.kind === 'string' && operator === '=') names.tags.set(name, right.value);
  else if (right.kind === 'string' || right.kind === 'regex') addTag(names, name);
}
