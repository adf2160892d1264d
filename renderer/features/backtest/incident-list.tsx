import { useState, type KeyboardEvent, type ReactElement } from 'react';
import {
  incidentText,
  pageDifference,
  type BacktestSummary,
  type Incident,
} from '../../../electron/contract/backtest-summary.ts';
import type { BacktestRun } from '../../shared/backtest/backtest-run.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { figure } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Chip } from '../../ui/chip.tsx';
import { classes } from '../../ui/class-names.ts';
import { Segmented } from '../../ui/segmented.tsx';
import { momentText } from './backtest-words.ts';
import { IncidentDetail } from './incident-detail.tsx';

interface IncidentListProps {
  readonly run: BacktestRun;
  readonly summary: BacktestSummary;
  readonly incidents: readonly Incident[];
  readonly onClearFilter: (() => void) | null;
}

const pageSize = 200;
const keyOf = ({ id, fromMs }: Incident): string => `${fromMs} ${id}`;
const signs = { lost: -1, gained: 1 } as const;

export function IncidentList({ run, summary, incidents, onClearFilter }: IncidentListProps): ReactElement {
  const { isSlim } = useFrame();
  const isCompared = run.job.deployed !== null;
  const [kind, setKind] = useState<'all' | 'lost' | 'gained'>('all');
  const [wanted, setWanted] = useState<string | null>(null);
  const [limit, setLimit] = useState(pageSize);
  const matching = incidents.filter((one) => kind === 'all' || Math.sign(pageDifference(one)) === signs[kind]);
  const shown = matching.slice(0, limit);
  const at = Math.max(
    0,
    shown.findIndex((one) => keyOf(one) === wanted),
  );
  const chosen = shown[at];
  const move = (event: KeyboardEvent): void => {
    const to = { ArrowDown: at + 1, ArrowUp: at - 1 }[event.key] ?? -1;
    const next = shown[to];
    if (next === undefined) return;
    event.preventDefault();
    setWanted(keyOf(next));
    event.currentTarget.children[to]?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <div className={classes('flex', isSlim ? 'flex-col' : 'h-[340px] min-h-[300px] shrink grow')}>
      <section
        aria-label="Incidents"
        className={classes('flex shrink-0 flex-col border-line-1', isSlim ? 'max-h-72 border-b' : 'w-[42%] border-r')}
      >
        <div className="flex h-11 shrink-0 items-center gap-2 border-b border-line-1 pr-3.5 pl-5">
          <h2 className="mr-auto font-semibold">{isCompared ? 'Changes' : 'Incidents'}</h2>
          {isCompared && (
            <Segmented
              label="Changes to show"
              value={kind}
              onChange={setKind}
              segments={[
                { value: 'all', label: 'All' },
                { value: 'lost', label: `Lost ${figure(summary.lost)}` },
                { value: 'gained', label: `Gained ${figure(summary.gained)}` },
              ]}
            />
          )}
        </div>
        {onClearFilter !== null && (
          <Button look="ghost" className="m-1 shrink-0" onClick={onClearFilter}>
            Clear filter
          </Button>
        )}
        {chosen === undefined ? (
          <p className="m-auto p-5 text-xs text-ink-2">
            {summary.incidents.length === 0 ? 'Nobody is paged.' : 'No incident matches.'}
          </p>
        ) : (
          <div
            role="listbox"
            aria-label="Incidents"
            tabIndex={0}
            aria-activedescendant={`incident-${at}`}
            onKeyDown={move}
            className="min-h-0 flex-1 overflow-y-auto"
          >
            {shown.map((one, index) => {
              const difference = isCompared ? pageDifference(one) : 0;
              return (
                <div
                  key={keyOf(one)}
                  id={`incident-${index}`}
                  role="option"
                  aria-selected={one === chosen}
                  onClick={() => setWanted(keyOf(one))}
                  className={classes(
                    'flex items-center gap-2 border-b border-line-1 py-2 pr-3.5 pl-5',
                    one === chosen ? 'bg-focus-soft shadow-[inset_2px_0_0_var(--kl-focus)]' : 'hover:bg-hover',
                  )}
                >
                  <span className="min-w-0 flex-1">
                    <span className="flex items-baseline gap-2">
                      <b className="truncate font-[550]">{one.id}</b>
                      <span className="num shrink-0 text-xs text-ink-2">{momentText(one.fromMs)}</span>
                    </span>
                    <span className="block truncate text-xs text-ink-2">{incidentText(one, isCompared)}</span>
                  </span>
                  {difference !== 0 && (
                    <Chip tone={difference < 0 ? 'dead' : 'alive'}>
                      {difference < 0 ? `− ${-difference} lost` : `+ ${difference} gained`}
                    </Chip>
                  )}
                </div>
              );
            })}
          </div>
        )}
        {matching.length > limit && (
          <Button look="ghost" className="m-1 shrink-0" onClick={() => setLimit(limit + pageSize)}>
            Show more of {figure(matching.length)}
          </Button>
        )}
      </section>
      {chosen !== undefined && <IncidentDetail key={keyOf(chosen)} run={run} incident={chosen} />}
    </div>
  );
}
