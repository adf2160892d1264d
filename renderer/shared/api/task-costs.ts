/** The share of a core that each task uses. Our members measure it. For other servers, it is estimated from counters. */
import { useMemo } from 'react';
import { getTaskCosts, type TaskCosts } from '../../../member/api/routes/load-history.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { finePercent } from '../../state/selectors/words.ts';
import { useHasOriginalApi } from '../app/lab-context.tsx';
import type { Source } from './source.ts';
import { taskFigures } from './task-figures.ts';
import { useLastHeard } from './use-live.ts';
import { useValues } from './use-source.ts';

const notMeasured = 'not measured';

const measuredCosts: Source<TaskCosts | typeof notMeasured> = {
  name: 'task-costs',
  async read({ get }) {
    const costs = await get(getTaskCosts);
    return !costs.ok && costs.error.code === 'not-found' ? ok(notMeasured) : costs;
  },
  everyMs: (value) => (value === notMeasured ? 600_000 : 10_000),
};

interface Costs {
  /** By the task's ID: the highest share on any member. A task whose cost is unknown is missing. */
  readonly shares: ReadonlyMap<string, number>;
  readonly isEstimate: boolean;
}

export function useTaskCosts(): Costs {
  const members = useLastHeard();
  const areOriginals = useHasOriginalApi();
  const measured = useValues(measuredCosts, areOriginals ? [] : members);
  const counted = useValues(
    taskFigures,
    members.filter((name) => areOriginals || measured.get(name) === notMeasured),
  );

  return useMemo(() => {
    const costs = [
      ...[...measured.values()].flatMap((value) => (value === notMeasured ? [] : value.tasks)),
      ...[...counted.values()].flatMap((tasks) => Array.from(tasks, ([id, { cpu }]) => ({ id, cpu }))),
    ];
    const shares = new Map<string, number>();
    for (const { id, cpu } of costs) if (cpu !== null) shares.set(id, Math.max(cpu, shares.get(id) ?? 0));
    return { shares, isEstimate: counted.size > 0 };
  }, [measured, counted]);
}

export function costText(share: number | null): string {
  if (share === null) return '–';
  return share < 0.001 ? '< 0.1 %' : finePercent(share);
}
