/** Finds the measurements that a copy's tasks need from production, and says why a task gets none. */
import type { ScriptVersion } from '../../../contract/jobs/backtest.ts';
import { measurementKey, type UnfedTask } from '../../../contract/jobs/follow.ts';
import type { MeasurementName } from '../../../../member/api/lab-store.ts';
import { errorText } from '../../../../member/base/errors/error-text.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import type { WireValue } from '../../../../member/base/values/wire-value.ts';
import { definePipeline } from '../../../../member/pipeline/define.ts';
import { isRead, readBy, writtenBy, type ReadData } from '../../../../member/pipeline/task-data.ts';
import type { StoredMeasurement } from '../../backtest/stream-query.ts';
import { jsonVars } from '../../../../member/tasks/json-vars.ts';
import { LoginRefused, type InfluxReader } from './influx-reader.ts';

export interface NeededMeasurement extends StoredMeasurement {
  /** How far back the batch tasks read it. */
  readonly reachMs: number;
}

interface Sources {
  readonly needed: readonly NeededMeasurement[];
  readonly unfed: (leftOut: readonly MeasurementName[]) => UnfedTask[];
}

const placeOf = ({ db, rp }: ReadData): string => JSON.stringify([db, rp]);

/** @throws if InfluxDB can't be reached, or refuses the login for every database. */
export async function followSources(influx: InfluxReader, versions: readonly ScriptVersion[]): Promise<Sources> {
  const tasks = versions.map(({ task, script, dbrps, vars: json }) => {
    const vars = jsonVars(json as WireValue);
    const defined = vars.ok ? definePipeline(script, { vars: vars.value }) : vars;
    const placed = defined.ok ? [{ definition: defined.value, dbrps }] : [];
    const reads = placed.flatMap(readBy);
    // A task that writes what it reads only forwards it, so those points must still come from production.
    const isForwarded = (write: MeasurementName): boolean =>
      reads.some((read) => measurementKey(read) === measurementKey(write));
    return { task, reads, writes: placed.flatMap(writtenBy).filter((write) => !isForwarded(write)) };
  });
  const [reads, writes] = [tasks.flatMap((one) => one.reads), tasks.flatMap((one) => one.writes)];
  const { stored, refusals } = await described(influx, reads);
  const written = new Set(writes.map(measurementKey));
  const needed = stored.flatMap((one) => {
    const reaches = reads.filter((read) => isRead(read, one)).map(({ reachMs }) => reachMs);
    return reaches.length === 0 || written.has(measurementKey(one)) ? [] : [{ ...one, reachMs: Math.max(...reaches) }];
  });
  const lackOf = (read: ReadData, leftOut: readonly MeasurementName[]): readonly string[] => {
    const large = leftOut.find((one) => isRead(read, one));
    if (large !== undefined)
      return [`${large.name} is left out, because it exceeds what a lab follows. Choose a tag to read fewer series`];
    if ([...stored, ...writes].some((one) => isRead(read, one))) return [];
    if (refusals.has(placeOf(read))) return [`this login may not read the database ${read.db}`];
    return [`InfluxDB has no ${read.name || 'such measurement'} in ${read.db}.${read.rp}`];
  };
  return {
    needed,
    unfed: (leftOut) =>
      tasks.flatMap(({ task, reads: own }) => {
        if (own.length === 0)
          return [{ task, reason: "the lab can't tell what it reads, as with Flux or a user-defined function" }];
        // A stream task may look for one measurement in several databases.
        const byName = [...grouped(own, ({ name }) => name).values()].map((same) =>
          same.map((read) => lackOf(read, leftOut)),
        );
        const [reason] = byName.filter((lacks) => lacks.every(({ length }) => length > 0)).flat(2);
        return reason === undefined ? [] : [{ task, reason }];
      }),
  };
}

async function described(influx: InfluxReader, reads: readonly ReadData[]) {
  const [stored, refusals] = [[] as StoredMeasurement[], new Map<string, LoginRefused>()];
  for (const [place, own] of grouped(reads, placeOf))
    try {
      for (const first of own.slice(0, 1))
        stored.push(
          ...(await influx.measurements(
            first,
            own.map(({ name }) => name),
          )),
        );
    } catch (error) {
      if (error instanceof LoginRefused) refusals.set(place, error);
      else if (!/(database|retention policy) not found/.test(errorText(error))) throw error;
    }
  const [refusal] = refusals.values();
  if (refusal !== undefined && stored.length === 0) throw refusal;
  return { stored, refusals };
}
