import { useEffect, useState } from 'react';
import type { HostError, StoredMeasurement } from '../../../../electron/contract/requests.ts';
import { useIsLab, useLab } from '../../../shared/app/lab-context.tsx';

interface Stored {
  /** Null until they have been read, and in a lab. */
  readonly stored: readonly StoredMeasurement[] | null;
  readonly error: HostError | null;
}

/** The names in a connection's InfluxDB. They come from its index, so no point is read. */
export function useStoredMeasurements(): Stored {
  const [{ bridge }, isLab] = [useLab(), useIsLab()];
  const [state, setState] = useState<Stored>({ stored: null, error: null });
  useEffect(() => {
    let isOver = false;
    const read = async (): Promise<void> => {
      const answer = await bridge.request('connection.measurements', null);
      if (!isOver) setState(answer.ok ? { stored: answer.value, error: null } : { stored: null, error: answer.error });
    };
    if (!isLab) void read();
    return () => {
      isOver = true;
    };
  }, [bridge, isLab]);
  return state;
}
