/** A CSV doesn't say which of its columns are tags, and may name no measurement. The scripts that read it do. */
import { parseSelect } from '../../../member/influx/influxql/parse.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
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
}

/** The first script gives the measurement. */
export function csvHintsOf(definitions: readonly PipelineDefinition[]): CsvHints {
  const [definition] = definitions;
  const measurement = definition && (readBy({ definition, dbrps: [] })[0]?.name ?? definition.measurements[0]);
  return { measurement: measurement ?? '', tags: [...new Set(definitions.flatMap(tagsReadBy))] };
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

function groupedInQuery(node: PipelineNode): readonly string[] {
  const select = node instanceof QueryNode ? parseSelect(node.query) : undefined;
  if (select?.ok !== true) return [];
  return select.value.dimensions.flatMap((dimension) => (dimension.kind === 'reference' ? [dimension.name] : []));
}

/** As in `"sensor" == '7'`. */
function comparedWithText(node: PipelineNode): readonly string[] {
  const parts = lambdasOf(node).flatMap((lambda) => partsOf(lambda));

  return parts.flatMap((part) => {
    if (part.kind !== 'binary' || part.left.kind !== 'reference') return [];
    return part.right.kind === 'string' || part.right.kind === 'regex' ? [part.left.name] : [];
  });
}
