/** Continues a real series, with an incident in the middle. */
import type { Block, Field } from '../../../member/influx/block.ts';
import type { TagTable } from '../../../member/influx/tag-table.ts';
import type { FieldChange } from './incidents.ts';
import type { RealField, RealSeries } from './real-series.ts';

/** In seconds since 1970. The incident lasts from `bad` until `good`. */
export interface Phases {
  readonly begin: number;
  readonly bad: number;
  readonly good: number;
  readonly end: number;
}

/**
 * Without `changes`, the series has no incident. It keeps its own timing, so the sides of a join that never meet in
 * production don't meet here.
 */
export function continueSeries(
  series: RealSeries,
  changes: readonly FieldChange[] | undefined,
  phases: Phases,
  stepSeconds: number,
  tagTable: TagTable,
): Block {
  const { last, everySeconds } = series;
  const first = last.seconds + Math.ceil((phases.begin - last.seconds) / everySeconds) * everySeconds;
  const stops = changes?.length === 0;

  const times: number[] = [];
  for (let time = first; time < phases.end; time += stepSeconds) {
    if (!stops || !isInIncident(time, phases)) times.push(time);
  }

  const fields = series.fields.map((field) => {
    const change = changes?.find(({ name }) => name === field.name);
    return continueField(field, change, times, phases);
  });

  return {
    database: series.db,
    retentionPolicy: series.rp,
    name: series.name,
    length: times.length,
    seconds: Float64Array.from(times),
    nanos: new Int32Array(times.length).fill(last.nanos),
    tagTable,
    tagIds: new Uint32Array(times.length).fill(tagTable.internRecord(series.tags).id),
    fields,
  };
}

const isInIncident = (time: number, { bad, good }: Phases): boolean => time >= bad && time < good;

function continueField(
  field: RealField,
  change: FieldChange | undefined,
  times: readonly number[],
  phases: Phases,
): Field {
  const { name, type } = field;
  const values = times.map((time) => valueAt(time, field, change, phases));
  if (type === 'string' || type === 'bool') return { name, column: { type, values } };

  const toNumber = type === 'int' ? toSafeInteger : Number;
  return { name, column: { type, values: Float64Array.from(values, (value) => toNumber(value)) } };
}

const toSafeInteger = (value: unknown): number => Math.min(Math.round(Number(value)), Number.MAX_SAFE_INTEGER);

function valueAt(time: number, { value, perSecond }: RealField, change: FieldChange | undefined, phases: Phases) {
  if (change !== undefined && 'value' in change && isInIncident(time, phases)) return change.value;
  if (typeof value === 'string' || typeof value === 'boolean') return value;

  const normal = Number(value) + perSecond * (time - phases.begin);
  if (change === undefined || 'value' in change || time < phases.bad) return normal;

  // A counter keeps what it has gained. Any other field returns to its normal value.
  if (perSecond === 0 && time >= phases.good) return normal;
  return normal + (change.perSecond - perSecond) * (Math.min(time, phases.good) - phases.bad);
}
