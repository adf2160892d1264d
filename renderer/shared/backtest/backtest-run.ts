/** Each cluster's backtest: what the user has chosen, and the run. A run continues while another screen is shown. */
import { create } from 'zustand';
import { emptyReport, withNotice, type BacktestReport } from '../../../electron/contract/backtest-summary.ts';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { BacktestJob, ScriptVersion } from '../../../member/api/backtest.ts';
import { wallNow } from '../../ui/clock.ts';
import { goTo, session, useSession } from '../app/session.ts';

export interface InfluxChoice {
  /** Null for the InfluxDB that the cluster uses. */
  readonly influx: string | null;
  readonly user: string;
  readonly password: string;
  readonly skipVerify: boolean;
  /** Whether the key store has it. Otherwise a login is never saved. */
  readonly isKept: boolean;
  /** The connection that can keep it. Null if there is none, and undefined until that is known. */
  readonly keeper: string | null | undefined;
}

export interface BacktestChoice extends InfluxChoice {
  /** The ID of the task. */
  readonly subject: string | null;
  /** The two versions of a change that is about to be rolled out. They replace those of the task. */
  readonly given: { readonly draft: ScriptVersion; readonly deployed: ScriptVersion } | null;
  /** The script that a rule's view was showing. It is used only if no task or file has its name. */
  readonly unsaved: ScriptVersion | null;
  readonly isCompared: boolean;
  /** The connection that has the deployed version. Null for the cluster of this tab. */
  readonly against: string | null;
  readonly hours: number;
}

export interface BacktestRun {
  readonly job: BacktestJob;
  readonly report: BacktestReport;
  /** When the run began or was resumed, and where in the data. */
  readonly began: { readonly at: number; readonly fromMs: number };
  readonly cancel: () => void;
}

type State = BacktestChoice & { readonly run: BacktestRun | null };

const fresh: State = {
  subject: null,
  given: null,
  unsaved: null,
  isCompared: true,
  against: null,
  influx: null,
  user: '',
  password: '',
  skipVerify: false,
  isKept: false,
  keeper: undefined,
  hours: 7 * 24,
  run: null,
};
const useAll = create<Readonly<Record<string, State>>>(() => ({}));

export function useBacktest(): State {
  const cluster = useSession((state) => state.cluster);
  return useAll((all) => all[cluster] ?? fresh);
}

export function changeBacktest(part: Partial<State>, cluster = session.getState().cluster): void {
  useAll.setState((all) => ({ [cluster]: { ...(all[cluster] ?? fresh), ...part } }));
}

export function openBacktest(part: Partial<BacktestChoice>): void {
  changeBacktest({ given: null, unsaved: null, ...part });
  goTo('tasks', 'backtest');
}

/** With `before`, it continues where that report ends. The scripts then start afresh, as after a restart. */
export function startBacktest(bridge: LabBridge, job: BacktestJob, before = emptyReport(job.fromMs)): void {
  const { cluster } = session.getState();
  useAll.getState()[cluster]?.run?.cancel();
  const began = { at: wallNow(), fromMs: before.reachedMs };
  const start: BacktestReport = { ...before, status: 'running', error: null };
  let [report, stop] = [start, (): void => {}];
  const show = (next: BacktestReport): void => {
    report = next;
    // The link would start the backtest again after a reconnect.
    if (next.status !== 'running') stop();
    changeBacktest(
      {
        run: {
          job,
          report,
          began,
          cancel: () => report.status === 'running' && show({ ...report, status: 'cancelled' }),
        },
      },
      cluster,
    );
  };
  show(start);
  stop = bridge.subscribe('backtest', { ...job, fromMs: before.reachedMs }, (notice) => {
    const counted = notice.kind === 'progress' ? { ...notice, points: notice.points + before.points } : notice;
    show(withNotice(notice.kind === 'started' ? start : report, counted));
  });
}
