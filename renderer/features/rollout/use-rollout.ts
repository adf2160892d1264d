import { CircleX } from 'lucide-react';
import { useState } from 'react';
import {
  canRollOut,
  type DefinitionName,
  type ProjectReview,
  type RolloutChange,
} from '../../../electron/contract/connections.ts';
import type { RequestInput } from '../../../electron/contract/requests.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { confirmation } from '../../shared/api/confirm-change.ts';
import { presentHost, useLab } from '../../shared/app/lab-context.tsx';
import type { Question } from '../../shared/query/question.ts';
import { useQuestion } from '../../shared/query/use-question.ts';
import { kapacitorCommand } from '../../state/selectors/commands.ts';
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
  readonly changes: readonly RolloutChange[];
  readonly error: string | null;
  readonly project: ProjectReview | undefined;
}

/** A failure replaces the last comparison, so that nothing outdated can be rolled out. */
function comparisonOf(source: Source): Question<Compared> {
  return {
    key: ['rollout.compare', source],
    // What the user reviews must not change unasked.
    afterChange: 'never',
    async read({ target }) {
      const answer = await target.request('rollout.compare', source);
      if (!answer.ok) return ok({ source, changes: [], error: answer.error.message, project: undefined });

      const { changes, project } = answer.value;
      return ok({ source, changes, error: project?.problem ?? null, project });
    },
  };
}

const isHarmless = ({ risk, checks }: RolloutChange): boolean =>
  risk === null && checks.every(({ isWarning }) => isWarning !== true);

/**
 * The keys of the ticked changes. `ticks` has what the user has ticked or unticked, and any other change is ticked if it
 * is harmless. The parts of one rule go together, because half a rule may reach nobody. Open alerts don't hold it back.
 */
export function tickedKeys(
  changes: readonly RolloutChange[],
  ticks: ReadonlyMap<string, boolean>,
  isOneRule: boolean,
): ReadonlySet<string> {
  const task = changes.find(({ kind }) => kind === 'task');
  const isSound = (change: RolloutChange): boolean =>
    canRollOut(change) && isHarmless({ ...change, checks: change.checks.filter(({ of }) => of !== 'alerts') });
  const isRuleTicked = (task && ticks.get(keyOf(task))) ?? changes.every(isSound);

  const ticked = changes.filter((one) => ticks.get(keyOf(one)) ?? (isOneRule ? isRuleTicked : isHarmless(one)));
  return new Set(ticked.map(keyOf));
}

/** Compares the source with the cluster in the current tab. If `source` is null, nothing is compared. */
export function useRollout(source: Source | null): Rollout {
  const { bridge, feed } = useLab();
  const asked = useQuestion(bridge, source && comparisonOf(source), { keepsPrevious: true });
  const [ticks, setTicks] = useState<ReadonlyMap<string, boolean>>(new Map());
  const current = asked.isPrevious || asked.isReading ? null : asked.value;
  const compared = asked.isPrevious ? asked.value : current;
  const changes = current?.changes ?? [];
  const ticked = tickedKeys(changes, ticks, source?.task !== undefined);
  const chosen = changes.filter(
    (change) => canRollOut(change) && [change, ...change.needs].every((one) => ticked.has(keyOf(one))),
  );
  return {
    changes: current?.changes ?? null,
    error: current?.error ?? null,
    at: current === null ? null : asked.readAt,
    project: compared?.source.lab === source?.lab && source?.isUndo !== true ? compared?.project : undefined,
    chosen: new Set(chosen.map(keyOf)),
    compare: () => void asked.again(),
    choose: (change, isOn) =>
      setTicks(new Map([...ticks, ...[change, ...change.needs].map((one) => [keyOf(one), isOn] as const)])),
    async start() {
      if (source === null) return;
      const host = presentHost(feed.store.getState());
      const commands = host.members.flatMap((member) =>
        chosen
          .flatMap(({ diffs }) => diffs.find(({ members }) => members.includes(member.name))?.commands ?? [])
          .map((words) => ({ member: member.name, command: kapacitorCommand(member, ...words) })),
      );
      const confirmed = await confirmation(host, commands);
      if (confirmed === null) return;
      const items = chosen.map(({ kind, id, topic, fingerprint }) => ({ kind, id, topic, fingerprint }));
      const answer = await bridge.request('rollout.start', { ...source, items, watchMs, ...confirmed });
      if (!answer.ok)
        showNote({ title: 'Could not start the rollout.', original: answer.error.message, icon: CircleX, tone: 'bad' });
    },
  };
}
