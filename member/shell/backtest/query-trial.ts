/** Tries the old and the new version of a batch task on InfluxDB, for a plan. It only reads. */
import type { BacktestJob, ScriptVersion } from '../../api/backtest.ts';
import { errorText } from '../../base/error-text.ts';
import { localZone } from '../../base/time-zone.ts';
import { nearest } from '../../config/nearest.ts';
import { parseSelect } from '../../influx/influxql/parse.ts';
import { isSubquery, operandsOf, type Expression } from '../../influx/influxql/tree.ts';
import { QueryNode } from '../../pipeline/nodes/query/query.ts';
import { ScriptRun } from '../../tasks/backtest/script-run.ts';
import type { ScriptCheck } from '../../tasks/script-check.ts';
import { BatchQueries, nsOf } from './data-pieces.ts';
import type { InfluxReader } from './influx-reader.ts';

const doubt = (text: string): ScriptCheck => ({ result: 'unknown', text, isWarning: true });

/** Each query runs for the last times at which it was due before `toMs`. */
export async function tryQueries({ draft, deployed, toMs }: BacktestJob, influx: InfluxReader): Promise<ScriptCheck> {
  try {
    const fresh = await tried(draft, toMs, influx);
    const unknown = await unknownName(fresh.run, influx);
    if (unknown !== undefined) return doubt(unknown);
    const [trouble] = fresh.run.troubles();
    if (trouble !== undefined) return doubt(`On the answers to its last queries, ${trouble}`);
    // An old version that can't run says nothing about the new one.
    const before = deployed === null ? null : await tried(deployed, toMs, influx).catch(() => null);
    const lost = lostSeries(before?.series, fresh.series);
    if (lost.length > 0 && !/check-ignore:.*\bfewer-series\b/.test(draft.script))
      return doubt(
        `Its query no longer gives ${lost.length} series, such as ${lost.slice(0, 3).join(' and ')}. If you mean that, add // check-ignore: fewer-series.`,
      );
    if (fresh.points > 0)
      return { result: 'good', text: `Its query was tried, and gave ${fresh.points} points without errors.` };
    const old = before?.points ?? 0;
    return old > 0
      ? doubt(`Its query gives no points. The old version's gives ${old}.`)
      : { result: 'unknown', text: 'Its query gives no points now, so the rest could not be tried.' };
  } catch (error) {
    return { result: 'unknown', text: `Its query was not tried: ${errorText(error)}` };
  }
}

async function tried(version: ScriptVersion, toMs: number, influx: InfluxReader) {
  const started = ScriptRun.start(version, nsOf(toMs), localZone());
  if (!started.ok) throw new Error(started.error);
  const run = started.value;
  const nodes = run.definition.nodes.filter((node) => node instanceof QueryNode);
  // A cron schedule has no interval, so its query is left to the check of its names.
  const everyMs = Math.max(0, ...nodes.map(({ everyNs, offsetNs }) => Number((2n * everyNs + offsetNs) / 1_000_000n)));
  let [points, answered] = [0, 0];
  const series = new Set<string>();
  for await (const { query, stopNs, batches } of new BatchQueries(influx, run, { fromMs: toMs - everyMs, toMs }).until(
    toMs,
  )) {
    for (const batch of batches) run.collect(query, batch, stopNs);
    for (const { tags } of batches)
      series.add(
        Object.entries(tags)
          .map((pair) => pair.join('='))
          .sort()
          .join(),
      );
    points += batches.reduce((sum, { timesNs }) => sum + timesNs.length, 0);
    if (++answered >= mostQueries) break;
  }
  return { run, points, series };
}

/** If the two have none in common, the grouping has changed, or the query gives nothing at all. */
function lostSeries(before: ReadonlySet<string> | undefined, after: ReadonlySet<string>): readonly string[] {
  const lost = [...(before ?? [])].filter((one) => !after.has(one));
  return lost.length === before?.size ? [] : lost;
}

const mostQueries = 20;

/** InfluxDB answers a query for a field that doesn't exist with nothing, and without an error. */
async function unknownName({ definition, dbrps }: ScriptRun, influx: InfluxReader): Promise<string | undefined> {
  for (const node of definition.nodes.filter((one) => one instanceof QueryNode)) {
    const select = parseSelect(node.query);
    const [source, ...others] = select.ok ? select.value.sources : [];
    if (!select.ok || source === undefined || others.length > 0 || isSubquery(source) || source.name === '') continue;
    const place = { db: source.database || (dbrps[0]?.db ?? ''), rp: source.retentionPolicy || (dbrps[0]?.rp ?? '') };
    const [stored] = await influx.measurements(place, [source.name]);
    if (stored === undefined) return `InfluxDB has no measurement "${source.name}" in ${place.db}.${place.rp}.`;
    const { fields, condition } = select.value;
    const known = [...stored.fields.keys(), ...stored.tags, 'time'];
    const name = [
      ...[...fields.map(({ expression }) => expression), ...(condition ? [condition] : [])].flatMap(namesIn),
      ...node.dimensions.flatMap((one) => (one.type === 'string' ? [one.value] : [])),
    ].find((one) => !known.includes(one));
    if (name === undefined) continue;
    const meant = nearest(name, known);
    return `The measurement "${source.name}" has no field or tag "${name}".${meant === null ? '' : ` Did you mean "${meant}"?`}`;
  }
  return undefined;
}

function namesIn(expression: Expression): readonly string[] {
  return operandsOf(expression).flatMap((one) =>
    one.kind === 'call' ? one.args.flatMap(namesIn) : one.kind === 'reference' ? [one.name] : [],
  );
}
