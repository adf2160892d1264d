/** The points around one incident of a backtest, from InfluxDB or from the backtest's file. */
import { useEffect, useMemo, useState, type ComponentProps } from 'react';
import { linesDuring } from '../../../electron/authoring/backtest/csv-backtest.ts';
import type { Incident } from '../../../electron/contract/backtest-summary.ts';
import { err, ok } from '../../../member/base/errors/result.ts';
import type { ViewAnswer, ViewQuestion } from '../../../member/base/rules/rule-view.ts';
import { defaultPlace } from '../../../member/pipeline/task-types.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import type { BacktestRun } from '../../shared/backtest/backtest-run.ts';
import { useRuleView, type ViewState } from '../../shared/rule-view/use-view.ts';
import { placesOf } from '../../shared/tasks/script-sources.ts';
import type { SaveTestDialog } from '../../shared/try-script/save-test-dialog.tsx';
import { startSeeing } from '../../shared/try-script/try-script.ts';
import { wallNow } from '../../ui/clock.ts';
import { useStable } from '../../ui/use-stable.ts';

interface IncidentData extends Pick<ViewState, 'seen' | 'trouble'> {
  readonly readData: ComponentProps<typeof SaveTestDialog>['readData'];
}

export function useIncidentData(
  { job, lines }: BacktestRun,
  { id, tags }: Incident,
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
): IncidentData {
  const { bridge } = useLab();
  const question = { draft: job.draft, saved: job.deployed, wanted: [{ id, tags }] };

  const points = useMemo(() => lines && linesDuring(lines, { fromMs, toMs }), [lines, fromMs, toMs]);
  const fromFile = useFileView(question, points);

  const fromInflux = useRuleView(points === null ? question : null, {
    toMs,
    lengthMs: Math.max(1_000, toMs - fromMs),
    only: tags,
    backtest: { influx: job.influx, skipVerify: job.skipVerify },
  });

  const readData: IncidentData['readData'] = async () => {
    if (points !== null) {
      const [place = defaultPlace] = placesOf({ ...job.draft, vars: null });
      return ok({ writes: [{ ...place, lines: points }], queries: [] });
    }

    const sample = await bridge.request('backtest.sample', { ...job, fromMs, toMs, tags });
    return sample.ok ? sample : err(sample.error.message);
  };

  return { ...(points === null ? fromInflux : fromFile), readData };
}

/** Replays the points in the page's worker. With null, nothing runs. */
function useFileView(asked: ViewQuestion, points: string | null): Pick<ViewState, 'seen' | 'trouble'> {
  const question = useStable(asked);
  const [answer, setAnswer] = useState<ViewAnswer | null>(null);

  useEffect(() => {
    if (points === null) return undefined;
    return startSeeing({ question, sample: { writes: [{ points }] }, nowMs: wallNow() }, setAnswer);
  }, [question, points]);

  return answer?.kind === 'seen' ? { seen: answer, trouble: null } : { seen: null, trouble: answer };
}
