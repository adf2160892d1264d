/** Reads the points around one incident again, and runs both versions on them to get the values that they check. */
import { useEffect, useState } from 'react';
import type { Incident } from '../../../electron/contract/backtest-summary.ts';
import type { BacktestJob, BacktestSample, SampleJob, ScriptVersion } from '../../../member/api/backtest.ts';
import { longestWindow } from '../../../member/authoring/backtest/compare-alerts.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { hasOwnDbrps } from '../../shared/tasks/task-changes.ts';
import { tryChart, type TryChart } from '../../shared/try/try-chart.ts';
import { tryScript } from '../../shared/try/try-script.ts';
import { useStable } from '../../ui/use-stable.ts';

export interface IncidentData {
  readonly sample: BacktestSample;
  readonly draft: TryChart | null;
  readonly deployed: TryChart | null;
}

const minuteMs = 60_000;
const longestMs = 360 * minuteMs;
/** The first incident in the list changes often while a backtest runs. */
const pauseMs = 400;

/** The incident, with time before it for the windows to fill. A very long one is cut short. */
export function rangeAround(
  { draft, deployed, ...job }: BacktestJob,
  incident: Incident,
): Pick<SampleJob, 'fromMs' | 'toMs'> {
  const marginMs = Math.max(10 * minuteMs, (3 * Number(longestWindow(draft.script, deployed?.script ?? ''))) / 1e6);
  const fromMs = Math.max(job.fromMs, Math.floor((incident.fromMs - marginMs) / minuteMs) * minuteMs);
  return {
    fromMs,
    toMs: Math.min(job.toMs, Math.ceil(Math.min(incident.toMs, incident.fromMs + longestMs) + marginMs)),
  };
}

/** Null while it loads. A string is an error. */
export function useIncidentData(job: BacktestJob, incident: Incident): IncidentData | string | null {
  const { bridge } = useLab();
  const wanted = useStable({ ...job, ...rangeAround(job, incident), tags: incident.tags });
  const [data, setData] = useState<IncidentData | string | null>(null);
  useEffect(() => {
    let isOver = false;
    const read = async (): Promise<IncidentData | string> => {
      const sample = await bridge.request('backtest.sample', wanted);
      if (!sample.ok) return sample.error.message;
      const { draft, deployed } = wanted;
      // The versions of a batch script may ask different queries.
      const other =
        deployed !== null && sample.value.queries.length > 0
          ? await bridge.request('backtest.sample', { ...wanted, draft: deployed })
          : sample;
      return {
        sample: sample.value,
        draft: await chartOf(draft, sample.value),
        deployed: deployed && other.ok ? await chartOf(deployed, other.value) : null,
      };
    };
    const timer = setTimeout(() => void read().then((found) => isOver || setData(found)), pauseMs);
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [bridge, wanted]);
  return data;
}

async function chartOf(
  { task, script, dbrps, vars }: ScriptVersion,
  { writes, queries }: BacktestSample,
): Promise<TryChart | null> {
  const { outcome } = await tryScript({
    script,
    type: null,
    taskId: task,
    dbrps: hasOwnDbrps(script) ? [] : dbrps,
    vars,
    nowMs: 0,
    ending: 'open',
    limits: { inputRows: 200_000, work: 5_000_000, timeMs: 4_000, pointsPerNode: 0 },
    writes: writes.map(({ db, rp, lines }) => ({ place: { db, rp }, points: lines })),
    ...(queries.length === 0 ? {} : { recorded: queries }),
  });
  return outcome.kind === 'shown' ? tryChart(outcome) : null;
}
