/**
 * Reads one round of production's data for a copy. It reads whole measurements, so that an edited task still finds every
 * field. Beyond the limits it leaves out whole measurements too, because a sample would give wrong sums.
 */
import {
  followDelayMs,
  followLimits,
  measurementKey,
  type FollowedRound,
  type FollowedSecond,
  type FollowJob,
} from '../../../contract/jobs/follow.ts';
import type { MeasurementName, TimedLines } from '../../../../member/api/lab-store.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { printExpression } from '../../../../member/influx/influxql/print.ts';
import { listOf } from '../../../../member/influx/json-object.ts';
import { formatRow } from '../../../../member/influx/line-protocol/write.ts';
import { PointColumns } from '../../../../member/influx/point-columns.ts';
import { seriesIn } from '../../../../member/influx/select-answer.ts';
import { quoted, wholeQuery } from '../../backtest/stream-query.ts';
import { during, streamPieces, type TimeRange } from './data-pieces.ts';
import { followSources, type NeededMeasurement } from './follow-sources.ts';
import type { InfluxReader } from './influx-reader.ts';

interface Size {
  points: number;
  bytes: number;
}

/** A measurement, its size in the job's range, and how much history to read before that. */
interface Chosen extends Size {
  readonly source: NeededMeasurement;
  historyMs: number;
}

const minuteMs = 60_000;
/** A lab keeps no more than this. */
const longestHistoryMs = 120 * minuteMs;
/** A rule's view runs a query over the last minutes, and a derivative reads an interval more than its range. */
const spareHistoryMs = 5 * minuteMs;
const mostHistoryBytes = 48_000_000;

const nameOf = ({ db, rp, name }: MeasurementName): MeasurementName => ({ db, rp, name });

/** Takes a size out of the room, if it fits. */
function takes(room: Size, { points, bytes }: Size): boolean {
  if (points > room.points || bytes > room.bytes) return false;
  room.points -= points;
  room.bytes -= bytes;
  return true;
}

export async function followRound(job: FollowJob, influx: InfluxReader, limits = followLimits): Promise<FollowedRound> {
  const { needed, unfed } = await followSources(influx, job.tasks);
  if (job.step !== 'next') checkTags(job, needed);
  const minutes = (job.toMs - job.fromMs) / minuteMs;
  const budget = (): Size => ({ points: limits.pointsPerMinute * minutes, bytes: limits.bytesPerMinute * minutes });
  const skipped = new Set(job.leftOut.map(measurementKey));
  const sized: Chosen[] = [];
  for (const source of needed.filter((one) => !skipped.has(measurementKey(one))))
    sized.push({
      source,
      historyMs: 0,
      ...(job.step === 'next' ? { points: 0, bytes: 0 } : await counted(job, influx, source)),
    });
  const planned = budget();
  // The smallest come first, so that as few tasks as possible go without.
  const chosen = sized
    .sort((a, b) => a.points - b.points)
    .filter((one, at) => at < limits.measurements && takes(planned, one));
  const historyPoints = job.step === 'next' ? 0 : planHistory(chosen, job.toMs - job.fromMs, limits.historyPoints);
  const [room, historyRoom] = [budget(), { points: limits.historyPoints, bytes: mostHistoryBytes }];
  const [read, history, seconds] = [[] as FollowedRound['read'][number][], [] as TimedLines[], [] as FollowedSecond[]];
  for (const { source, historyMs } of job.step === 'estimate' ? [] : chosen) {
    const own = await delayedLines(job, influx, source, job, room);
    if (own === null) continue;
    const earlier = await delayedLines(
      job,
      influx,
      source,
      { fromMs: job.fromMs - historyMs, toMs: job.fromMs },
      historyRoom,
    );
    seconds.push(...own);
    if (earlier !== null && earlier.length > 0)
      history.push({ db: source.db, rp: source.rp, lines: earlier.flatMap(({ lines }) => lines).join('') });
    read.push({ ...nameOf(source), fromMs: job.fromMs + followDelayMs - (earlier === null ? 0 : historyMs) });
  }
  const [kept, left] = job.step === 'estimate' ? [chosen.map(({ source }) => source), planned] : [read, room];
  const leftOut = needed.filter((one) => !kept.map(measurementKey).includes(measurementKey(one))).map(nameOf);
  const perMinute = (what: keyof Size): number => Math.round((budget()[what] - left[what]) / minutes);
  const cost = {
    measurements: kept.length,
    pointsPerMinute: perMinute('points'),
    bytesPerMinute: perMinute('bytes'),
    historyPoints,
    unfed: unfed(leftOut),
  };
  return { cost, read, leftOut, history, seconds };
}

/** Each measurement first gets what its queries need, and then some more. Returns the expected number of points. */
function planHistory(chosen: readonly Chosen[], countedMs: number, mostPoints: number): number {
  const room = { points: mostPoints, bytes: mostHistoryBytes };
  for (const spareMs of [0, spareHistoryMs])
    for (const one of chosen.filter(({ source }) => source.reachMs > 0)) {
      const wantedMs = Math.min(longestHistoryMs, one.source.reachMs + spareMs);
      const share = (wantedMs - one.historyMs) / countedMs;
      if (takes(room, { points: one.points * share, bytes: one.bytes * share })) one.historyMs = wantedMs;
    }
  return Math.round(mostPoints - room.points);
}

/** @throws for a tag that filters nothing, because a typing error would otherwise read every series. */
function checkTags({ tags }: FollowJob, needed: readonly NeededMeasurement[]): void {
  const known = new Set(needed.flatMap((source) => source.tags));
  const unknown = Object.keys(tags).find((tag) => !known.has(tag));
  if (unknown === undefined) return;
  const advice = known.size === 0 ? 'leave it out' : `choose from ${[...known].sort().join(', ')}`;
  throw new Error(`no measurement that the tasks read has the tag ${JSON.stringify(unknown)}; ${advice}`);
}

function tagFilter({ tags }: FollowJob, source: NeededMeasurement): string {
  const own = Object.entries(tags).filter(([tag]) => source.tags.includes(tag));
  return own.map(([tag, value]) => `${quoted(tag)}::tag = ${printExpression({ kind: 'string', value })} AND `).join('');
}

/** A guess at the length of a value with its separators, and the length of a time. */
const [valueBytes, timeBytes] = [10, 21];

async function counted(job: FollowJob, influx: InfluxReader, source: NeededMeasurement): Promise<Size> {
  const { db, rp, name, tags, fields } = source;
  const statement = `SELECT count(*) FROM ${[db, rp, name].map(quoted).join('.')} WHERE ${tagFilter(job, source)}${during(job)}`;
  const [series] = seriesIn((await influx.query(statement, db, false)).body.toString());
  // The row has the time, and then one count for each field.
  const counts = listOf(listOf(series?.['values'])[0]).slice(1).map(Number);
  const [points, values] = [Math.max(0, ...counts), counts.reduce((sum, count) => sum + count, 0)];
  const bytesOf = (names: readonly string[]): number => names.join('').length + names.length * valueBytes;
  return {
    points,
    bytes: points * (name.length + bytesOf(tags) + timeBytes) + (values * bytesOf([...fields.keys()])) / fields.size,
  };
}

/** Null if the points don't fit into the room. */
async function delayedLines(
  job: FollowJob,
  influx: InfluxReader,
  source: NeededMeasurement,
  range: TimeRange,
  room: Size,
): Promise<readonly FollowedSecond[] | null> {
  const query = wholeQuery(source) + tagFilter(job, source);
  const [left, all] = [{ ...room }, [] as { readonly second: number; readonly nanos: number; readonly line: string }[]];
  for await (const { blocks } of streamPieces(influx, [{ stored: source, query, columns: new PointColumns() }], range))
    for (const block of blocks) {
      const moved = { ...block, seconds: block.seconds.map((second) => second + followDelayMs / 1_000) };
      for (let row = 0; row < block.length; row++) {
        const line = `${formatRow(moved, row)}\n`;
        if (!takes(left, { points: 1, bytes: line.length })) return null;
        all.push({ second: moved.seconds[row] ?? 0, nanos: moved.nanos[row] ?? 0, line });
      }
    }
  Object.assign(room, left);
  const bySecond = grouped(
    all.sort((a, b) => a.second - b.second || a.nanos - b.nanos),
    ({ second }) => second,
  );
  return Array.from(bySecond, ([second, own]) => ({ ...nameOf(source), second, lines: own.map(({ line }) => line) }));
}
