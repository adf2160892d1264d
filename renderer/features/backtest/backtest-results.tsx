import { useMemo, useState, type ReactElement } from 'react';
import {
  dayStart,
  summarize,
  type BacktestSummary,
  type Figures,
} from '../../../electron/contract/backtest-summary.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useLab } from '../../shared/app/lab-context.tsx';
import { useSession } from '../../shared/app/session.ts';
import { startBacktest, type BacktestRun } from '../../shared/backtest/backtest-run.ts';
import { Sentence } from '../../shared/text/sentence.tsx';
import { figure } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { BacktestFacts } from './backtest-facts.tsx';
import { momentText, story } from './backtest-words.ts';
import { DayBars } from './day-bars.tsx';
import { IncidentList } from './incident-list.tsx';
import { lengthText } from '../../../member/base/time/duration.ts';

interface BacktestResultsProps {
  readonly run: BacktestRun;
  /** True if running it again would use another script, InfluxDB or length of time. */
  readonly isOutdated: boolean;
}

export function BacktestResults({ run, isOutdated }: BacktestResultsProps): ReactElement {
  const { job, report } = run;
  const { bridge } = useLab();
  const { isNarrow } = useFrame();
  const isUtc = useSession((state) => state.clockZone === 'utc');
  const summary = useMemo(() => summarize(report, job.toMs, isUtc), [report, job.toMs, isUtc]);
  const [filter, setFilter] = useState<{ readonly day?: number; readonly id?: string }>({});
  const isCompared = job.deployed !== null;
  const incidents = summary.incidents.filter(
    ({ id, pages }) =>
      (filter.id ?? id) === id &&
      (filter.day === undefined ||
        [...pages.draft, ...pages.deployed].some(({ fromMs }) => dayStart(fromMs, isUtc) === filter.day)),
  );
  const hasRead = report.reachedMs > job.fromMs;
  const troubles = [
    ...(isOutdated ? ['The draft, or a choice above, has changed since this run.'] : []),
    ...(report.points === 0 ? [] : report.warnings),
  ];
  return (
    <>
      {(report.status === 'failed' || report.status === 'cancelled') && (
        <div
          role="alert"
          className={classes(
            'flex shrink-0 items-center gap-3 border-b border-line-1 py-1.5 pr-3.5 pl-5',
            report.error !== null && 'bg-dead-soft',
          )}
        >
          <p className="min-w-0 flex-1 break-words">
            <b className="font-semibold">
              {report.error === null ? 'You cancelled the backtest.' : 'The backtest failed:'}
            </b>{' '}
            {report.error}
          </p>
          {hasRead && run.file === null && (
            <Button onClick={() => startBacktest(bridge, job, report)}>
              Resume from {momentText(report.reachedMs)}
            </Button>
          )}
        </div>
      )}
      {(report.points > 0 || report.status === 'running' || (hasRead && run.file === null)) && (
        <div className="shrink-0 border-b border-line-1 px-5 py-2.5">
          <p role="status" aria-label="Backtest result" className="text-md">
            <Sentence parts={story(report, summary, isCompared)} />
          </p>
          {troubles.map((text) => (
            <p key={text} className="text-xs break-words text-suspect">
              {text}
            </p>
          ))}
        </div>
      )}
      <div
        data-region="canvas"
        className={classes(
          'relative flex min-h-0 flex-1',
          isNarrow && 'flex-col overflow-y-auto',
          isOutdated && 'grayscale',
        )}
      >
        <div className={classes('flex min-w-0 flex-col', isNarrow ? 'shrink-0' : 'flex-1 overflow-y-auto')}>
          {hasRead && report.points > 0 ? (
            <>
              <Totals figures={summary.figures} isCompared={isCompared} />
              <DayBars
                days={summary.days}
                reachedMs={report.reachedMs}
                isCompared={isCompared}
                chosen={filter.day}
                onChoose={(day) => setFilter(day === filter.day ? {} : { day })}
              />
              <IncidentList
                run={run}
                summary={summary}
                incidents={incidents}
                onClearFilter={Object.keys(filter).length === 0 ? null : () => setFilter({})}
              />
            </>
          ) : (
            <div className="flex-1" />
          )}
        </div>
        <BacktestFacts
          run={run}
          ids={summary.ids}
          chosen={filter.id}
          onChoose={(id) => setFilter(id === filter.id ? {} : { id })}
        />
      </div>
    </>
  );
}

const totals: readonly (readonly [string, (figures: Figures) => string])[] = [
  ['Pages', ({ pages }) => figure(pages)],
  ['Pages at night, 22:00–07:00', ({ nightPages }) => figure(nightPages)],
  ['Flapping IDs', ({ flappingIds }) => figure(flappingIds)],
  ['Time in CRITICAL', ({ criticalMs }) => lengthText(criticalMs)],
];

function Totals({
  figures,
  isCompared,
}: Pick<BacktestSummary, 'figures'> & { readonly isCompared: boolean }): ReactElement {
  return (
    <dl className="flex shrink-0 flex-wrap border-b border-line-1">
      {totals.map(([name, textOf]) => (
        <div key={name} className="flex-1 border-line-1 px-5 py-2.5 whitespace-nowrap not-first:border-l">
          <dt className="text-xs text-ink-2">{name}</dt>
          <dd className="num flex items-baseline gap-1.5 text-xs text-ink-2">
            {isCompared && (
              <>
                <span className="text-lg">{textOf(figures.deployed)}</span> deployed{' '}
              </>
            )}
            <b className={classes('text-lg font-semibold text-ink-1', isCompared && 'ml-2')}>{textOf(figures.draft)}</b>{' '}
            {isCompared && 'draft'}
          </dd>
        </div>
      ))}
    </dl>
  );
}
