/** Reads the measurements, fields and tags that a connection's InfluxDB has. */
import { useState } from 'react';
import type { HostError, StoredMeasurement } from '../../../../electron/contract/requests.ts';
import { useIsLab, useLab } from '../../../shared/app/lab-context.tsx';
import { hostCall } from '../../../shared/query/question.ts';
import { useQuestion } from '../../../shared/query/use-question.ts';

interface Stored {
  /** Null until they have been read, and in a lab. */
  readonly stored: readonly StoredMeasurement[] | null;
  readonly error: HostError | null;
}

interface StoredOptions {
  /** While this is false, nothing is read. */
  readonly isEnabled?: boolean;
  /**
   * A rule's page names its measurements here, and gets a cheaper list, in which only those are sure to have their
   * tags. The host answers it only while replays are switched on. Other pages pass null. Later changes are ignored.
   */
  readonly ruleMeasurements: readonly string[] | null;
}

/** Reads the names in a connection's InfluxDB, once. */
export function useStoredMeasurements({ isEnabled = true, ruleMeasurements }: StoredOptions): Stored {
  const { bridge } = useLab();
  const isLab = useIsLab();
  const [firstMeasurements] = useState(ruleMeasurements);
  const question = hostCall('connection.measurements', firstMeasurements, { afterChange: 'never' });
  const { value, error } = useQuestion(bridge, isEnabled && !isLab ? question : null, { keepsPrevious: true });

  return { stored: value, error };
}
