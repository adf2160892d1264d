import { useMemo } from 'react';
import type { Comparison } from '../../../electron/contract/configuration.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { useIsLab, useLab, useMemberNames } from '../../shared/app/lab-context.tsx';
import { pause, type Attempt } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';

export interface Compared {
  /** Null until the first comparison is finished. */
  readonly value: Comparison | null;
  readonly at: number;
  readonly error: HostError | null;
  readonly again: () => Promise<void>;
}

const reconnectMs = 1_500;

/** A connection begins anew when its settings change, as when Read-only is switched off, and drops its requests. */
async function compareConnection({ target, signal }: Attempt<Comparison>) {
  const answer = await target.request('align.compare', null);
  if (answer.ok || answer.error.code !== 'unreachable') return answer;

  await pause(reconnectMs, signal);
  return signal.aborted ? answer : target.request('align.compare', null);
}

/** Adds the members that have appeared since the comparison to the unread ones, so that they don't pass for matching. */
function withNewcomers(comparison: Comparison, names: readonly string[]): Comparison {
  const { members = names, unread } = comparison;
  const newcomers = names.filter((name) => !members.includes(name) && unread.every(({ member }) => member !== name));
  if (newcomers.length === 0) return comparison;

  const added = newcomers.map((member) => ({ member, reason: 'it appeared after this comparison' }));
  return { ...comparison, unread: [...unread, ...added] };
}

/** Compares all members when the view opens, and again on request. */
export function useComparison(): Compared {
  const { bridge } = useLab();
  const isLab = useIsLab();
  const compared = useQuestion<Comparison>(bridge, {
    key: ['align.compare'],
    read: (attempt) => (isLab ? bridge.request('align.compare', null) : compareConnection(attempt)),
    afterChange: 'never',
  });

  const names = useMemberNames();
  const value = useMemo(() => compared.value && withNewcomers(compared.value, names), [compared.value, names]);
  // A remote cluster takes long, so its progress replaces the error. A lab's error stays, with the time of the retry.
  const error = compared.isReading && !isLab ? null : compared.error;

  return { value, at: compared.readAt ?? 0, error, again: compared.again };
}
