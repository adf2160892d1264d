/** Gathers the facts about each alert node of a script: its counters on real points, and its drill. */
import { grouped } from '../../../member/base/values/grouped.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import { GroupByNode } from '../../../member/pipeline/nodes/group-by.ts';
import { isRead, readBy } from '../../../member/pipeline/task-data.ts';
import { formatExpression } from '../../../member/tick/syntax/printer.ts';
import type { ScriptRun } from '../backtest/script-run.ts';
import type { Bounds } from '../preview/bounds.ts';
import { countFlow, pathTo, type AlertFlow, type AlertPath } from './alert-path.ts';
import { runDrill, type DrillResult } from './drill.ts';
import { seriesText, type RealSeries, type Tags } from './real-series.ts';

/** One version of a task, after it has run on real points. */
export interface ObservedRun {
  readonly run: ScriptRun;
  /** The recent series of the measurements that it reads. */
  readonly series: readonly RealSeries[];
  /** Why they could not be read. */
  readonly readError?: string;
  /** Set if a batch script's query, run as its schedule would now, gets no rows. */
  readonly emptyQuery?: string | undefined;
  /** The series that a node has passed on. Empty if that is unknown. */
  readonly passedBy: (node: PipelineNode) => readonly Tags[];
}

export interface AlertFacts {
  readonly path: AlertPath;
  /** What has reached it of the real points. */
  readonly flow: AlertFlow;
  /** The tags that its points are grouped by, once for each node that does so. `*` stands for all. */
  readonly groupTags: readonly string[];
  /** One of them that no series has, if several series share a group. `isTotal` if all do. */
  readonly absent: { readonly tag: string; readonly series: number; readonly isTotal: boolean } | undefined;
  readonly drill: DrillResult;
  readonly emptyQuery: string | undefined;
  /** The same alert in the deployed version. */
  readonly old: AlertFacts | undefined;
}

/** `deployed` has the facts about the old version's alerts. */
export function gatherFacts(
  observed: ObservedRun,
  budget: Bounds,
  deployed: readonly AlertFacts[] = [],
): readonly AlertFacts[] {
  const { run, readError, emptyQuery } = observed;
  const counted = run.shown().nodes;
  const alerts = run.definition.nodes.filter((node) => node instanceof AlertNode);
  const pairs = pairAlerts(alerts, deployed);

  return alerts.map((alert) => {
    const path = pathTo(alert);
    const old = pairs.get(alert);
    const earlier = old?.drill.kind === 'fired' ? old.drill : undefined;
    const order = { script: run.script, path, sources: rankSources(path, observed), budget, earlier };

    return {
      path,
      flow: countFlow(path, counted),
      groupTags: path.nodes.flatMap(groupingTags),
      absent: findAbsentTag(path, observed),
      drill: readError === undefined ? runDrill(order) : { kind: 'unplayable', error: readError },
      emptyQuery,
      old,
    };
  });
}

/** Pairs alerts by topic and ID, because an edit renumbers the nodes. Their conditions tell apart those that share both. */
function pairAlerts(alerts: readonly AlertNode[], deployed: readonly AlertFacts[]): ReadonlyMap<AlertNode, AlertFacts> {
  const byId = ({ topic, messageId }: AlertNode): string => JSON.stringify([topic, messageId]);
  const byCondition = (alert: AlertNode): string => {
    const conditions = [alert.info, alert.warn, alert.crit].map(
      (level) => level?.expression && formatExpression(level),
    );
    return JSON.stringify([byId(alert), conditions]);
  };

  // A script's only alert stays the same one if its ID changes with its grouping.
  const isOnlyAlert = alerts.length === 1 && deployed.length === 1;
  const keys = isOnlyAlert ? [() => ''] : [byCondition, byId];

  const pairs = new Map<AlertNode, AlertFacts>();
  const unpaired = new Set(deployed);
  for (const toKey of keys) {
    const oldByKey = grouped(unpaired, ({ path }) => toKey(path.alert));
    const remaining = alerts.filter((alert) => !pairs.has(alert));

    for (const [key, same] of grouped(remaining, toKey)) {
      const old = oldByKey.get(key);
      if (same.length > 1 || old?.length !== 1) continue;

      pairs.set(same[0], old[0]);
      unpaired.delete(old[0]);
    }
  }

  return pairs;
}

/** The series that each source has selected. Those that have passed the most filters come first, and then the live ones. */
function rankSources({ nodes }: AlertPath, { run, series, passedBy }: ObservedRun): readonly (readonly RealSeries[])[] {
  const passedKeys = (node: PipelineNode) => new Set(passedBy(node).map(seriesText));
  const filters = nodes.filter(({ kind }) => kind === 'where' || kind === 'from').map(passedKeys);
  const newest = series.reduce((latest, { last }) => Math.max(latest, last.seconds), 0);

  const rated = series.map((candidate) => {
    const key = seriesText(candidate.tags);
    const isLive = newest - candidate.last.seconds <= 2 * candidate.everySeconds;
    return { candidate, key, score: 2 * filters.filter((passed) => passed.has(key)).length + Number(isLive) };
  });
  rated.sort((a, b) => b.score - a.score || b.candidate.fields.length - a.candidate.fields.length);

  const sources: RealSeries[][] = [];
  for (const node of nodes) {
    const reads = readBy({ definition: { nodes: [node] }, dbrps: run.dbrps });
    if (reads.length === 0) continue;

    const passed = passedKeys(node);
    const offered = rated.filter(({ candidate }) => reads.some((read) => isRead(read, candidate)));
    const selected = offered.filter(({ key }) => passed.has(key));
    sources.push((selected.length > 0 ? selected : offered).map(({ candidate }) => candidate));
  }

  // A union works without some of its parents.
  return sources.filter(({ length }) => length > 0);
}

export function groupingTags(node: PipelineNode): readonly string[] {
  if (!(node instanceof FromNode || node instanceof GroupByNode)) return [];

  const dimensions = node.dimensions.flatMap((dimension) => (dimension.type === 'list' ? dimension.value : dimension));
  return dimensions.map((dimension) => (dimension.type === 'string' ? dimension.value : '*'));
}

function findAbsentTag({ nodes }: AlertPath, { passedBy }: ObservedRun): AlertFacts['absent'] {
  for (const node of nodes) {
    const grouping = groupingTags(node);
    if (grouping.length === 0 || grouping.includes('*')) continue;

    const passed = passedBy(node);
    const tag = grouping.find((name) => passed.every((tags) => !tags[name]));
    if (tag === undefined) continue;

    const series = new Set(passed.map(seriesText)).size;
    const groups = new Set(passed.map((tags) => grouping.map((name) => tags[name]).join())).size;
    if (groups < series) return { tag, series, isTotal: groups === 1 };
  }

  return undefined;
}
