/** Summarises the results of the pre-rollout checks, across all changes in the rollout. */
import type { RolloutChange, RolloutCheck } from '../../../electron/contract/connections.ts';

export interface CheckLine {
  readonly isGood: boolean;
  readonly text: string;
}

const passed = {
  script: 'All scripts compile',
  original: 'InfluxData’s Kapacitor runs them as the lab does',
  database: 'The cluster already uses all the required databases',
  data: 'The changed tasks run on recent data',
};

function problemOf(id: string, { of, result, isShown }: RolloutCheck): string {
  if (isShown !== undefined) return isShown ? `${id} alerts in fewer cases than before` : `${id} is not shown to work`;
  if (of === 'original' && result === 'error') return `InfluxData’s Kapacitor refuses ${id}`;
  if (of === 'original') return `InfluxData’s Kapacitor runs ${id} differently`;
  if (of === 'database') return `The database for ${id} may not exist`;
  if (of === 'data') return result === 'error' ? `${id} fails on recent data` : `${id} is not proven on recent data`;
  return result === 'error' ? `${id} does not compile` : `The script for ${id} could not be checked`;
}

/** `away` says which member can't be used, and why. Null if all are responding. */
export function checkSummary(changes: readonly RolloutChange[], away: string | null): readonly CheckLine[] {
  const linesOf = (of: keyof typeof passed): readonly CheckLine[] => {
    const found = changes.flatMap(({ id, checks }) =>
      checks.filter((check) => check.of === of).map((check) => ({ id, check })),
    );
    const open = found.filter(({ check }) => check.result !== 'good');
    if (found.length > 0 && open.length === 0) return [{ isGood: true, text: passed[of] }];
    const texts = new Set(open.map(({ id, check }) => problemOf(id, check)));
    return [...texts].map((text) => ({ isGood: false, text }));
  };
  return [
    ...linesOf('script'),
    ...linesOf('original'),
    ...linesOf('database'),
    ...linesOf('data'),
    away === null ? { isGood: true, text: 'All members are responding' } : { isGood: false, text: away },
    ...changes
      .filter(({ checks }) => checks.some(({ of, result }) => of === 'merge' && result === 'error'))
      .map(({ id, isAlsoChangedThere }) => ({
        isGood: false,
        text: isAlsoChangedThere ? `${id} was also changed in the cluster` : `${id} can’t be rolled out`,
      })),
  ];
}
