/** Tries out a script whenever the user pauses while typing it. */
import { useEffect, useState } from 'react';
import { wallNow } from '../../ui/clock.ts';
import type { Tried, TryInput } from './run-try.ts';
import { prepareTry, startTry } from './try-script.ts';

const pauseMs = 300;

export type TryRequest = Omit<TryInput, 'nowMs'>;

export interface TryState {
  /** The newest result. It is kept until the next one arrives. */
  readonly tried: Tried | null;
  /** True until the result for the latest request arrives. */
  readonly isRunning: boolean;
}

/**
 * If `request` is null, nothing runs and the last result is kept. The script is rerun whenever part of the request
 * changes.
 */
export function useTry(request: TryRequest | null): TryState {
  const [state, setState] = useState<{ readonly of: unknown; readonly tried: Tried | null }>({ of: null, tried: null });
  const same = useSame(request);
  useEffect(() => void prepareTry(), []);
  useEffect(() => {
    if (same === null) return;
    let cancel = (): void => {};
    const timer = setTimeout(() => {
      cancel = startTry({ ...same, nowMs: wallNow() }, (tried) => setState({ of: same, tried }));
    }, pauseMs);
    return () => {
      clearTimeout(timer);
      cancel();
    };
  }, [same]);
  return { tried: state.tried, isRunning: same !== null && state.of !== same };
}

/**
 * Returns the same object until the request changes. Sample data is large, so it is compared by identity. Everything
 * else is compared by value.
 */
function useSame(request: TryRequest | null): TryRequest | null {
  const [kept, setKept] = useState(request);
  if (kept === request || isSame(kept, request)) return kept;
  setKept(request);
  return request;
}

function isSame(a: TryRequest | null, b: TryRequest | null): boolean {
  if (a === null || b === null || a.writes !== b.writes) return false;
  return textOf(a) === textOf(b);
}

function textOf({ writes: _writes, ...rest }: TryRequest): string {
  return JSON.stringify(rest, (_key, value: unknown) => (typeof value === 'bigint' ? `${value}n` : value));
}
