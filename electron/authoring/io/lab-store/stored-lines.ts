/** Turns stored points back into line protocol. */
import type { LatestPoint, StoreMessage, TimedLines } from '../../../../member/api/lab-store.ts';
import { formatField, formatKey } from '../../../../member/influx/line-protocol/write.ts';
import { compareTimes, indexOf, type Series, type Table } from '../../influxql-select/table.ts';

/** Far below a member's limit for one write, which added times could otherwise exceed. */
const pieceLength = 1_000_000;
const shownFields = 12;
const shownLength = 120;

/** Joins the lines that follow each other in the same place. */
export function inPieces(all: Iterable<TimedLines>): TimedLines[] {
  const pieces: TimedLines[] = [];
  let [open, length] = [[] as TimedLines[], 0];
  const close = (): void => {
    if (open[0] !== undefined) pieces.push({ ...open[0], lines: open.map(({ lines }) => lines).join('') });
    [open, length] = [[], 0];
  };
  for (const one of all) {
    if (open[0]?.db !== one.db || open[0].rp !== one.rp || length > pieceLength) close();
    open.push(one);
    length += one.lines.length;
  }
  close();
  return pieces;
}

interface Source {
  readonly table: Table;
  readonly series: Series;
  /** What is added to a point's time to get its place in the order. */
  readonly shiftNs: bigint;
}

/** Hardly any line with a time is shorter, so more points than this allows need not be looked at. */
const shortestLine = 40;

export function recentLines(tables: readonly Table[], nowNs: bigint, spanNs: bigint, length: number): TimedLines[] {
  const sources = tables.flatMap((table): readonly Source[] => {
    const { last, newestNs } = table;
    // If a measurement has only old times, as in pasted lines, its points count from when they came.
    const shiftNs =
      last !== undefined && last.ns <= newestNs && newestNs < nowNs - spanNs ? last.arrivalNs - newestNs : 0n;
    return Array.from(table.series.values(), (series) => ({ table, series, shiftNs }));
  });
  const startOf = ({ series, shiftNs }: Source, backNs: bigint): number =>
    indexOf(series.times, nowNs - backNs - shiftNs);
  const countOf = (backNs: bigint): number =>
    sources.reduce((sum, one) => sum + one.series.times.length - startOf(one, backNs), 0);
  let backNs = spanNs;
  while (countOf(backNs / 2n) * shortestLine > length && backNs > 0n) backNs /= 2n;
  const points = sources.flatMap((source) => {
    const { table, series, shiftNs } = source;
    const [start, key] = [startOf(source, backNs), formatKey(table.name, Object.fromEntries(series.tags))];
    return series.times.slice(start).map((ns, index) => ({ source, key, at: start + index, ns: ns + shiftNs }));
  });
  const lines: TimedLines[] = [];
  let room = length;
  for (const { source, key, at } of points.sort((a, b) => compareTimes(a.ns, b.ns)).reverse()) {
    const line = `${key} ${fieldsAt(source, at).join(',')} ${source.series.times[at]}\n`;
    room -= line.length;
    if (room < 0) break;
    lines.push({ db: source.table.db, rp: source.table.rp, lines: line });
  }
  return inPieces(lines.reverse());
}

function fieldsAt({ table, series }: Omit<Source, 'shiftNs'>, at: number): readonly string[] {
  const fields: string[] = [];
  for (const [name, column] of series.columns) {
    const value = column[at] ?? NaN;
    if (!Number.isNaN(value)) fields.push(formatField({ name, value, type: table.fields.get(name) ?? 'float' }));
  }
  return fields;
}

/** Describes the `count` measurements that have the newest points. */
export function latestPoints(
  tables: readonly Table[],
  { count, without }: StoreMessage<'latest'>['input'],
  nowNs: bigint,
): LatestPoint[] {
  return tables
    .flatMap((table) => {
      const skipped = table.db === without.db && without.measurements.includes(table.name) ? without.hosts : [];
      const all = [...table.series.values()].filter(({ tags }) => !skipped.includes(tags.get('host') ?? ''));
      return all.length === 0
        ? []
        : [{ table, all, series: all.reduce((a, b) => (newestOf(a) > newestOf(b) ? a : b)) }];
    })
    .sort((a, b) => compareTimes(newestOf(b.series), newestOf(a.series)))
    .slice(0, count)
    .map(({ table, all, series }) => {
      // A series that has stopped, such as that of a replaced container, would show only old values.
      const first = all.find((one) => newestOf(one) >= newestOf(series) - staleNs) ?? series;
      return {
        db: table.db,
        rp: table.rp,
        name: table.name,
        series: all.length,
        at: Number(newestOf(series) / 1_000_000n),
        newest: newestPoints(table, all),
        first: { tags: tagsOf(first), fields: fieldLines(first, nowNs) },
        conflict: table.conflict ?? null,
      };
    });
}

const short = (text: string): string => (text.length > shownLength ? `${text.slice(0, shownLength)}…` : text);
const newestOf = ({ times }: Series): bigint => times.at(-1) ?? 0n;
const tagsOf = ({ tags }: Series): string => short(formatKey('', Object.fromEntries(tags)).slice(1));

const [shownPoints, lineSteps, mostLines] = [10, 90, 60];
const [stepNs, staleNs] = [10_000_000_000n, 120_000_000_000n];

function newestPoints(table: Table, all: readonly Series[]): LatestPoint['newest'] {
  return all
    .toSorted((a, b) => compareTimes(newestOf(b), newestOf(a)))
    .slice(0, shownPoints)
    .flatMap((series) => {
      const from = Math.max(0, series.times.length - shownPoints);
      return series.times.slice(from).map((ns, index) => ({ series, ns, row: from + index }));
    })
    .sort((a, b) => compareTimes(b.ns, a.ns))
    .slice(0, shownPoints)
    .map(({ series, ns, row }) => ({
      at: Number(ns / 1_000_000n),
      tags: tagsOf(series),
      fields: fieldsAt({ table, series }, row).slice(0, shownFields).map(short),
    }));
}

/** Rounded, so that a steady value gives a flat line. The terms are divided first, because their sum could overflow. */
const meanOf = (numbers: readonly number[]): number =>
  Number(numbers.reduce((sum, one) => sum + one / numbers.length, 0).toPrecision(12));

function fieldLines({ times, columns }: Series, nowNs: bigint): LatestPoint['first']['fields'] {
  // The steps keep their places, so that a line doesn't change its shape with each reading.
  const endNs = (nowNs / stepNs + 1n) * stepNs;
  const starts = Array.from({ length: lineSteps + 1 }, (_, step) =>
    indexOf(times, endNs - BigInt(lineSteps - step) * stepNs),
  );
  const isNumber = (value: unknown): boolean => typeof value === 'bigint' || Number.isFinite(value);
  return [...columns]
    .sort(([a], [b]) => a.localeCompare(b))
    .slice(0, mostLines)
    .flatMap(([name, column]) => {
      const value = column.findLast((one) => !Number.isNaN(one));
      if (value === undefined) return [];
      const line = starts.slice(1).map((end, step) => {
        const numbers = column.slice(starts[step], end).filter(isNumber).map(Number);
        return numbers.length === 0 ? null : meanOf(numbers);
      });
      return { name: short(name), value: isNumber(value) ? Number(value) : short(String(value)), line };
    });
}
