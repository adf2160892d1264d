/** Reads the measurements, fields and tags that a connection's InfluxDB has. */
import { useEffect, useState } from 'react';
import type { HostError, StoredMeasurement } from '../../../../electron/contract/requests.ts';
import { useIsLab, useLab } from '../../../shared/app/lab-context.tsx';

interface Stored {
  /** Null until they have been read, and in a lab. */
  readonly stored: readonly StoredMeasurement[] | null;
  readonly error: HostError | null;
}

/**
 * Reads the names in a connection's InfluxDB, once. `ofRule` says who asks, and later changes of its list are
 * ignored. A list is a rule's page with its own measurements, and the host answers it only while replays are
 * switched on. Null is any other page, and 'nothing' reads nothing.
 */
export function useStoredMeasurements(ofRule: readonly string[] | null | 'nothing'): Stored {
  const { bridge } = useLab();
  const isLab = useIsLab();
  const [firstAsked] = useState(ofRule === 'nothing' ? [] : ofRule);
  const isWanted = !isLab && ofRule !== 'nothing';
  const [state, setState] = useState<Stored>({ stored: null, error: null });

  useEffect(() => {
    let isUnmounted = false;
    const read = async (): Promise<void> => {
      const answer = await bridge.request('connection.measurements', firstAsked);
      if (!isUnmounted)
        setState(answer.ok ? { stored: answer.value, error: null } : { stored: null, error: answer.error });
    };

    if (isWanted) void read();
    return () => {
      isUnmounted = true;
    };
  }, [bridge, isWanted, firstAsked]);

  return state;
}
