import { History } from 'lucide-react';
import type { ReactElement } from 'react';
import type { RolloutChange } from '../../../electron/contract/connections.ts';
import { openBacktest } from '../../shared/backtest/backtest-run.ts';
import { Button } from '../../ui/button.tsx';

/** Opens a backtest with the deployed version of a task and the one that would be rolled out. */
export function BacktestOffer({ of: { id: task, versions } }: { readonly of: RolloutChange }): ReactElement | null {
  if (versions === null) return null;
  const given = { draft: { task, ...versions.after }, deployed: { task, ...versions.before } };
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-2 border-t border-line-1 px-5 py-3">
      <p className="min-w-48 flex-1 text-xs text-ink-2">
        How often would each version have paged somebody? A backtest only reads InfluxDB.
      </p>
      <Button icon={History} onClick={() => openBacktest({ subject: task, given, isCompared: true, against: null })}>
        Backtest
      </Button>
    </div>
  );
}
