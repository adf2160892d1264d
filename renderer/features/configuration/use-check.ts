import { useEffect, useState } from 'react';
import type { ConfigCheck } from '../../../electron/contract/configuration.ts';
import { useLab } from '../../shared/app/lab-context.tsx';

const pauseMs = 100;

/** Asks the member to validate the text shortly after the last edit. Null until the member has responded. */
export function useCheck(name: string, text: string | null): ConfigCheck | null {
  const { bridge } = useLab();
  const [checked, setChecked] = useState<{ readonly text: string; readonly check: ConfigCheck } | null>(null);
  useEffect(() => {
    if (text === null) return undefined;
    let isOver = false;
    const timer = setTimeout(async () => {
      const answer = await bridge.request('config.check', { name, text });
      if (!isOver && answer.ok) setChecked({ text, check: answer.value });
    }, pauseMs);
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [bridge, name, text]);
  // Keep the previous result while the user types. Otherwise the error message would disappear and come back, and the
  // content below it would jump.
  return text === null ? null : (checked?.check ?? null);
}
