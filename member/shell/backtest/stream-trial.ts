/** Tries the old and the new version of a stream task on the same recent points, for a plan. */
import type { ScriptVersion } from '../../api/backtest.ts';
import type { TaskTrial, TrialResult } from '../../api/trial.ts';
import { nearest } from '../../config/nearest.ts';
import type { Block } from '../../influx/block.ts';
import type { TagSet } from '../../influx/tag-table.ts';
import type { PipelineNode } from '../../pipeline/graph/node.ts';
import { FromNode } from '../../pipeline/nodes/from.ts';
import { WhereNode } from '../../pipeline/nodes/where.ts';
import { WindowNode } from '../../pipeline/nodes/window.ts';
import { failingNode } from '../../pipeline/preview/failing-node.ts';
import type { RowsListener, ScriptRun } from '../../tasks/backtest/script-run.ts';
import { sourcesIn } from '../../tasks/backtest/stream-query.ts';
import { ignoredRules } from '../project/source-file.ts';
import { emptyFilterReason, type FilterInput } from './empty-filter.ts';
import { seriesOf, type RecentMeasurement, type RecentPoints } from './recent-points.ts';
import { doubt, noRecentData } from './trial-results.ts';

/** @throws if the script can't run in a backtest. */
export type StartRun = (version: ScriptVersion, startMs: number, onRows?: RowsListener) => ScriptRun;

export async function tryStream(
  { draft, deployed }: TaskTrial,
  start: StartRun,
  recent: RecentPoints,
): Promise<TrialResult> {
  const fresh = await tried(draft, start, recent);
  const old = deployed === null || deployed === 'hidden' ? deployed : await tried(deployed, start, recent);
  const before = old === 'hidden' ? null : old;
  const counts = `It has ${fresh.errors} errors for ${fresh.offered} recent points: ${fresh.lastError}`;
  // Only a task that can't work at all is blocked. Failing on some points may be intended.
  if (fresh.isBroken) return before?.isBroken === true ? doubt(counts) : { result: 'error', text: counts };
  const lost = fresh.input === 0 && before !== null && before.input > 0 ? before.input : 0;
  const reason = fresh.misses.find((text) => before?.misses.includes(text) !== true);
  if ((reason !== undefined || lost > 0) && !ignoredRules({ text: draft.script }).includes('selects-nothing')) {
    const earlier = lost > 0 ? ` The old version selects ${lost}.` : '';
    const text = `${reason ?? 'It selects none of the recent points.'}${earlier}`;
    return doubt(`${text} If you mean that, add // check-ignore: selects-nothing.`);
  }
  if (fresh.errors / Math.max(1, fresh.offered) > (before?.errors ?? 0) / Math.max(1, before?.offered ?? 0))
    return old === 'hidden'
      ? { result: 'note', text: `${counts}. This login can't tell whether the old version has them too.` }
      : doubt(counts);
  if (fresh.offered === 0) return noRecentData('InfluxDB has no points for it from the last day');
  if (fresh.input === 0 || fresh.isCutOff) return noRecentData('no recent point passes its filters');
  return { result: 'good', text: `It was tried on ${fresh.input} recent points, without new errors.` };
}

async function tried(version: ScriptVersion, start: StartRun, recent: RecentPoints) {
  const { read, misspelt } = await measurementsFor(start(version, recent.toMs), recent);
  const blocks = [...new Set(read.flatMap((one) => one.blocks))];
  const firstMs = Math.min(recent.toMs, ...blocks.map(({ seconds }) => (seconds[0] ?? Infinity) * 1_000));
  const emitted = new Map<string, Set<TagSet>>();
  const run = start(version, firstMs, (node, { tagTable, tagIds }, selected, count) => {
    const own = emitted.get(node) ?? new Set();
    emitted.set(node, own);
    for (const row of selected.subarray(0, count)) own.add(tagTable.at(tagIds[row] ?? 0));
  });
  run.write(blocks);
  const offered = blocks.reduce((sum, { length }) => sum + length, 0);
  const input = run.shown().nodes.reduce((sum, node) => sum + (node.kind === 'from' ? node.emitted : 0), 0);
  if (run.shown().nodes.some((node) => node.kind === 'window' && node.emitted === 0))
    run.write(oneWindowLater(blocks, run, recent.toMs - firstMs));
  const shown = run.shown();
  const { nodes, taskError } = shown;
  const shownOf = (node: PipelineNode | undefined) => nodes.find(({ name }) => name === node?.name);
  const inputOf = (node: PipelineNode): FilterInput => {
    const [parent] = node.parents;
    const isFirst = node instanceof FromNode && !(parent instanceof FromNode);
    const own = isFirst ? read.filter(({ stored }) => [stored.name, ''].includes(node.measurement)) : read;
    return {
      series: isFirst
        ? seriesOf(own.flatMap((one) => one.blocks)).map(({ tags }) => tags)
        : Array.from(emitted.get(parent?.name ?? '') ?? [], (tags) => tags.toRecord()),
      fields: new Set([...own.flatMap(({ stored }) => [...stored.fields.keys()]), ...(shownOf(parent)?.fields ?? [])]),
    };
  };
  const filters = run.definition.nodes.filter((node) => node instanceof FromNode || node instanceof WhereNode);
  const empty = filters.filter((node) => shownOf(node)?.emitted === 0);
  const failing = failingNode(shown)?.node;
  return {
    offered,
    input,
    misses: [
      ...misspelt,
      ...empty.flatMap((node) => (node.condition && emptyFilterReason(node.condition, inputOf(node))) ?? []),
    ],
    /** True if no node behind the filters has got a point. */
    isCutOff: empty.length > 0 && nodes.every(({ kind, emitted: count }) => kind !== 'alert' || count === 0),
    isBroken: taskError !== null || failing !== undefined,
    errors: nodes.reduce((sum, { errors }) => sum + errors, taskError === null ? 0 : 1),
    lastError: taskError ?? (failing ?? nodes.find(({ errors }) => errors > 0))?.lastError,
  };
}

/** A measurement that InfluxDB lacks may be new. It counts as misspelt only if another one has nearly its name. */
async function measurementsFor({ definition: { nodes }, dbrps }: ScriptRun, recent: RecentPoints) {
  const read: RecentMeasurement[] = [];
  const meant = new Map<string, string>();
  for (const place of dbrps)
    for (const { measurement } of sourcesIn({ nodes, dbrps }, place)) {
      const described = await recent.described(place, measurement);
      for (const stored of described) read.push(await recent.of(stored));
      const known = described.length > 0 ? [] : (await recent.described(place, '')).map(({ name }) => name);
      const near = nearest(measurement, known);
      // Short names such as mem and net are near each other by chance.
      if (near !== null && measurement.split('').filter((letter) => !near.includes(letter)).length <= 1)
        meant.set(measurement, near);
    }
  const misspelt = [...meant]
    .filter(([name]) => !read.some(({ stored }) => stored.name === name))
    .map(([name, near]) => `InfluxDB has no measurement "${name}". Did you mean "${near}"?`);
  return { read, misspelt };
}

/** The same points again. They close a window that is longer than the recent data, which spans `spanMs`. */
function oneWindowLater(blocks: readonly Block[], { definition }: ScriptRun, spanMs: number): readonly Block[] {
  const lengths = definition.nodes.flatMap((node) => (node instanceof WindowNode ? [node.periodNs, node.everyNs] : []));
  const later = Math.ceil(Math.max(spanMs / 1e3, ...lengths.map((ns) => Number(ns) / 1e9)));
  return blocks.map((block) => ({ ...block, seconds: block.seconds.map((second) => second + later) }));
}
