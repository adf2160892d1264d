/** Holds the points for one stream rule's view, and decides when more may be read. */
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { ruleBudget } from '../../../../member/base/rules/rule-view.ts';
import type { Block } from '../../../../member/influx/block.ts';
import { PointColumns } from '../../../../member/influx/point-columns.ts';
import type { PreparedScript } from '../../backtest/script-run.ts';
import { sourcesIn, streamQuery, type Reader } from '../../backtest/stream-query.ts';
import type { Tags } from '../../alert-drill/real-series.ts';
import { isolatingTags, leadInMs, sliceOffsetsMs } from '../../rule-view/rule-reading.ts';
import type { KnownNames } from '../../rule-view/stop.ts';
import { during, newestPoints, nsOf, streamSources, type StreamSource } from '../backtest/data-pieces.ts';
import type { InfluxReader } from '../backtest/influx-reader.ts';
import { AnswerTooLarge } from '../backtest/influx-reader.ts';
import type { Holder, Supplied } from './holder.ts';
import { KeptPoints, type Wish } from './kept-points.ts';
import type { ViewJob } from '../../../contract/jobs/rule-view.ts';

/** What the user can agree to. */
const mostAgreedPoints = 2_000_000;
const minuteMs = 60_000;
/** After a longer pause, everything is read anew. */
const longestRefreshMs = 300_000;

interface Held {
  readonly scripts: readonly PreparedScript[];
  readonly sources: readonly StreamSource[];
  readonly slices: readonly KeptPoints[];
  readonly mostPoints: number;
  readonly known: KnownNames;
  /** If the script's own filters leave nothing, the newest points without them. */
  readonly rejected: readonly Block[];
}

export class StreamView implements Holder {
  #held: Held | undefined;

  async supply(job: ViewJob, scripts: readonly PreparedScript[], influx: InfluxReader): Promise<Supplied> {
    const [draft] = scripts;
    const only = draft === undefined ? {} : isolatingTags(draft.definition, job.only ?? {});
    const isAgreed = (consent: string): boolean => job.agreed === 'all' || job.agreed.includes(consent);

    const isLarge = job.agreed !== 'all' && isAgreed('size');
    const wish = { ...job, mostPoints: isLarge ? mostAgreedPoints : ruleBudget.points, leadInMs: leadInOf(scripts) };
    const held = this.#held;
    const isCovered = held !== undefined && covers(held, scripts, only, wish);
    const pauseMs = job.toMs - (held?.slices[0]?.range.toMs ?? 0);
    const isDue = job.reads === 'newest' && job.isLive && pauseMs > 0;

    if (held !== undefined && !isCovered) {
      const statements = scripts.flatMap(wantedData);
      const queries = held.sources.map(({ stored }) => streamQuery(scripts.map(readerOf), stored, only));
      const consent = JSON.stringify([statements, queries, wish.leadInMs(1)]);
      const isAskedForMore = wish.mostPoints > held.mostPoints;
      if (!isAgreed(consent) && !isAskedForMore)
        return { kind: 'asking', why: 'other-data', statements: [...new Set(statements)], consent };
    }

    if (isCovered && (!isDue || (pauseMs < longestRefreshMs && countPoints(held) > 0))) {
      if (isDue)
        for (const slice of held.slices) await slice.refresh(influx, { ...wish, leadInMs: leadInOf(held.scripts) });
      return supplied(held, wish);
    }

    if (job.reads === 'nothing') return { kind: 'failed', cause: 'unread', message: 'nothing has been read' };
    try {
      this.#held = await readAll(influx, scripts, only, wish);
    } catch (error) {
      if (!(error instanceof AnswerTooLarge) || isLarge || job.agreed === 'all') throw error;
      return { kind: 'asking', why: 'size', statements: [...new Set(scripts.flatMap(wantedData))], consent: 'size' };
    }
    return supplied(this.#held, wish);
  }
}

const leadInOf =
  (scripts: readonly PreparedScript[]) =>
  (everySeconds: number): number =>
    Math.max(...scripts.map(({ definition }) => leadInMs(definition, everySeconds)));

const offsetsOf = (scripts: readonly PreparedScript[]): readonly number[] => [
  ...new Set(scripts.flatMap(({ definition }) => sliceOffsetsMs(definition))),
];

const readerOf = ({ definition, dbrps }: PreparedScript): Reader => ({ nodes: definition.nodes, dbrps });
const countPoints = ({ slices }: Held): number => slices.reduce((sum, { points }) => sum + points, 0);

/** Names the measurements that a script reads. Their fields are known only after a query. */
function wantedData(script: PreparedScript): readonly string[] {
  return script.dbrps.flatMap((place) =>
    sourcesIn(readerOf(script), place).map(({ measurement }) => `${place.db}.${place.rp}.${measurement || '*'}`),
  );
}

/** Whether the points that are kept have all that these scripts need. */
function covers(held: Held, scripts: readonly PreparedScript[], only: Tags, wish: Wish): boolean {
  const hadData = held.scripts.flatMap(wantedData);
  const hasMeasurements = scripts.flatMap(wantedData).every((name) => hadData.includes(name));
  const hasSlices = offsetsOf(scripts).every((offsetMs) => held.slices.some((slice) => slice.offsetMs === offsetMs));

  const readers = [...held.scripts, ...scripts].map(readerOf);
  const hasSeries = held.sources.every(({ stored, query }) => streamQuery(readers, stored, only) === query);

  // A somewhat longer window only shortens what is shown.
  const addedMs = wish.leadInMs(1) - leadInOf(held.scripts)(1);
  return (
    hasMeasurements && hasSlices && hasSeries && addedMs <= wish.lengthMs / 2 && wish.mostPoints <= held.mostPoints
  );
}

async function readAll(
  influx: InfluxReader,
  scripts: readonly PreparedScript[],
  only: Tags,
  wish: Wish,
): Promise<Held> {
  const earliestMs = wish.toMs - wish.lengthMs - wish.leadInMs(10) - Math.max(...offsetsOf(scripts));
  influx.limitTime(during({ fromMs: Math.floor(earliestMs), toMs: wish.toMs }));

  const [place] = scripts.flatMap(({ dbrps }) => dbrps);
  const sources = await streamSources(influx, scripts, only).catch(noneIfDatabaseIsMissing);
  const slices = offsetsOf(scripts).map((offsetMs) => new KeptPoints(sources, offsetMs));

  // A few queries are left for finding out why there are no points.
  const share = { ...wish, mostPoints: Math.floor(wish.mostPoints / slices.length) };
  const mostQueries = (influx.remainingQueries - 8) / slices.length;
  for (const slice of slices) await slice.read(influx, share, sources.length === 0 ? 0 : mostQueries);

  const names = sources.map(({ stored }) => stored.name);
  const fields = sources.flatMap(({ stored }) => [...stored.fields.keys()]);
  const held = {
    scripts,
    sources,
    slices,
    mostPoints: wish.mostPoints,
    rejected: [],
    known: { places: [], measurements: names, fields },
  };

  const isMissing = scripts.some(({ definition }) =>
    definition.measurements.some((name) => name !== '' && !names.includes(name)),
  );
  if (isMissing && place !== undefined) {
    const others = await influx.measurementNames(place).catch(noneIfDatabaseIsMissing);
    const measurements = [...new Set([...names, ...others])];
    // InfluxDB 3 names a database like `DB/RP`.
    const databases =
      measurements.length > 0 ? [] : (await influx.databaseNames(place)).map((db) => db.replace(/\/[^/]*$/, ''));
    return { ...held, known: { ...held.known, measurements, databases } };
  }

  const isEmpty = (index: number): boolean =>
    slices.every(({ pieces }) => pieces.every((piece) => !piece[index]?.length));
  const filtered = sources.filter(({ query }, index) => isEmpty(index) && !query.endsWith(' WHERE '));
  return Object.keys(only).length > 0
    ? held
    : { ...held, rejected: await readUnfiltered(influx, filtered.slice(0, 2), wish.toMs) };
}

/** Some versions of InfluxDB refuse to describe a database that they lack, and others find nothing in it. */
function noneIfDatabaseIsMissing(error: unknown): readonly never[] {
  if (/database (\S+ )?not found/i.test(errorText(error))) return [];
  throw error;
}

/** The newest point of each series in the last minutes. It shows what a filter on tags has rejected. */
async function readUnfiltered(
  influx: InfluxReader,
  sources: readonly StreamSource[],
  toMs: number,
): Promise<readonly Block[]> {
  const blocks: Block[] = [];

  for (const { stored, query } of sources) {
    const whole = query.slice(0, query.indexOf(' WHERE ') + ' WHERE '.length);
    const source = { stored, query: whole, columns: new PointColumns() };
    const range = { fromMs: toMs - 2 * minuteMs, toMs };
    const block = await newestPoints(influx, source, range, 1, 4_000_000).catch((error: unknown) => {
      if (!(error instanceof AnswerTooLarge)) throw error;
    });
    if (block !== undefined) blocks.push(block);
  }

  return blocks;
}

function supplied(held: Held, wish: Wish): Supplied {
  const { slices, sources, rejected, known } = held;
  const points = countPoints(held);
  const toMs = Math.min(...slices.map(({ range }) => range.toMs));
  const readFromMs = Math.max(...slices.map(({ range }) => range.fromMs));
  const neededMs = wish.leadInMs(slices[0]?.everySeconds ?? 10);

  const lacksLeadIn = points > 0 && readFromMs + neededMs > toMs - Math.min(minuteMs, wish.lengthMs);
  const fromMs = Math.max(toMs - wish.lengthMs, lacksLeadIn ? readFromMs : readFromMs + neededMs);
  const morePoints = Math.round((points * (neededMs + wish.lengthMs)) / (toMs - readFromMs));
  const canReadMore = lacksLeadIn && wish.mostPoints < mostAgreedPoints;

  const oldestFirst = slices.toSorted((a, b) => b.offsetMs - a.offsetMs);
  const startMs = Math.min(...slices.map(({ range, offsetMs }) => range.fromMs - offsetMs));
  const pieces = [...oldestFirst.flatMap((slice) => slice.pieces), rejected];
  const firstMs = 1_000 * Math.min(...pieces.flat().map(({ seconds }) => seconds[0] ?? Infinity));

  return {
    kind: 'supplied',
    // A deadman would otherwise fire for all the time before a young lab's first point.
    startMs: Number.isFinite(firstMs) ? Math.max(startMs, firstMs) : startMs,
    range: { fromMs, toMs },
    hasPoints: points > 0 || rejected.some(({ length }) => length > 0),
    lacksLeadIn,
    known,
    read: {
      statements: sources.map(({ query }) => `${query}time … GROUP BY *`),
      points,
      isShortened: points > 0 && fromMs > toMs - wish.lengthMs + minuteMs,
      ...(canReadMore && { more: { points: Math.min(mostAgreedPoints, morePoints), consent: 'size' } }),
    },
    feed(run) {
      for (const piece of pieces) run.write(piece);
      // The last seconds' points may still be on their way, and a deadman must not take them for lost.
      run.advanceTo(nsOf(Math.max(0, toMs - (wish.isLive ? 15_000 : 0))) - 1n);
    },
  };
}
