/** Guesses from a compiled script what its points look like, before any has arrived. This module has no side effects. */
import { parseSelect } from '../../../member/influx/influxql/parse.ts';
import { isSubquery, type Expression, type SelectStatement } from '../../../member/influx/influxql/tree.ts';
import { inputShapes } from '../../../member/pipeline/check/shapes.ts';
import { noNames } from '../../../member/pipeline/editing/data-names.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import { GroupByNode } from '../../../member/pipeline/nodes/group-by.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import type { RealField, RealSeries } from '../../../member/authoring/drill/real-series.ts';
import { madeUp } from '../../../member/authoring/drill/incidents.ts';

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
  const names: Names = { tags: new Map(), fields: new Map() };
  const inputOf = inputShapes(nodes, noNames);
  const isBatch = nodes.some((node) => node instanceof QueryNode);

  for (const node of nodes) {
    for (const tag of groupTags(node)) addGroup(names, tag);

    const select = node instanceof QueryNode ? parseSelect(node.query) : null;
    if (select?.ok === true) addQuery(names, select.value);

    // A field that an earlier node has made is not in the data. A closed input has only such fields.
    const { isClosed, fields: madeFields } = inputOf(node);
    if (!isBatch && !isClosed) addNode(names, node, (field) => !madeFields.has(field));
  }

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
function addGroup({ tags }: Names, tag: string): void {
  if (!tags.has(tag)) tags.set(tag, madeUp);
}

/** `float` is only a guess, so it never replaces a type that is known. */
function addField({ fields }: Names, name: string, type: RealField['type'] = 'float'): void {
  if (type !== 'float' || !fields.has(name)) fields.set(name, type);
}

/**
 * Adds the names that a node reads from the data (`isRaw`). A name that is compared with a text is taken for a tag
 * in a filter, and for a string field anywhere else.
 */
function addNode(names: Names, node: PipelineNode, isRaw: (field: string) => boolean): void {
  if ('field' in node && typeof node.field === 'string' && isRaw(node.field)) addField(names, node.field);
  const isFilter = node.kind === 'from' || node.kind === 'where';

  for (const part of lambdasOf(node).flatMap((lambda) => partsOf(lambda))) {
    if (part.kind === 'reference' && part.name !== 'time' && isRaw(part.name)) addField(names, part.name);
    if (part.kind !== 'binary' || part.left.kind !== 'reference' || !isRaw(part.left.name)) continue;

    const { left, operator, right } = part;
    if (right.kind === 'bool') addField(names, left.name, 'bool');
    if (right.kind !== 'string' && right.kind !== 'regex') continue;

    if (!isFilter) addField(names, left.name, 'string');
    else if (operator === '==' && right.kind === 'string') names.tags.set(left.name, right.value);
    else addGroup(names, left.name);
  }
}

function partsIn(expression: Expression | undefined): readonly Expression[] {
  if (expression === undefined) return [];
  if (expression.kind === 'paren' || expression.kind === 'negated') return partsIn(expression.inner);
  if (expression.kind === 'binary') return [expression, ...partsIn(expression.left), ...partsIn(expression.right)];
  return expression.kind === 'call' ? expression.args.flatMap(partsIn) : [expression];
}

/** Adds the names that a query reads. With subqueries, only those read fields from the data. */
function addQuery(names: Names, { fields, condition, dimensions, sources }: SelectStatement): void {
  const inner = sources.filter(isSubquery);
  for (const subquery of inner) addQuery(names, subquery);
  for (const dimension of dimensions) if (dimension.kind === 'reference') addGroup(names, dimension.name);
  if (inner.length > 0) return;

  for (const part of [...fields.map(({ expression }) => expression), condition].flatMap(partsIn)) {
    if (part.kind === 'reference' && part.name !== 'time') addField(names, part.name);
    if (part.kind !== 'binary' || part.left.kind !== 'reference' || part.left.name === 'time') continue;
    if (part.right.kind === 'string' && part.operator === '=') names.tags.set(part.left.name, part.right.value);
    else if (part.right.kind === 'string' || part.right.kind === 'regex') addGroup(names, part.left.name);
  }
}
