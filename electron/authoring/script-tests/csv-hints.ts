/** A CSV doesn't say which of its columns are tags, and may name no measurement. The scripts that read it do. */
import { parseSelect } from '../../../member/influx/influxql/parse.ts';
import { isSubquery, type Expression, type SelectStatement } from '../../../member/influx/influxql/tree.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { ChangeDetectNode } from '../../../member/pipeline/nodes/change-detect.ts';
import { EvalNode } from '../../../member/pipeline/nodes/eval.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import { GroupByNode } from '../../../member/pipeline/nodes/group-by.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import { readBy } from '../../../member/pipeline/task-data.ts';

export interface CsvHints {
  /** For columns that name none. Empty if it is unknown. */
  readonly measurement: string;
  /** These columns are tags, even if they hold numbers or have another letter case. */
  readonly tags: readonly string[];
  /** These columns stay fields, even if they are all that tells two rows apart. */
  readonly fields: readonly string[];
}

/** The first script gives the measurement. */
export function csvHintsOf(definitions: readonly PipelineDefinition[]): CsvHints {
  const [definition] = definitions;
  const measurement = definition && (readBy({ definition, dbrps: [] })[0]?.name ?? definition.measurements[0]);
  const tags = [...new Set(definitions.flatMap(tagsReadBy))];
  const read = new Set(definitions.flatMap(({ nodes }) => nodes.flatMap(namesReadBy)));
  return { measurement: measurement ?? '', tags, fields: [...read.difference(new Set(tags))] };
}

function tagsReadBy({ nodes }: PipelineDefinition): readonly string[] {
  const computed = nodes.flatMap((node) => (node instanceof EvalNode ? node.tagNames : []));
  const read = nodes.flatMap((node) => [...groupedBy(node), ...groupedInQuery(node), ...comparedWithText(node)]);
  return read.filter((name) => !computed.includes(name));
}

function groupedBy(node: PipelineNode): readonly string[] {
  if (!(node instanceof FromNode || node instanceof GroupByNode || node instanceof QueryNode)) return [];

  const dimensions = node.dimensions.flatMap((dimension) => (dimension.type === 'list' ? dimension.value : dimension));
  return dimensions.flatMap((dimension) => (dimension.type === 'string' ? [dimension.value] : []));
}

function namesReadBy(node: PipelineNode): readonly string[] {
  const parts = [
    ...lambdasOf(node).flatMap((lambda) => partsOf(lambda)),
    ...selectsOf(node).flatMap(({ fields, condition }) =>
      [...fields.map(({ expression }) => expression), condition].flatMap((one) => queryPartsOf(one)),
    ),
  ];
  const named = parts.flatMap((part) => (part.kind === 'reference' || part.kind === 'distinct' ? [part.name] : []));
  if (node instanceof ChangeDetectNode) return node.fields;
  if (node instanceof AlertNode) return [...named, ...[node.messageId, node.message, node.details].flatMap(fieldsIn)];
  return 'field' in node && typeof node.field === 'string' ? [node.field, ...named] : named;
}

/** As in `index .Fields "used"` and `.Fields.used`. */
function fieldsIn(template: string): readonly string[] {
  return Array.from(template.matchAll(/\.Fields(?: +"|\.)([^"\s|)}]+)/g), ([, name = '']) => name);
}

/** A query node's statement, and its subqueries. */
function selectsOf(node: PipelineNode): readonly SelectStatement[] {
  const withInner = (select: SelectStatement): readonly SelectStatement[] => [
    select,
    ...select.sources.filter(isSubquery).flatMap(withInner),
  ];
  const select = node instanceof QueryNode ? parseSelect(node.query) : undefined;
  return select?.ok === true ? withInner(select.value) : [];
}

/** An expression and all its parts. */
function queryPartsOf(whole: Expression | undefined): readonly Expression[] {
  if (whole === undefined) return [];
  if (whole.kind === 'binary') return [whole, ...queryPartsOf(whole.left), ...queryPartsOf(whole.right)];
  if (whole.kind === 'call') return whole.args.flatMap(queryPartsOf);
  return whole.kind === 'paren' || whole.kind === 'negated' ? queryPartsOf(whole.inner) : [whole];
}

function groupedInQuery(node: PipelineNode): readonly string[] {
  const dimensions = selectsOf(node).flatMap((select) => select.dimensions);
  return dimensions.flatMap((dimension) => (dimension.kind === 'reference' ? [dimension.name] : []));
}

/** As in `"sensor" == '7'`, in a lambda or after WHERE. */
function comparedWithText(node: PipelineNode): readonly string[] {
  const parts = [
    ...lambdasOf(node).flatMap((lambda) => partsOf(lambda)),
    ...selectsOf(node).flatMap(({ condition }) => queryPartsOf(condition)),
  ];

  return parts.flatMap((part) => {
    if (part.kind !== 'binary' || part.left.kind !== 'reference') return [];
    return part.right.kind === 'string' || part.right.kind === 'regex' ? [part.left.name] : [];
  });
}
