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
  const recent = { kind: 'recent', seconds } as const;
  const own =
    isStored === true && measurement !== null ? { ...recent, measurements: [measurement], isForRule: true } : null;
  const read = useTryData(isLab ? recent : own);
  const arrived = useStable(
    useArrivals().flatMap(({ db, rp, measurement: name }) => (rp === '' ? [] : { db, rp, name, fields: [], tags: [] })),
  );
  const known = useMemo(
    // The form must not begin with a bare name while the points are being read.
    () => withStored(measurementsIn(read.data?.writes ?? []), stored ?? (read.data === null ? [] : arrived)),
    [read.data, stored, arrived],
  );
  return { data: isStored === false ? noData : read.data, error: error ?? read.error, known };
}
