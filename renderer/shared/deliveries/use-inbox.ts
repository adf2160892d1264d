/** Polls the lab's inbox for deliveries. Each poll asks only for those that are new since the last one. */
import { useEffect, useState } from 'react';
import type { InboxDelivery, InboxPage } from '../../../electron/contract/inbox.ts';
import { onChange } from '../api/read-again.ts';
import { useIsLab, useLab } from '../app/lab-context.tsx';

const everyMs = 1_000;
const kept = 1_000;

interface InboxRead {
  /** Newest first. Null until the first response, and for a remote cluster, which has no inbox. */
  readonly deliveries: readonly InboxDelivery[] | null;
  /** Why the last poll failed. Null if it succeeded. */
  readonly error: string | null;
}

export function useInbox(): InboxRead {
  const isLab = useIsLab();
  const { bridge } = useLab();
  const [known, setKnown] = useState<readonly InboxDelivery[] | null>(null);
  const [error, setError] = useState<string | null>(null);
  useEffect(() => {
    if (!isLab) return undefined;
    let isOver = false;
    let timer: ReturnType<typeof setTimeout> | undefined;
    let last = 0;
    const read = async (): Promise<void> => {
      clearTimeout(timer);
      const answer = await bridge.request('inbox.read', { after: last });
      if (isOver) return;
      setError(answer.ok ? null : answer.error.message);
      if (answer.ok) {
        last = answer.value.deliveries.at(-1)?.seq ?? last;
        setKnown((before) => withPage(before ?? [], answer.value));
      }
      clearTimeout(timer);
      timer = setTimeout(() => void read(), everyMs);
    };
    const stop = onChange(() => {
      // Refetch everything after any change by the user, because older deliveries may be back: emptying the inbox only
      // hides them, and can be undone.
      last = 0;
      void read();
    });
    void read();
    return () => {
      isOver = true;
      clearTimeout(timer);
      stop();
    };
  }, [bridge, isLab]);
  return { deliveries: known, error };
}

/** Merges a newly fetched page of deliveries (oldest first) into `known` (newest first). */
export function withPage(known: readonly InboxDelivery[], page: InboxPage): readonly InboxDelivery[] {
  const added = page.deliveries.toReversed();
  const oldest = added.at(-1)?.seq ?? Infinity;
  const before = known.filter(({ seq }) => seq >= page.first && seq < oldest);
  return added.length === 0 && before.length === known.length ? known : [...added, ...before].slice(0, kept);
}
