/** Tries the old and the new version of a batch task on InfluxDB, for a plan. It only reads. */
import type { ScriptVersion } from '../../../contract/jobs/backtest.ts';
import type { TaskTrial, TrialResult } from '../../../contract/jobs/trial.ts';
import { ignoredRules } from '../../../contract/check-ignore.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { nearest } from '../../../../member/base/text/nearest.ts';
import type { PipelineNode } from '../../../../member/pipeline/graph/node.ts';
import { QueryNode } from '../../../../member/pipeline/nodes/query/query.ts';
import { isRead, readBy } from '../../../../member/pipeline/task-data.ts';
import { parseLambda } from '../../../../member/tick/syntax/parser.ts';
import type { ScriptRun } from '../../backtest/script-run.ts';
import { namesField } from '../../backtest/stream-query.ts';
import type { ObservedRun } from '../../alert-drill/alert-facts.ts';
import { seriesText, type RealSeries, type Tags } from '../../alert-drill/real-series.ts';
import { failingNode } from '../../preview/failing-node.ts';
import { BatchQueries } from './data-pieces.ts';
import { emptyFilterReason, passingSeries } from './empty-filter.ts';
import { emptyQueryReason } from './empty-query.ts';
import { QueryRejected } from './influx-reader.ts';
import { namesInQuery, plainQueries, selectedFields, tagLambda } from './plain-queries.ts';
import type { RecentPoints } from './recent-points.ts';
import type { StartRun } from './stream-trial.ts';
import { doubt, hasAlerts, noRecentData, note, withRemark, type TriedTask } from './trial-results.ts';

export async function tryQueries(
  { draft, deployed, template }: TaskTrial,
  start: StartRun,
  recent: RecentPoints,
): Promise<TriedTask> {
  const fresh = await tried(draft, start, recent).catch((error: unknown) => {
    // A task's own change counts as untried, which `trial: required` blocks in every project version.
    if (error instanceof QueryRejected && template !== undefined) return error;
    throw error;
  });

  // An old version whose query fails says nothing about the new one.
  const before =
    deployed === null || deployed === 'hidden' ? null : await tried(deployed, start, recent).catch(() => null);

  if (fresh instanceof QueryRejected) {
    const isExcused = ignoredRules({ text: draft.script }).includes('untried');
    if (isExcused || before === null || !works(before)) throw fresh;

    const text = `Its query is rejected, although the old version's works: ${fresh.message}`;
    return { result: { result: 'error', text, history: 'regression' } };
  }

  const result = judgeQueries(draft, fresh, before);
  const isRegression = before !== null && works(before) && fails(fresh);
  return {
    result: isRegression && 'text' in result ? { ...result, history: 'regression' } : result,
    fetchRuns: async () => ({
      draft: { ...(await observe(fresh, recent)), emptyQuery: await findEmptyQuery(fresh, recent) },
      deployed: before && (await observe(before, recent)),
    }),
  };
}

type Tried = Awaited<ReturnType<typeof tried>>;

const fails = ({ run }: Tried): boolean => failingNode(run.shown())?.node.isBesideAlerts === false;
const works = (version: Tried): boolean => version.points > 0 && !fails(version);

async function findEmptyQuery({ run }: Tried, recent: RecentPoints): Promise<string | undefined> {
  if (!hasAlerts(run)) return undefined;

  // The trial itself has worked, and a drill must block nothing.
  return emptyQueryReason(run, recent).catch(
    (error: unknown) => `its query could not be run now (${errorText(error)})`,
  );
}

/** Reads the series behind the queries, which a drill continues. */
async function observe({ run, day }: Tried, recent: RecentPoints): Promise<ObservedRun> {
  const fetchSeries = async (): Promise<readonly RealSeries[]> => {
    const lists = new Set<readonly RealSeries[]>();

    for (const read of readBy(run)) {
      const measurements = await recent.described(read, read.name);
      for (const stored of measurements.filter((measurement) => isRead(read, measurement)).slice(0, mostMeasurements)) {
        const named = [...stored.fields.keys()].filter((field) => namesField(run.definition.nodes, field));
        lists.add(await recent.latest(stored, named.length === 0 ? undefined : named));
      }
    }
    return [...lists].flat();
  };

  const passedBy = (node: PipelineNode): readonly Tags[] => day.selected.get(node.name) ?? [];
  try {
    return { run, passedBy, series: hasAlerts(run) ? await fetchSeries() : [] };
  } catch (error) {
    // The trial itself has worked, and a drill must block nothing.
    return { run, passedBy, series: [], readError: errorText(error) };
  }
}

function judgeQueries(draft: ScriptVersion, fresh: Tried, before: Tried | null): TrialResult {
  if (fresh.unknown !== undefined)
    return { ...doubt(fresh.unknown), history: before?.unknown === fresh.unknown ? 'inherited' : undefined };

  const [trouble] = fresh.run.troubles();
  if (trouble !== undefined) {
    const history = before !== null && before.run.troubles().length > 0 ? 'inherited' : undefined;
    return { ...doubt(`On the answers to its last queries, ${trouble}`), history };
  }

  const lost = lostSeries(before?.series, fresh.series);
  const ignored = ignoredRules({ text: draft.script });
  if (lost.length > 0 && !ignored.includes('fewer-series'))
    return doubt(
      `Its query no longer gives ${lost.length} series, such as ${lost.slice(0, 3).join(' and ')}. If you mean that, add // check-ignore: fewer-series.`,
    );
  if (fresh.points > 0)
    return { result: 'good', text: `Its query was tried, and gave ${fresh.points} points without errors.` };

  const old = before?.points ?? 0;
  const lack = fresh.everyMs === 0 ? 'query has a cron schedule, and was not run' : 'query gives no points now';
  const reason =
    (before === null || before.series.size > 0 ? fresh.day.emptyReason : undefined) ??
    (old > 0 && !fresh.day.asksForValues ? `Its query gives no points. The old version's gives ${old}.` : undefined);
  if (reason !== undefined && !ignored.includes('selects-nothing'))
    return doubt(`${reason} If you mean that, add // check-ignore: selects-nothing.`);
  return fresh.day.newestMs === undefined
    ? noRecentData(`its ${lack}`)
    : note(withRemark(fresh.run, `Its ${lack}`, 'so only a test can prove the rest'));
}

/** Each query runs for the last times at which it was due. If that gives nothing, it runs for when its data last came. */
async function tried(version: ScriptVersion, start: StartRun, recent: RecentPoints) {
  const now = await answered(version, start, recent);
  const day = await dayOf(now.run, recent);
  const result =
    now.points > 0 || day.newestMs === undefined
      ? now
      : await answered(version, start, { influx: recent.influx, toMs: day.newestMs + Math.ceil(now.everyMs / 2) });
  return { ...result, day, unknown: await unknownName(result.run, recent), series: day.series ?? result.series };
}

async function answered(
  version: ScriptVersion,
  start: StartRun,
  { toMs, influx }: Pick<RecentPoints, 'toMs' | 'influx'>,
) {
  // With a listener, the run counts what its nodes pass on.
  const run = start(version, toMs, () => undefined);
  const nodes = run.definition.nodes.filter((node) => node instanceof QueryNode);
  // A cron schedule has no interval, so its query is left to the check of its names.
  const everyMs = Math.max(0, ...nodes.map(({ everyNs, offsetNs }) => Number((2n * everyNs + offsetNs) / 1_000_000n)));
  let [points, queries] = [0, 0];
  const series = new Set<string>();
  for await (const { query, stopNs, batches } of new BatchQueries(influx, run, { fromMs: toMs - everyMs, toMs }).until(
    toMs,
  )) {
    for (const batch of batches) run.collect(query, batch, stopNs);
    for (const { tags } of batches) series.add(seriesText(tags));
    points += batches.reduce((sum, { timesNs }) => sum + timesNs.length, 0);
    if (++queries >= mostQueries) break;
  }
  return { run, points, series, everyMs };
}

/** If the two have none in common, the grouping has changed, or the query gives nothing at all. */
function lostSeries(before: ReadonlySet<string> | undefined, after: ReadonlySet<string>): readonly string[] {
  const lost = [...(before ?? [])].filter((one) => !after.has(one)).sort();
  return lost.length === before?.size ? [] : lost;
}

const mostQueries = 20;
/** A drill reads only this many of the measurements that fit a pattern. */
const mostMeasurements = 3;

/** InfluxDB answers a query for a field that doesn't exist with nothing, and without an error. */
async function unknownName(run: ScriptRun, recent: RecentPoints): Promise<string | undefined> {
  for (const { node, select, place, name: measurement } of plainQueries(run)) {
    const [stored] = await recent.described(place, measurement);
    if (stored === undefined) return `InfluxDB has no measurement "${measurement}" in ${place.db}.${place.rp}.`;
    const { fields, condition } = select;
    const known = [...stored.fields.keys(), ...stored.tags, 'time'];
    const name = [
      ...[...fields.map(({ expression }) => expression), ...(condition ? [condition] : [])].flatMap(namesInQuery),
      ...node.dimensions.flatMap((one) => (one.type === 'string' ? [one.value] : [])),
    ].find((one) => !known.includes(one));
    if (name === undefined) continue;
    const meant = nearest(name, known);
    return `The measurement "${measurement}" has no field or tag "${name}".${meant === null ? '' : ` Did you mean "${meant}"?`}`;
  }
  return undefined;
}

interface Day {
  /** The series that meet the conditions on tags, by the name of the query node. */
  readonly selected: Map<string, readonly Tags[]>;
  /** The groups that the queries give once their values fit. Undefined unless all queries are plain. */
  series: Set<string> | undefined;
  /** Just after the last point with the queries' fields. */
  newestMs?: number;
  /** Names the condition on tags that no series meets. */
  emptyReason?: string | undefined;
  /** True if a condition on a field or the time may rightly select nothing. */
  asksForValues: boolean;
}

/** What the last day has for a script's queries. */
async function dayOf(run: ScriptRun, recent: RecentPoints): Promise<Day> {
  const queries = plainQueries(run);
  const arePlain = queries.length === run.definition.nodes.filter((node) => node instanceof QueryNode).length;
  const day: Day = { selected: new Map(), series: arePlain ? new Set() : undefined, asksForValues: false };
  for (const { node, select, place, name } of queries)
    for (const stored of await recent.described(place, name)) {
      const fields = selectedFields(select, stored);
      const { seconds, length } = await recent.newest(stored, fields);
      if (length > 0) day.newestMs = Math.max(day.newestMs ?? 0, ((seconds[length - 1] ?? 0) + 1) * 1_000);
      day.asksForValues ||= (select.condition ? namesInQuery(select.condition) : []).some(
        (one) => !stored.tags.includes(one),
      );
      // In a query, a tag that a series lacks is empty.
      const empty = Object.fromEntries(stored.tags.map((tag) => [tag, '']));
      const series = (await recent.series(stored, fields)).map((tags) => ({ ...empty, ...tags }));
      const input = { series, fields: new Set(stored.fields.keys()) };
      const condition = parseLambda((select.condition && tagLambda(select.condition, stored.tags)) ?? 'TRUE');
      if (condition.ok) day.emptyReason ??= emptyFilterReason(condition.value, input);
      const by = node.dimensions.flatMap((one) =>
        one.type === 'string' ? [one.value] : one.type === 'star' ? stored.tags : [],
      );
      const selected = condition.ok ? passingSeries(condition.value, input) : series;
      day.selected.set(node.name, selected.map(withoutEmptyTags));
      for (const tags of selected)
        day.series?.add(seriesText(Object.fromEntries(by.map((tag) => [tag, tags[tag] ?? '']))));
    }
  return day;
}

const withoutEmptyTags = (tags: Tags): Tags =>
  Object.fromEntries(Object.entries(tags).filter(([, value]) => value !== ''));
