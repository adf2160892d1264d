import { useEffect } from 'react';
import { hostCall, type Target } from '../query/question.ts';
import { useQuestion } from '../query/use-question.ts';

const everyMs = 500;

/** How far the host has got with a long call. The work is cancelled once the component is no longer shown. */
export function useProgress(target: Target, of: string, isWorking = true): string | null {
  useEffect(() => () => void target.request('work.cancel', { of }), [target, of]);

  const question = hostCall('work.progress', { of }, { everyMs, settleMs: everyMs, afterChange: 'never' });
  const { value, error } = useQuestion(target, isWorking ? question : null);
  return error === null ? value : null;
}
