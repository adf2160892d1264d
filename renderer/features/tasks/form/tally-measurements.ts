/** Discovers the measurements, fields and tags in the data, so that a form can offer them. */
import type { PreviewWrite } from '../../../../electron/authoring/preview/input.ts';
import { hasValue, type Block } from '../../../../member/influx/block.ts';
import { LineProtocolParser } from '../../../../member/influx/line-protocol/parse.ts';
import type { KnownMeasurement } from './measurements.ts';

interface FieldTally {
  points: number;
  rises: number;
  falls: number;
  /** The last value of each series. */
  readonly latest: Map<unknown, number>;
}

interface Tally extends Pick<KnownMeasurement, 'db' | 'rp' | 'name'> {
  points: number;
  readonly fields: Map<string, FieldTally>;
  readonly tags: Map<string, Set<string>>;
}

/**
 * Lists the measurements, those with the most points first. A write that contains an invalid line is ignored, because
 * members reject it too.
 */
export function measurementsIn(writes: readonly PreviewWrite[]): readonly KnownMeasurement[] {
  const parser = new LineProtocolParser();
  const encoder = new TextEncoder();
  const tallies = new Map<string, Tally>();

  for (const { place, points } of writes) {
    if (place === undefined || typeof points !== 'string') continue;

    const { db, rp } = place;
    const request = { database: db, retentionPolicy: rp, precision: 'n', nowNs: 0n } as const;
    const body = parser.parse(encoder.encode(points), request);
    if (!body.ok) continue;

    for (const block of body.value.blocks) {
      const key = JSON.stringify([db, rp, block.name]);
      const tally = tallies.get(key) ?? { db, rp, name: block.name, points: 0, fields: new Map(), tags: new Map() };
      tallies.set(key, tally);
      countBlock(tally, block);
    }
  }

  return [...tallies.values()].toSorted((a, b) => b.points - a.points).map(summarise);
}

/**
 * Adds a block to the tally. A block has points of one measurement in columns, and `tagIds` has each row's series.
 */
function countBlock(tally: Tally, block: Block): void {
  tally.points += block.length;
  countFields(tally, block);
  collectTags(tally, block);
}

function countFields(tally: Tally, block: Block): void {
  for (const { name, column } of block.fields) {
    if (column.type !== 'float' && column.type !== 'int') continue;

    const field = tally.fields.get(name) ?? { points: 0, rises: 0, falls: 0, latest: new Map<unknown, number>() };
    tally.fields.set(name, field);

    for (let row = 0; row < block.length; row++) {
      if (!hasValue(column, row)) continue;

      const series = block.tagIds[row];
      const value = Number(column.values[row]);
      const before = field.latest.get(series) ?? value;
      field.latest.set(series, value);
      field.points += 1;
      if (value > before) field.rises += 1;
      if (value < before) field.falls += 1;
    }
  }
}

function collectTags({ tags }: Tally, block: Block): void {
  for (const series of new Set(block.tagIds.subarray(0, block.length))) {
    const { keys, values } = block.tagTable.at(series);

    for (const [index, key] of keys.entries()) {
      const known = tags.get(key) ?? new Set<string>();
      tags.set(key, known.add(values[index] ?? ''));
    }
  }
}

/** A measurement is sparse if it has fewer points than both of these. */
const sparseBelow = { points: 50, pointsPerSeries: 4 };

/** A field that has risen this often, and has never fallen, is a counter. Fewer rises could be chance. */
const counterRises = 5;

const isCounter = ({ rises, falls }: FieldTally): boolean => rises >= counterRises && falls === 0;

function summarise({ db, rp, name, points, fields, tags }: Tally): KnownMeasurement {
  const seriesCount = Math.max(1, ...Array.from(fields.values(), ({ latest }) => latest.size));
  const commonestFields = [...fields].toSorted(
    ([nameA, a], [nameB, b]) => b.points - a.points || nameA.localeCompare(nameB),
  );
  const sortedTags = [...tags].toSorted(([a], [b]) => a.localeCompare(b));

  return {
    db,
    rp,
    name,
    points,
    isSparse: points < Math.min(sparseBelow.points, sparseBelow.pointsPerSeries * seriesCount),
    fields: commonestFields.map(([field]) => field),
    counters: [...fields].filter(([, tally]) => isCounter(tally)).map(([field]) => field),
    tags: new Map(sortedTags.map(([tag, values]) => [tag, [...values].toSorted()])),
  };
}
