/** Polls the lab's inbox for deliveries. Each poll asks only for those that are new since the last one. */
import { useMemo } from 'react';
import type { InboxDelivery, InboxPage } from '../../../electron/contract/inbox.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { useIsLab, useLab } from '../app/lab-context.tsx';
import type { Live } from '../query/live.ts';
import type { Question } from '../query/question.ts';
import { useQuestions, onlyValue } from '../query/use-question.ts';

const everyMs = 1_000;
const kept = 1_000;

interface InboxRead {
  /** Newest first. Null until the first response, and for a remote cluster, which has no inbox. */
  readonly deliveries: readonly InboxDelivery[] | null;
  /** Why the last poll failed. Null if it succeeded. */
  readonly error: string | null;
}

type Deliveries = readonly InboxDelivery[];

const inbox: Question<Deliveries> = {
  key: ['inbox.read'],
  everyMs,
  async read({ target, before, isRoutine }) {
    // After a change, older deliveries may be back: emptying the inbox only hides them, and can be undone.
    const isWhole = !isRoutine || before.error !== null;
    const answer = await target.request('inbox.read', { after: isWhole ? 0 : (before.value?.[0]?.seq ?? 0) });
    return answer.ok ? ok(withPage(before.value ?? [], answer.value)) : answer;
  },
};

const errorText = ({ error }: Live<Deliveries>): string | null => error?.message ?? null;

/** The component renders only when something has changed, and not after each poll. */
export function useInbox(): InboxRead {
  const { bridge } = useLab();
  const isLab = useIsLab();
  const questions = useMemo(() => (isLab ? [inbox] : []), [isLab]);
  const [deliveries = null] = useQuestions(bridge, questions, onlyValue<Deliveries>);
  const [error = null] = useQuestions(bridge, questions, errorText);
  return { deliveries, error };
}

/** Merges a newly fetched page of deliveries (oldest first) into `known` (newest first). */
export function withPage(known: readonly InboxDelivery[], page: InboxPage): readonly InboxDelivery[] {
  const added = page.deliveries.toReversed();
  const oldest = added.at(-1)?.seq ?? Infinity;
  const before = known.filter(({ seq }) => seq >= page.first && seq < oldest);
  return added.length === 0 && before.length === known.length ? known : [...added, ...before].slice(0, kept);
}
