import { CircleX } from 'lucide-react';
import { useEffect, useState } from 'react';
import {
  canRollOut,
  type DefinitionName,
  type ProjectReview,
  type RolloutChange,
} from '../../../electron/contract/connections.ts';
import type { RequestInput } from '../../../electron/contract/requests.ts';
import { confirmation } from '../../shared/api/confirm-change.ts';
import { presentHost, useLab } from '../../shared/app/lab-context.tsx';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
import { wallNow } from '../../ui/clock.ts';
import { showNote } from '../../ui/toasts.tsx';

/** How long an updated member must stay healthy before the next one is updated. */
export const watchMs = 60_000;

export const keyOf = ({ kind, id, topic }: DefinitionName): string => JSON.stringify([kind, id, topic]);

export type Source = RequestInput<'rollout.compare'>;

export interface Rollout {
  /** Null while the clusters are being compared. */
  readonly changes: readonly RolloutChange[] | null;
  readonly error: string | null;
  /** When they were compared. */
  readonly at: number | null;
  /** For a lab that follows a folder. While the same lab is compared again, it is the earlier one. */
  readonly project: ProjectReview | undefined;
  readonly chosen: ReadonlySet<string>;
  readonly choose: (change: RolloutChange, isOn: boolean) => void;
  readonly compare: () => void;
  readonly start: () => Promise<void>;
}

interface Compared {
  readonly source: Source;
  readonly at: number;
  readonly changes: readonly RolloutChange[];
  readonly error: string | null;
  readonly project: ProjectReview | undefined;
}

const isHarmless = ({ risk, checks }: RolloutChange): boolean =>
  risk === null && checks.every(({ isWarning }) => isWarning !== true);

/** Compares the source with the cluster in the current tab. If `source` is null, nothing is compared. */
export function useRollout(source: Source | null): Rollout {
  const { bridge, feed } = useLab();
  const [compared, setCompared] = useState<Compared | null>(null);
  /** What the user has ticked or unticked. Any other change is chosen if it is harmless. */
  const [ticks, setTicks] = useState<ReadonlyMap<string, boolean>>(new Map());
  const current = compared?.source === source ? compared : null;
  const isDue = current === null;
  useEffect(() => {
    if (source === null || !isDue) return undefined;
    let isWanted = true;
    void bridge.request('rollout.compare', source).then((answer) => {
      if (!isWanted) return;
      setCompared({
        source,
        at: wallNow(),
        changes: answer.ok ? answer.value.changes : [],
        error: answer.ok ? (answer.value.project?.problem ?? null) : answer.error.message,
        project: answer.ok ? answer.value.project : undefined,
      });
    });
    return () => void (isWanted = false);
  }, [bridge, source, isDue]);
  const changes = current?.changes ?? [];
  const ticked = new Set(changes.filter((change) => ticks.get(keyOf(change)) ?? isHarmless(change)).map(keyOf));
  const chosen = changes.filter(
    (change) => canRollOut(change) && [change, ...change.needs].every((one) => ticked.has(keyOf(one))),
  );
  return {
    changes: current?.changes ?? null,
    error: current?.error ?? null,
    at: current?.at ?? null,
    project: compared?.source.lab === source?.lab && source?.isUndo !== true ? compared?.project : undefined,
    chosen: new Set(chosen.map(keyOf)),
    compare: () => setCompared(null),
    choose: (change, isOn) =>
      setTicks(new Map([...ticks, ...[change, ...change.needs].map((one) => [keyOf(one), isOn] as const)])),
    async start() {
      if (source === null) return;
      const host = presentHost(feed.store.getState());
      const asked = host.members.flatMap((member) =>
        chosen
          .flatMap(({ diffs }) => diffs.find(({ members }) => members.includes(member.name))?.commands ?? [])
          .map((words) => ({ member: member.name, command: kapacitorCommand(member, ...words) })),
      );
      const confirmed = await confirmation(host, asked);
      if (confirmed === null) return;
      const items = chosen.map(({ kind, id, topic, fingerprint }) => ({ kind, id, topic, fingerprint }));
      const answer = await bridge.request('rollout.start', { ...source, items, watchMs, ...confirmed });
      if (!answer.ok)
        showNote({ title: 'Could not start the rollout.', original: answer.error.message, icon: CircleX, tone: 'bad' });
    },
  };
}
