import { CircleX } from 'lucide-react';
import { useCallback, useEffect, useState } from 'react';
import { canRollOut, type DefinitionName, type RolloutChange } from '../../../electron/contract/connections.ts';
import { confirmation } from '../../shared/api/confirm-change.ts';
import { defineCommand } from '../../shared/api/define-command.ts';
import { presentHost, useLab } from '../../shared/app/lab-context.tsx';
import { showNote } from '../../ui/toasts.tsx';

/** How long an updated member must stay healthy before the next one is updated. */
export const watchMs = 60_000;

export const keyOf = ({ kind, id, topic }: DefinitionName): string => JSON.stringify([kind, id, topic]);

export interface Rollout {
  /** Null while the clusters are being compared. */
  readonly changes: readonly RolloutChange[] | null;
  readonly error: string | null;
  readonly chosen: ReadonlySet<string>;
  readonly choose: (change: RolloutChange, isOn: boolean) => void;
  readonly compare: () => Promise<void>;
  readonly start: () => Promise<void>;
}

interface Compared {
  readonly lab: string;
  readonly changes: readonly RolloutChange[];
  readonly error: string | null;
}

/** Compares the given lab with the cluster in the current tab. If `lab` is null, nothing is compared. */
export function useRollout(lab: string | null): Rollout {
  const { bridge, feed } = useLab();
  const [compared, setCompared] = useState<Compared | null>(null);
  const [left, setLeft] = useState<ReadonlySet<string>>(new Set());
  const compare = useCallback(
    () =>
      lab === null
        ? Promise.resolve()
        : bridge.request('rollout.compare', { lab }).then((answer) =>
            setCompared({
              lab,
              changes: answer.ok ? answer.value.changes : [],
              error: answer.ok ? null : answer.error.message,
            }),
          ),
    [bridge, lab],
  );
  useEffect(() => void compare(), [compare]);
  const current = compared?.lab === lab ? compared : null;
  const chosen = (current?.changes ?? []).filter(
    (change) => canRollOut(change) && ![change, ...change.needs].some((one) => left.has(keyOf(one))),
  );
  return {
    changes: current?.changes ?? null,
    error: current?.error ?? null,
    chosen: new Set(chosen.map(keyOf)),
    compare,
    choose(change, isOn) {
      const next = new Set(left);
      for (const key of [change, ...change.needs].map(keyOf)) {
        if (isOn) next.delete(key);
        else next.add(key);
      }
      setLeft(next);
    },
    async start() {
      const host = presentHost(feed.store.getState());
      const asked = host.members.flatMap((member) =>
        chosen
          .filter(({ diffs }) => diffs.some(({ members }) => members.includes(member.name)))
          .map((change) => ({
            member: member.name,
            command: defineCommand(member, change, change.state === 'removed'),
          })),
      );
      const confirmed = await confirmation(host, asked);
      if (confirmed === null) return;
      const items = chosen.map(({ kind, id, topic, fingerprint }) => ({ kind, id, topic, fingerprint }));
      const answer = await bridge.request('rollout.start', { lab: lab ?? '', items, watchMs, ...confirmed });
      if (!answer.ok)
        showNote({ title: 'Could not start the rollout.', original: answer.error.message, icon: CircleX, tone: 'bad' });
    },
  };
}
