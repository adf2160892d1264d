/** Tries the old and the new version of a stream task on the last day's points, for a plan. */
import type { ScriptVersion } from '../../../contract/jobs/backtest.ts';
import type { TaskTrial, TrialResult } from '../../../contract/jobs/trial.ts';
import { ignoredRules } from '../../../contract/check-ignore.ts';
import { nearest } from '../../../../member/base/text/nearest.ts';
import type { Block } from '../../../../member/influx/block.ts';
import type { TagSet } from '../../../../member/influx/tag-table.ts';
import type { PipelineNode } from '../../../../member/pipeline/graph/node.ts';
import { FromNode } from '../../../../member/pipeline/nodes/from.ts';
import { WhereNode } from '../../../../member/pipeline/nodes/where.ts';
import { WindowNode } from '../../../../member/pipeline/nodes/window.ts';
import { failingNode } from '../../preview/failing-node.ts';
import type { RowsListener, ScriptRun } from '../../backtest/script-run.ts';
import { namesField, seesEveryPoint, sourcesIn, type StoredMeasurement } from '../../backtest/stream-query.ts';
import { emptyFilterReason, isOnTags, type FilterInput } from './empty-filter.ts';
import { seriesText, type RealSeries, type Tags } from '../../alert-drill/real-series.ts';
import type { RecentPoints } from './recent-points.ts';
import { doubt, noRecentData, note, withRemark, type TriedTask } from './trial-results.ts';

/** @throws if the script can't run in a backtest. */
export type StartRun = (version: ScriptVersion, startMs: number, onRows?: RowsListener) => ScriptRun;

export async function tryStream(
  { draft, deployed }: TaskTrial,
  start: StartRun,
  recent: RecentPoints,
): Promise<TriedTask> {
  const fresh = await tried(draft, start, recent);
  const old = deployed === null || deployed === 'hidden' ? deployed : await tried(deployed, start, recent);
  const before = old === 'hidden' ? null : old;

  const result = await judgeStream(draft, fresh, old, recent);
  const runs = { draft: fresh, deployed: before };
  if ('cause' in result) return { result, runs };

  const hasItsValues = fresh.onlySkips && !fresh.isBroken && !fresh.isCutOff && result.isWarning !== true;
  const neverFound = fresh.neverFound.filter((name) => before?.neverFound.includes(name) !== true);
  const { rareFields } = fresh;
  const names = { ...(neverFound.length > 0 && { neverFound }), ...(rareFields.length > 0 && { rareFields }) };
  return { result: { ...result, hasItsValues, ...names }, runs };
}

async function judgeStream(
  draft: ScriptVersion,
  fresh: Tried,
  old: Tried | 'hidden' | null,
  recent: RecentPoints,
): Promise<TrialResult> {
  const before = old === 'hidden' ? null : old;

  const counts = `It has ${fresh.errors} errors for ${fresh.offered} recent points: ${fresh.lastError}`;
  // Only a task that can't work at all is blocked. Failing on some points may be intended.
  if (fresh.isBroken && before?.isBroken === true) return { ...doubt(counts), history: 'inherited' };
  if (fresh.isBroken) {
    const history = before !== null && works(before) ? 'regression' : undefined;
    return { result: 'error', text: counts, history };
  }

  const ignored = ignoredRules({ text: draft.script });
  const lost = fresh.input === 0 ? (before?.input ?? 0) : 0;
  const reason =
    fresh.misses.find((text) => before?.misses.includes(text) !== true) ??
    (lost > 0 && fresh.offered === 0 ? 'It selects none of the recent points.' : undefined);
  if (reason !== undefined && !ignored.includes('selects-nothing')) {
    const earlier = lost > 0 ? ` The old version selects ${lost}.` : '';
    return doubt(`${reason}${earlier} If you mean that, add // check-ignore: selects-nothing.`);
  }

  const unwatched = before === null ? undefined : await unwatchedSeries(fresh, before, recent);
  if (unwatched !== undefined && !ignored.includes('fewer-series'))
    return doubt(`${unwatched} If you mean that, add // check-ignore: fewer-series.`);
  if (fresh.errors / Math.max(1, fresh.offered) > (before?.errors ?? 0) / Math.max(1, before?.offered ?? 0)) {
    if (fresh.onlySkips) return note(`${counts}. Other points have that value. isPresent() avoids these errors.`);
    return old === 'hidden'
      ? note(`${counts}. This login can't tell whether the old version has them too.`)
      : doubt(counts);
  }
  if (fresh.lostOutput !== undefined) {
    const { name, cause } = fresh.lostOutput;
    const text = `No alert depends on ${name}, but that node fails for every point, so its output is lost: ${cause ?? 'reason unknown'}.`;
    return before?.lostOutput !== undefined || ignored.includes('output-lost')
      ? note(text)
      : doubt(`${text} If you accept that, add // check-ignore: output-lost.`);
  }

  if (fresh.offered === 0) return noRecentData('InfluxDB has no points for it from the last day');
  if (fresh.isCutOff)
    return note(withRemark(fresh.run, 'No recent point passes its filters', 'so only a test can prove the rest'));
  return {
    result: 'good',
    text: withRemark(fresh.run, `It was tried on ${fresh.input} recent points`, 'without new errors'),
  };
}

/** Whether points get through without failing. A filter on a field may rightly stop them all, unlike one on tags. */
function works(version: Tried): boolean {
  const { isBroken, input, misses } = version;
  return !isBroken && input > 0 && (misses.length === 0 || countReachedAlerts(version) > 0);
}

function countReachedAlerts({ shown }: Tried): number {
  return shown.nodes.filter(({ kind, stats }) => kind === 'alert' && (stats['collected'] ?? 0) > 0).length;
}

interface Sample {
  readonly stored: StoredMeasurement;
  /** The fields that the script names. */
  readonly named: readonly string[];
  readonly blocks: readonly Block[];
  /** All series of the day, whatever their fields are. */
  readonly series: readonly Tags[];
  readonly latest: readonly RealSeries[];
}

type Tried = Awaited<ReturnType<typeof tried>>;

/** Several programs may write to one measurement, so a script gets the points that have its own fields, if any pass. */
async function tried(version: ScriptVersion, start: StartRun, recent: RecentPoints) {
  const outline = start(version, recent.toMs);
  const { nodes } = outline.definition;
  const { read, misspelt } = await measurementsFor(outline, recent);
  const playOn = async (isWhole: boolean) => {
    const samples: Sample[] = [];
    for (const stored of read) {
      const named = [...stored.fields.keys()].filter((field) => namesField(nodes, field));
      const fields = isWhole || named.length === 0 ? undefined : named;
      const blocks = await recent.sample(stored, fields);
      const latest = await recent.latest(stored, fields);
      samples.push({ stored, named, blocks, latest, series: await recent.series(stored) });
    }
    return { ...played(version, start, samples, recent.toMs), samples, isWhole };
  };
  const own = seesEveryPoint(nodes) ? undefined : await playOn(false);
  const result = own === undefined || own.isCutOff ? await playOn(true) : own;
  const { shown, samples, isWhole, offered } = result;
  const first = failingNode(shown)?.node;
  const [failing, lostOutput] = first?.isBesideAlerts === true ? [undefined, first] : [first, undefined];
  const isRare = await isRareField(failing?.missing, samples, recent);
  const erring = shown.nodes.filter((node) => node.errors > 0 && node !== lostOutput);
  const names = erring.length === 0 ? [] : await namesInUse(samples, result.selected, recent);
  return {
    ...result,
    series: [...new Set(samples.flatMap(({ latest }) => latest))],
    lostOutput,
    misses: [...misspelt, ...result.misses],
    isBroken: shown.taskError !== null || (failing !== undefined && !isRare),
    /** True if it fails only for points that lack a field or a tag which others have. */
    onlySkips: erring.every(
      ({ missing, errors }) => names.some((name) => name === missing) && (isWhole || isRare || errors < offered),
    ),
    neverFound: erring.flatMap(({ missing }) => (missing === undefined || names.includes(missing) ? [] : missing)),
    rareFields:
      erring.length === 0 ? [] : samples.flatMap(({ named }) => named).filter((name) => !names.includes(name)),
    errors: erring.reduce((sum, { errors }) => sum + errors, shown.taskError === null ? 0 : 1),
    lastError: shown.taskError ?? (failing ?? erring[0])?.cause,
  };
}

const tickingMs = 900_000;

function played(version: ScriptVersion, start: StartRun, samples: readonly Sample[], toMs: number) {
  const blocks = [...new Set(samples.flatMap((one) => one.blocks))];
  const firstMs = Math.min(toMs, ...blocks.map(({ seconds }) => (seconds[0] ?? Infinity) * 1_000));
  const emitted = new Map<string, Set<TagSet>>();
  // A `stats` node emits a point for each group at each tick, which for a fleet's day would be millions.
  const ticks = start(version, toMs).definition.nodes.some(({ kind }) => kind === 'stats');
  const lastMs = Math.max(firstMs, ...blocks.map(({ seconds, length }) => (seconds[length - 1] ?? 0) * 1_000));
  const run = start(
    version,
    ticks ? Math.max(firstMs, lastMs - tickingMs) : firstMs,
    (node, { tagTable, tagIds }, selected, count) => {
      const own = emitted.get(node) ?? new Set();
      emitted.set(node, own);
      for (const row of selected.subarray(0, count)) own.add(tagTable.at(tagIds[row] ?? 0));
    },
  );
  run.write(blocks);
  const input = run.shown().nodes.reduce((sum, node) => sum + (node.kind === 'from' ? node.emitted : 0), 0);
  if (run.shown().nodes.some((node) => node.kind === 'window' && node.emitted === 0))
    run.write(oneWindowLater(blocks, run, toMs - firstMs));
  const shown = run.shown();
  const shownOf = (node: PipelineNode | undefined) => shown.nodes.find(({ name }) => name === node?.name);
  const seriesFrom = ({ name }: PipelineNode): Tags[] => Array.from(emitted.get(name) ?? [], (tags) => tags.toRecord());
  const inputOf = (node: PipelineNode): FilterInput => {
    const [parent] = node.parents;
    const isFirst = node instanceof FromNode && !(parent instanceof FromNode);
    const own = isFirst ? samples.filter(({ stored }) => [stored.name, ''].includes(node.measurement)) : samples;
    const fields = new Set([
      ...own.flatMap(({ stored }) => [...stored.fields.keys()]),
      ...(shownOf(parent)?.fields ?? []),
    ]);
    const [all, arrived] = [own.flatMap(({ series }) => series), node.parents.flatMap(seriesFrom)];
    // A series that has not met an earlier condition on a field may meet it tomorrow.
    const mayGetMore = arrived.length > 0 && isBehindValues(node, fields);
    return { series: isFirst ? all : mayGetMore ? [...arrived, ...all] : arrived, fields };
  };
  const empty = run.definition.nodes.filter(isFilter).filter((node) => shownOf(node)?.emitted === 0);
  const reachesAlert = shown.nodes.some(({ kind, emitted: count }) => kind === 'alert' && count > 0);
  return {
    run,
    passedBy: seriesFrom,
    shown,
    input,
    offered: blocks.reduce((sum, { length }) => sum + length, 0),
    selected: run.definition.nodes.filter((node) => node instanceof FromNode).flatMap(seriesFrom),
    misses: empty.flatMap((node) => (node.condition && emptyFilterReason(node.condition, inputOf(node))) ?? []),
    /** True if no node behind the filters has got a point. */
    isCutOff: input === 0 || (empty.length > 0 && !reachesAlert),
  };
}

const isFilter = (node: PipelineNode) => node instanceof FromNode || node instanceof WhereNode;

function isBehindValues({ parents }: PipelineNode, fields: ReadonlySet<string>): boolean {
  return parents.some(
    (node) =>
      (isFilter(node) && node.condition !== undefined && !isOnTags(node.condition, fields)) ||
      isBehindValues(node, fields),
  );
}

/** The tags, and those of the script's fields that a selected series has had in the day. */
async function namesInUse(
  samples: readonly Sample[],
  selected: readonly Tags[],
  recent: RecentPoints,
): Promise<readonly string[]> {
  const [names, own] = [samples.flatMap(({ stored }) => stored.tags), new Set(selected.map(seriesText))];
  for (const { stored, named } of samples)
    for (const field of named)
      if ((await recent.series(stored, [field])).some((tags) => own.size === 0 || own.has(seriesText(tags))))
        names.push(field);
  return names;
}

/** Whether the day has the missing field, and only the sample lacks it. */
async function isRareField(
  missing: string | undefined,
  samples: readonly Sample[],
  recent: RecentPoints,
): Promise<boolean> {
  for (const { stored, named, blocks } of samples) {
    const field = named.find((name) => name === missing);
    if (field === undefined || blocks.some(({ fields }) => fields.some(({ name }) => name === field))) continue;
    if ((await recent.newest(stored, [field])).length > 0) return true;
  }
  return false;
}

/** Names the series that the old version watches, and that never have a field which only the new one needs. */
async function unwatchedSeries(fresh: Tried, before: Tried, recent: RecentPoints): Promise<string | undefined> {
  if (fresh.isWhole && fresh.errors === 0) return undefined;
  const watched = new Set(before.selected.map(seriesText));
  for (const { stored, named, series } of fresh.samples) {
    const known = before.samples.find((one) => one.stored === stored)?.named ?? named;
    for (const field of named.filter((one) => !known.includes(one))) {
      const having = new Set((await recent.series(stored, [field])).map(seriesText));
      const lost = series.map(seriesText).filter((one) => watched.has(one) && !having.has(one));
      if (lost.length > 0)
        return `The field "${field}" is missing all day in ${lost.length} series that the old version watches, such as ${lost[0]}.`;
    }
  }
  return undefined;
}

/** A measurement that InfluxDB lacks may be new. It counts as misspelt only if another one has nearly its name. */
async function measurementsFor({ definition: { nodes }, dbrps }: ScriptRun, recent: RecentPoints) {
  const read: StoredMeasurement[] = [];
  const meant = new Map<string, string>();
  for (const place of dbrps)
    for (const { measurement } of sourcesIn({ nodes, dbrps }, place)) {
      const described = await recent.described(place, measurement);
      read.push(...described);
      const known = described.length > 0 ? [] : (await recent.described(place, '')).map(({ name }) => name);
      const near = nearest(measurement, known);
      // Short names such as mem and net are near each other by chance.
      if (near !== null && measurement.split('').filter((letter) => !near.includes(letter)).length <= 1)
        meant.set(measurement, near);
    }
  const misspelt = [...meant]
    .filter(([name]) => !read.some((stored) => stored.name === name))
    .map(([name, near]) => `InfluxDB has no measurement "${name}". Did you mean "${near}"?`);
  return { read, misspelt };
}

/** The same points again. They close a window that is longer than the recent data, which spans `spanMs`. */
function oneWindowLater(blocks: readonly Block[], { definition }: ScriptRun, spanMs: number): readonly Block[] {
  const lengths = definition.nodes.flatMap((node) => (node instanceof WindowNode ? [node.periodNs, node.everyNs] : []));
  const later = Math.ceil(Math.max(spanMs / 1e3, ...lengths.map((ns) => Number(ns) / 1e9)));
  return blocks.map((block) => ({ ...block, seconds: block.seconds.map((second) => second + later) }));
}
