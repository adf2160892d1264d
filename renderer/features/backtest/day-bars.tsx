import type { ReactElement } from 'react';
import type { BacktestSummary } from '../../../electron/contract/backtest-summary.ts';
import { classes } from '../../ui/class-names.ts';
import { dayText } from './backtest-words.ts';

export const fills = { deployed: 'bg-stopped', draft: 'bg-ink-1' } as const;

interface DayBarsProps {
  readonly days: BacktestSummary['days'];
  readonly reachedMs: number;
  readonly isCompared: boolean;
  readonly chosen: number | undefined;
  readonly onChoose: (startMs: number) => void;
}

const hatched = 'bg-[repeating-linear-gradient(135deg,var(--kl-line-2)_0_1px,transparent_1px_6px)]';

export function DayBars({ days, reachedMs, isCompared, chosen, onChoose }: DayBarsProps): ReactElement {
  const versions = isCompared ? (['deployed', 'draft'] as const) : (['draft'] as const);
  const most = Math.max(1, ...days.flatMap(({ pages }) => [pages.draft, pages.deployed]));
  const labelEvery = Math.ceil(days.length / 8);
  const words = ({ startMs, pages }: (typeof days)[number]): string =>
    `${dayText(startMs)}: ${startMs >= reachedMs ? 'not read yet' : isCompared ? `${pages.deployed} deployed, ${pages.draft} draft` : pages.draft}`;
  const shown = days.find(({ startMs }) => startMs === chosen);
  return (
    <section aria-label="Pages per day" className="shrink-0 border-b border-line-1 px-5 pt-2.5 pb-1.5">
      <div className="mb-2 flex items-center gap-3 text-xs text-ink-2">
        <h2 className="text-sm font-semibold text-ink-1">Pages per day</h2>
        <span className="num mr-auto">{shown && words(shown)}</span>
        {isCompared &&
          versions.map((version) => (
            <span key={version} className="flex items-center gap-1.5 capitalize">
              <span className={classes('size-2 rounded-xs', fills[version])} />
              {version}
            </span>
          ))}
      </div>
      <div className="flex text-2xs text-ink-2">
        <div aria-hidden="true" className="num -my-1.5 flex h-[116px] flex-col justify-between pr-2 text-end">
          <span>{most}</span>
          <span>0</span>
        </div>
        {days.map((day, index) => (
          <div key={day.startMs} className="min-w-0 flex-1">
            <button
              type="button"
              aria-label={words(day)}
              aria-pressed={day === shown}
              title={words(day)}
              disabled={day.startMs >= reachedMs}
              onClick={() => onChoose(day.startMs)}
              className={classes(
                'flex h-[104px] w-full items-end justify-center gap-px border-y border-t-line-1 border-b-line-3',
                day.startMs >= reachedMs ? hatched : day === shown ? 'bg-focus-soft' : 'hover:bg-hover',
              )}
            >
              {versions.map((version) => (
                <span
                  key={version}
                  className={classes('w-1/3 max-w-3.5 rounded-t-xs', fills[version])}
                  style={{ height: `${(100 * day.pages[version]) / most}%` }}
                />
              ))}
            </button>
            <div aria-hidden="true" className="flex h-5 items-center justify-center whitespace-nowrap">
              {index % labelEvery === 0 && dayText(day.startMs)}
            </div>
          </div>
        ))}
      </div>
    </section>
  );
}
