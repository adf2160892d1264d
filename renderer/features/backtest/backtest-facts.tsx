import type { ReactElement, ReactNode } from 'react';
import { flappingPages, type BacktestSummary } from '../../../electron/contract/backtest-summary.ts';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { openTask } from '../../shared/app/session.ts';
import type { BacktestRun } from '../../shared/backtest/backtest-run.ts';
import { secretsIn } from '../../shared/text/secrets.ts';
import { tickLanguage } from '../../shared/tickscript/tick-language.ts';
import { figure, zone } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { classes } from '../../ui/class-names.ts';
import { textDiff, TextDiffView } from '../../ui/text-diff.tsx';
import { momentText } from './backtest-words.ts';
import { fills } from './day-bars.tsx';

interface BacktestFactsProps {
  readonly run: BacktestRun;
  readonly ids: BacktestSummary['ids'];
  readonly chosen: string | undefined;
  readonly onChoose: (id: string) => void;
}

const shownIds = 6;
const shownGaps = 3;

/** What was compared, who is noisiest, and what the figures rest on. */
export function BacktestFacts({ run, ids, chosen, onChoose }: BacktestFactsProps): ReactElement {
  const { isNarrow } = useFrame();
  const { draft, deployed } = run.job;
  const { added, removed } = textDiff(deployed?.script ?? '', draft.script);
  const versions = deployed === null ? (['draft'] as const) : (['deployed', 'draft'] as const);
  const most = Math.max(1, ...ids.slice(0, shownIds).flatMap(({ pages }) => [pages.draft, pages.deployed]));
  return (
    <aside
      aria-label="About this backtest"
      tabIndex={0}
      className={classes(
        'shrink-0 border-line-1 text-xs [&>section]:border-line-1 [&>section]:py-3 [&>section]:not-last:border-b',
        isNarrow ? 'border-t' : 'relative w-[340px] overflow-y-auto border-l',
      )}
    >
      <section className="pt-1!">
        <div className="flex items-center gap-1.5 pr-2 pl-4">
          <h2 className="truncate font-[550] text-ink-2">
            {deployed === null ? draft.task : 'Draft against deployed'}
          </h2>
          {deployed !== null && (
            <span className="num">
              <span className="text-alive">+{added}</span> <span className="text-dead">−{removed}</span>
            </span>
          )}
          <Button look="ghost" className="ml-auto" onClick={() => openTask(draft.task)}>
            Open script
          </Button>
        </div>
        {deployed !== null && (
          <TextDiffView before={deployed.script} after={draft.script} language={tickLanguage} secrets={secretsIn} />
        )}
      </section>
      {ids.length > 0 && (
        <section>
          <div className="flex gap-3 px-4 pb-1 text-ink-2">
            <h2 className="mr-auto font-[550]">Noisiest IDs</h2>
            {deployed === null ? (
              'Pages'
            ) : (
              <>
                <span>Deployed</span>
                <span>Draft</span>
              </>
            )}
          </div>
          {ids.slice(0, shownIds).map(({ id, pages }) => (
            <button
              key={id}
              type="button"
              aria-pressed={id === chosen}
              title={id}
              onClick={() => onChoose(id)}
              className={classes(
                'flex h-7 w-full items-center gap-2 px-4 text-start',
                id === chosen ? 'bg-focus-soft' : 'hover:bg-hover',
              )}
            >
              <span className="min-w-0 flex-1 truncate">{id}</span>
              <span className="grid w-20 gap-0.5">
                {versions.map((version) => (
                  <span
                    key={version}
                    className={classes('h-1 rounded-xs', fills[version])}
                    style={{ width: `${(100 * pages[version]) / most}%` }}
                  />
                ))}
              </span>
              {versions.map((version) => (
                <span
                  key={version}
                  className={classes('num w-8 text-end', version === 'draft' ? 'font-semibold' : 'text-ink-2')}
                >
                  {pages[version]}
                </span>
              ))}
            </button>
          ))}
        </section>
      )}
      <WhatWasRead run={run} />
      <Facts
        title="How it counts"
        rows={[
          ['Page', 'An alert changes to CRITICAL.'],
          ['Flapping', `One ID pages ${flappingPages} times within an hour.`],
          ['Ignored', 'Silences and handler filters.'],
        ]}
      />
    </aside>
  );
}

function WhatWasRead({ run: { job, report, file } }: Pick<BacktestFactsProps, 'run'>): ReactElement {
  const gaps = report.gaps
    .slice(0, shownGaps)
    .map(({ fromMs, toMs }) => `${momentText(fromMs)} to ${momentText(toMs)}`);
  const moreGaps = report.gaps.length - shownGaps;
  if (moreGaps > 0) gaps.push(`and ${moreGaps} more`);

  const range = `${momentText(job.fromMs)} to ${momentText(report.reachedMs)}, ${zone(report.reachedMs)}`;

  return (
    <Facts
      title="What was read"
      rows={[
        ...(file === null ? [] : [['File', file.name] as const]),
        ['Range', job.toMs === 0 ? 'unknown' : range],
        ['Points', `${figure(report.points)}, from ${figure(report.series)} series`],
        ...(gaps.length === 0 ? [] : [['No data', gaps.join('; ')] as const]),
        ...(report.queries.length === 0
          ? []
          : [
              [
                'Query',
                <code key="query" className="mono text-2xs">
                  {report.queries.join('; ')}
                </code>,
              ] as const,
            ]),
      ]}
    />
  );
}

function Facts({
  title,
  rows,
}: {
  readonly title: string;
  readonly rows: readonly (readonly [string, ReactNode])[];
}): ReactElement {
  return (
    <section className="px-4">
      <h2 className="mb-1.5 font-[550] text-ink-2">{title}</h2>
      <dl className="grid gap-1">
        {rows.map(([name, value]) => (
          <div key={name} className="flex">
            <dt className="w-[70px] shrink-0 text-ink-2">{name}</dt>
            <dd className="min-w-0 break-words">{value}</dd>
          </div>
        ))}
      </dl>
    </section>
  );
}
