import type { ReactElement } from 'react';
import type { BacktestEstimate, BacktestJob } from '../../../electron/contract/jobs/backtest.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { useQuestion } from '../../shared/query/use-question.ts';
import { figure } from '../../state/selectors/words.ts';
import { wallNow } from '../../ui/clock.ts';

/** A backtest whose range has not been fixed yet. */
export type PlannedJob = Omit<BacktestJob, 'fromMs' | 'toMs'> & { readonly hours: number };

export function jobUntilNow({ hours, ...job }: PlannedJob): BacktestJob {
  const toMs = Math.floor(wallNow() / 1_000) * 1_000;
  return { ...job, fromMs: Math.floor((toMs - hours * 3_600_000) / 60_000) * 60_000, toMs };
}

export type Versions = Pick<BacktestJob, 'draft' | 'deployed'>;

export function hasVersions(job: BacktestJob, { draft, deployed }: Versions): boolean {
  return job.draft.script === draft.script && job.deployed?.script === deployed?.script;
}

export function isRunOf(job: BacktestJob, { influx, hours, ...versions }: PlannedJob): boolean {
  return (
    hasVersions(job, versions) && job.influx === influx && Math.round((job.toMs - job.fromMs) / 3_600_000) === hours
  );
}

/** Says what a backtest would read, before it runs. */
export function Estimate({ of }: { readonly of: PlannedJob }): ReactElement {
  const { bridge } = useLab();
  const { value, error } = useQuestion(bridge, {
    key: ['backtest.estimate', of],
    read: () => bridge.request('backtest.estimate', jobUntilNow(of)),
    afterChange: 'never',
  });
  return (
    <div
      role="status"
      aria-label="Estimate"
      className="grid min-h-20 max-w-[560px] content-center gap-2 text-xs wrap-anywhere text-ink-2"
    >
      {error !== null ? (
        <span className="text-suspect">Its size is unknown: {error.message}</span>
      ) : value === null ? (
        'Estimating its size'
      ) : (
        <>
          <code className="mono rounded-sm bg-sunken p-2 text-start text-2xs shadow-line">
            {value.queries.join('; ')}
          </code>
          <b className="font-semibold text-ink-1">{sizeText(value)}</b>
        </>
      )}
    </div>
  );
}

function sizeText({ points, batchQueries }: BacktestEstimate): string {
  const about = (count: number): string => figure(Number(count.toPrecision(2)));
  return [
    ...(points === null
      ? []
      : [points === 0 ? 'A few samples of this time have no points.' : `About ${about(points)} points.`]),
    ...(batchQueries === 0 && points !== null ? [] : [`About ${about(batchQueries)} queries.`]),
  ].join(' ');
}
