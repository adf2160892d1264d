/** The data that a rule is written for. Of a connection's InfluxDB, only the rule's own measurement is read. */
import { useMemo } from 'react';
import { useArrivals } from '../../../shared/api/arrivals.ts';
import { useIsLab } from '../../../shared/app/lab-context.tsx';
import { withStored, type KnownMeasurement } from './measurements.ts';
import { measurementsIn } from './tally-measurements.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { useStoredMeasurements } from '../editor/use-stored-measurements.ts';
import { type TryDataState, useTryData } from '../view/try-data.ts';

const noData = { writes: [] };

/**
 * The points of the last `seconds`, and the measurements that are `known` from them or by name. With a null
 * `measurement`, it is for a list of all measurements, and a connection reads only their names.
 */
export function useRuleData(
  measurement: string | null,
  seconds: number,
): TryDataState & { readonly known: readonly KnownMeasurement[] } {
  const isLab = useIsLab();
  const ruleMeasurements = measurement === null ? null : [measurement];

  // `stored` is null in a lab, and until a connection's InfluxDB has listed its measurements.
  const { stored, error } = useStoredMeasurements({ ruleMeasurements });
  const isInInflux = stored !== null && stored.some(({ name }) => name === measurement);
  const isMissingInInflux = stored !== null && !isInInflux;

  // A lab reads all its recent points. A connection reads one measurement, and only once InfluxDB has listed it.
  const labSource = { kind: 'recent', seconds } as const;
  const canReadInflux = isInInflux && ruleMeasurements !== null;
  const influxSource = canReadInflux ? { ...labSource, measurements: ruleMeasurements, isForRule: true } : null;
  const read = useTryData(isLab ? labSource : influxSource);

  // The members also report what has arrived, by name only. No task can read points without a retention policy.
  const arrivals = useArrivals().filter(({ rp }) => rp !== '');
  const arrived = useStable(arrivals.map(({ db, rp, measurement: name }) => ({ db, rp, name, fields: [], tags: [] })));

  const known = useMemo(() => {
    // A lab's arrivals wait until its points have been read, or the form would begin with a name without fields.
    const namedOnly = stored ?? (read.data === null ? [] : arrived);
    return withStored(measurementsIn(read.data?.writes ?? []), namedOnly);
  }, [read.data, stored, arrived]);

  return { data: isMissingInInflux ? noData : read.data, error: error ?? read.error, known };
}
