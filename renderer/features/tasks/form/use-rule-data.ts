/** The data that a rule is written for. Of a connection's InfluxDB, only the rule's own measurement is read. */
import { useMemo } from 'react';
import { useArrivals } from '../../../shared/api/arrivals.ts';
import { useIsLab } from '../../../shared/app/lab-context.tsx';
import { measurementsIn, withStored, type KnownMeasurement } from './measurements.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { useStoredMeasurements } from '../editor/use-stored-measurements.ts';
import { type TryDataState, useTryData } from '../view/try-data.ts';

const noData = { writes: [] };

/** `measurement` is null for the list of all, which is no rule's page. */
export function useRuleData(
  measurement: string | null,
  seconds: number,
): TryDataState & { readonly known: readonly KnownMeasurement[] } {
  const isLab = useIsLab();
  const { stored, error } = useStoredMeasurements(measurement === null ? null : [measurement]);
  const isStored = stored?.some(({ name }) => name === measurement);

  const allPoints = { kind: 'recent', seconds } as const;
  const canRead = isStored === true && measurement !== null;
  const rulePoints = canRead ? { ...allPoints, measurements: [measurement], isForRule: true } : null;
  const read = useTryData(isLab ? allPoints : rulePoints);

  const arrivals = useArrivals().filter(({ rp }) => rp !== '');
  const arrived = useStable(arrivals.map(({ db, rp, measurement: name }) => ({ db, rp, name, fields: [], tags: [] })));

  const known = useMemo(() => {
    // The form must not begin with a bare name while the points are being read.
    const namedOnly = stored ?? (read.data === null ? [] : arrived);
    return withStored(measurementsIn(read.data?.writes ?? []), namedOnly);
  }, [read.data, stored, arrived]);

  return { data: isStored === false ? noData : read.data, error: error ?? read.error, known };
}
