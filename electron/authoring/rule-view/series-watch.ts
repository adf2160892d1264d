/** Watches the series that flow into each group: how many it mixes, and whether one of them lags behind. */
import type { TagSet } from '../../../member/influx/tag-table.ts';
import type { PipelineDefinition } from '../../../member/pipeline/definition.ts';
import type { Batch } from '../../../member/pipeline/engine/batch.ts';
import type { Group } from '../../../member/pipeline/engine/groups.ts';
import type { MachineContext } from '../../../member/pipeline/engine/machine.ts';
import type { Rows } from '../../../member/pipeline/engine/rows.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { AlertNode } from '../../../member/pipeline/nodes/alert/alert.ts';
import { FromNode } from '../../../member/pipeline/nodes/from.ts';
import { GroupByNode } from '../../../member/pipeline/nodes/group-by.ts';
import { QueryNode } from '../../../member/pipeline/nodes/query/query.ts';
import { WhereNode } from '../../../member/pipeline/nodes/where.ts';
import { seriesText, type Tags } from '../alert-drill/real-series.ts';
import type { Observer } from '../preview/world.ts';
import { timeOf, wallMsOf } from './readings.ts';

export interface GroupSeries {
  /** How many it has now, and the tags in which they differ. */
  readonly count: number;
  readonly differing: readonly string[];
  /** See `Trace`. */
  readonly lastMs: number;
  readonly lateMs: number;
  /** The longest time between the last two points of a series. 0 if none has two. */
  readonly stepMs: number;
}

interface Series {
  readonly tags: Tags;
  lastMs: number;
  stepMs: number;
}

interface WatchedNode {
  newestMs: number;
  /** By the group's key, and then by the text of the tags. */
  readonly groups: Map<string, Map<string, Series>>;
}

/** A series that lags further has stopped. */
const longestLateMs = 900_000;
/** Agents send their points in intervals of about this length. */
const flushMs = 15_000;

export class SeriesWatch implements Observer {
  readonly #nodes: ReadonlyMap<string, WatchedNode>;
  readonly #isQueried: boolean;
  readonly #texts = new WeakMap<TagSet, string>();

  constructor({ nodes, type }: PipelineDefinition) {
    const watched = nodes.filter((node) => node instanceof AlertNode).flatMap((alert) => groupingsAbove(alert));
    this.#nodes = new Map(watched.map(({ name }) => [name, { newestMs: 0, groups: new Map() }]));
    this.#isQueried = type === 'batch';
  }

  rows(of: MachineContext, rows: Rows, selected: Int32Array, count: number): void {
    const node = this.#nodes.get(of.name);
    if (node === undefined || of.isStopped) return;

    for (const row of selected.subarray(0, count)) {
      const atMs = this.#isQueried ? wallMsOf(of) : timeOf(rows, row);
      this.#note(node, of.groups.at(rows.groups[row] ?? 0), rows.tagTable.at(rows.tagIds[row] ?? 0), atMs);
    }
  }

  batch(of: MachineContext, { header: { group, tags, seconds } }: Batch): void {
    const node = this.#nodes.get(of.name);
    if (node !== undefined && !of.isStopped)
      this.#note(node, group, tags, this.#isQueried ? wallMsOf(of) : 1_000 * seconds);
  }

  /** `toMs` is the end of the replay. */
  of(key: string, toMs: number): GroupSeries {
    const found = { count: 1, differing: [] as readonly string[], lastMs: 0, lateMs: 0, stepMs: 0 };

    for (const { newestMs, groups } of this.#nodes.values()) {
      const all = [...(groups.get(key)?.values() ?? [])];
      const lastMs = all.reduce((newest, one) => Math.max(newest, one.lastMs), 0);
      const current = all.filter((one) => lastMs - one.lastMs <= 60_000 + 2 * one.stepMs);
      if (current.length > found.count)
        Object.assign(found, { count: current.length, differing: differingTags(current) });

      found.lastMs = Math.max(found.lastMs, lastMs);
      for (const series of all) {
        found.lateMs = Math.max(found.lateMs, this.#lateMsOf(series, newestMs, toMs));
        found.stepMs = Math.max(found.stepMs, series.stepMs);
      }
    }

    return found;
  }

  #lateMsOf({ lastMs, stepMs }: Series, newestMs: number, toMs: number): number {
    if (stepMs === 0 || toMs - lastMs > longestLateMs + stepMs) return 0;

    // Each run of a query has all series, while the points of a stream come one after another.
    const isBehindOthers = newestMs - lastMs > (this.#isQueried ? 0 : stepMs + 2_000);
    if (isBehindOthers) return newestMs - lastMs;
    return toMs - lastMs > stepMs + flushMs ? toMs - lastMs : 0;
  }

  #note(node: WatchedNode, group: Group, tags: TagSet, atMs: number): void {
    node.newestMs = Math.max(node.newestMs, atMs);

    let text = this.#texts.get(tags);
    if (text === undefined) this.#texts.set(tags, (text = seriesText(tags.toRecord())));

    const key = group.id;
    let all = node.groups.get(key);
    if (all === undefined) node.groups.set(key, (all = new Map<string, Series>()));

    const series = all.get(text);
    if (series === undefined) all.set(text, { tags: tags.toRecord(), lastMs: atMs, stepMs: 0 });
    else if (atMs > series.lastMs) Object.assign(series, { stepMs: atMs - series.lastMs, lastMs: atMs });
  }
}

/** On each way to this node, the last node that forms groups, or else the filters that directly follow it. */
function groupingsAbove(node: PipelineNode): readonly PipelineNode[] {
  return [...new Set(node.feeders.flatMap((feeder) => (hasGroupedSeries(feeder) ? feeder : groupingsAbove(feeder))))];
}

function hasGroupedSeries(node: PipelineNode): boolean {
  if (node instanceof WhereNode) return node.parents.some(hasGroupedSeries);
  return node instanceof FromNode || node instanceof QueryNode || node instanceof GroupByNode;
}

function differingTags(all: readonly Series[]): readonly string[] {
  const names = new Set(all.flatMap(({ tags }) => Object.keys(tags)));
  return [...names].filter((name) => all.some(({ tags }) => tags[name] !== all[0]?.tags[name])).sort();
}
