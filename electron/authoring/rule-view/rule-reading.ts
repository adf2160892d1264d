/** What a script says about its own replay: which values to chart, how early to start, and what can't be known. */
import { grouped } from '../../../member/base/values/grouped.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { ancestorsOf, totalShiftSeconds } from '../../../member/pipeline/graph/walk.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { expressionText, findTerms, type Term } from '../../../member/pipeline/nodes/alert/definition/terms.ts';
import { DefaultNode } from '../../../member/pipeline/nodes/default.ts';
import { DeleteNode } from '../../../member/pipeline/nodes/delete.ts';
import { EvalNode } from '../../../member/pipeline/nodes/eval.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import { GroupByNode } from '../../../member/pipeline/nodes/group-by.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import { SideloadNode } from '../../../member/pipeline/nodes/sideload/sideload.ts';
import { StatsNode } from '../../../member/pipeline/nodes/stats.ts';
import { WhereNode } from '../../../member/pipeline/nodes/where.ts';
import { WindowNode } from '../../../member/pipeline/nodes/window.ts';
import { formatDuration } from '../../../member/tick/text/duration.ts';
import { groupingTags } from '../alert-drill/alert-facts.ts';
import { callsAny, pathTo } from '../alert-drill/alert-path.ts';
import type { Tags } from '../alert-drill/real-series.ts';
import { nodeDelaySeconds, phaseSeconds } from '../alert-drill/timing.ts';

/** One value that an alert node tests. */
export interface Charted {
  readonly alert: AlertNode;
  /** What the value is called. `caption` adds the line if there are several alert nodes. */
  readonly name: string;
  readonly caption: string;
  /** The terms that test this value. Empty if the node tests nothing. */
  readonly own: readonly Term[];
  /** All terms of the node. */
  readonly terms: readonly Term[];
}

/** A longer shift is read as a slice of its own. */
const longestLeadInShiftSeconds = 900;

export function chartsOf({ nodes, places }: PipelineDefinition): readonly Charted[] {
  const alerts = nodes.filter((node) => node instanceof AlertNode).sort((a, b) => lineOf(a) - lineOf(b));
  function lineOf(node: PipelineNode): number {
    return places.get(node.name)?.line ?? 0;
  }

  const charts = alerts.flatMap((alert): Charted[] => {
    const terms = findTerms(alert);
    const drawn = terms.filter(({ kind }) => kind !== 'hold' && kind !== 'clock');
    const where = alerts.length > 1 ? `, line ${lineOf(alert)}` : '';
    if (drawn.length === 0) return [{ alert, terms, own: [], name: '', caption: `No tested value${where}` }];

    const byValue = grouped(drawn, ({ value }) => expressionText(value));
    return Array.from(byValue.values(), (own) => {
      const name = captionOf(own[0]);
      return { alert, terms, own, name, caption: name + where };
    });
  });

  return charts.toSorted((a, b) => Number(a.own.length === 0) - Number(b.own.length === 0));
}

/** As in `Mean of usage_user over 30s`. */
function captionOf({ kind, test, value, node }: Term): string {
  if (kind === 'state') return expressionText(test);
  if (value.kind !== 'reference') return expressionText(value);

  const above = [...ancestorsOf([node])];
  if (value.name === 'emitted' && above.some((one) => one instanceof StatsNode)) return 'Points per interval';

  // A join puts a prefix before each name, so no node above it makes this one.
  const makes = (one: PipelineNode): boolean => 'as' in one && one.as === value.name && 'field' in one;
  const maker = above.find(makes);
  if (maker === undefined || !('field' in maker)) return value.name;

  const window = [...ancestorsOf([maker])].find((one) => one instanceof WindowNode);
  const period = window !== undefined && window.periodNs > 0n ? ` over ${formatDuration(window.periodNs)}` : '';
  const title = titleOf(maker);
  return `${title.charAt(0).toUpperCase()}${title.slice(1)} of ${String(maker.field)}${period}`;
}

/** A node's name in a script. */
export function titleOf({ kind }: PipelineNode): string {
  return kind === 'influxdb_out' ? 'influxDBOut' : kind.replace(/_(.)/g, (_, letter: string) => letter.toUpperCase());
}

/** How a node is named to the user. The two that `deadman` adds are in no line of their own, and take the deadman's. */
export function describeNode(node: PipelineNode, { places }: PipelineDefinition): { title: string; line: number } {
  const ownLine = places.get(node.name)?.line;
  if (ownLine !== undefined) return { title: titleOf(node), line: ownLine };

  let next = node.children[0];
  while (next !== undefined && !places.has(next.name)) next = next.children[0];

  const isOfDeadman = next instanceof AlertNode && next.watchedName !== '';
  const title = isOfDeadman ? `deadman’s ${titleOf(node)}` : titleOf(node);
  return { title, line: places.get(next?.name ?? '')?.line ?? 0 };
}

/** How far before now each slice of the data ends. The first is 0. */
export function sliceOffsetsMs({ nodes }: PipelineDefinition): readonly number[] {
  const shifts = nodes.map(totalShiftSeconds).filter((seconds) => seconds > longestLeadInShiftSeconds);
  return [...new Set([0, ...shifts])].map((seconds) => 1_000 * seconds);
}

/** How long a replay must have run before its windows and holds are those of a task that has always run. */
export function leadInMs(definition: PipelineDefinition, everySeconds: number): number {
  const slicedSeconds = Math.max(...sliceOffsetsMs(definition)) / 1_000;
  const alerts = definition.nodes.filter((node) => node instanceof AlertNode);
  const needed = alerts.map((alert) => phaseSeconds(pathTo(alert), everySeconds, 1) - 1.1 * slicedSeconds);

  // Each query reads its own period.
  const queries = definition.nodes.filter((node) => node instanceof QueryNode);
  const queriedSeconds = Math.max(0, ...queries.map(nodeDelaySeconds));
  return Math.ceil(1_000 * Math.max(0, ...needed.map((seconds) => seconds - 1.1 * queriedSeconds)));
}

/** What makes the alerts depend on when the task started: `align` if that is missing, or the name of a function. */
export function startBoundOf({ nodes }: PipelineDefinition): string | null {
  const paths = nodes.filter((node) => node instanceof AlertNode).map(pathTo);
  if (paths.some((path) => path.nodes.some(({ isUnaligned }) => isUnaligned))) return 'align';
  return ['sigma', 'count', 'spread'].find((name) => paths.some((path) => callsAny(path, [name]))) ?? null;
}

/** Those of an alert's tags by which its points can be read alone. No node mixes their values, or rewrites them. */
export function isolatingTags({ nodes, type }: PipelineDefinition, tags: Tags): Tags {
  if (type === 'batch' || nodes.some(({ kind }) => kind === 'flatten' || kind === 'combine')) return {};

  const rewrites = (node: PipelineNode, tag: string): boolean =>
    (node instanceof EvalNode && node.tagNames.includes(tag)) ||
    ((node instanceof DefaultNode || node instanceof DeleteNode || node instanceof SideloadNode) && node.tags.has(tag));

  // A `from` without groups of its own does no harm if only filters and groupings follow it.
  const onlyPassesOn = (node: PipelineNode): boolean =>
    node.children.every((child) => child instanceof GroupByNode || (child instanceof WhereNode && onlyPassesOn(child)));
  const grouping = nodes.filter(
    (node) => node instanceof GroupByNode || (node instanceof FromNode && !onlyPassesOn(node)),
  );

  const isKept = (tag: string): boolean =>
    !nodes.some((node) => rewrites(node, tag)) &&
    grouping.every((node) => {
      const isExcluded = node instanceof GroupByNode && node.excluded.includes(tag);
      return !isExcluded && groupingTags(node).some((name) => name === tag || name === '*');
    });
  return Object.fromEntries(Object.entries(tags).filter(([tag]) => isKept(tag)));
}
