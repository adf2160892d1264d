import { useCallback, useEffect, useRef, useState } from 'react';
import type { Comparison } from '../../../electron/contract/configuration.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { useIsLab, useLab } from '../../shared/app/lab-context.tsx';
import { wallNow } from '../../ui/clock.ts';

export interface Compared {
  /** Null until the first comparison is finished. */
  readonly value: Comparison | null;
  readonly at: number;
  readonly error: HostError | null;
  readonly again: () => Promise<void>;
}

/** Compares all members when the view opens, and again on request. */
export function useComparison(): Compared {
  const { bridge } = useLab();
  const [state, setState] = useState<Omit<Compared, 'again'>>({ value: null, at: 0, error: null });
  const isShown = useRef(true);
  const again = useCallback(async () => {
    const answer = await bridge.request('align.compare', null);
    if (!isShown.current) return;
    setState((before) =>
      answer.ok ? { value: answer.value, at: wallNow(), error: null } : { ...before, error: answer.error },
    );
  }, [bridge]);
  useEffect(() => {
    isShown.current = true;
    void again();
    return () => {
      isShown.current = false;
    };
  }, [again]);
  const isLab = useIsLab();
  const retry = useCallback(() => {
    // A remote cluster takes long, so its progress replaces the error. A lab's error stays, with the time of the retry.
    if (!isLab) setState((before) => ({ ...before, error: null }));
    return again();
  }, [again, isLab]);
  return { ...state, again: retry };
}
