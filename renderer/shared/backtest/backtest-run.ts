/** Each cluster's backtest: what the user has chosen, and the run. A run continues while another screen is shown. */
import { create } from 'zustand';
import { emptyReport, withNotice, type BacktestReport } from '../../../electron/contract/backtest-summary.ts';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { BacktestJob, ScriptVersion } from '../../../electron/contract/jobs/backtest.ts';
import { errorText } from '../../../member/base/errors/error-text.ts';
import { wallNow } from '../../ui/clock.ts';
import { showNote } from '../../ui/toasts.tsx';
import { goTo, session, useSession } from '../app/session.ts';
import { followCsvBacktest } from '../try-script/try-script.ts';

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

export interface CsvFile {
  readonly name: string;
  readonly text: string;
}

export interface BacktestChoice extends InfluxChoice {
  /** If set, the data comes from it instead of InfluxDB. */
  readonly file: CsvFile | null;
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
  /** Null for a run on InfluxDB. */
  readonly file: CsvFile | null;
  /** The file's points, sorted by time. Until they have been read, the job has no range. */
  readonly lines: readonly string[] | null;
  /** When the run began or was resumed, and where in the data. */
  readonly began: { readonly at: number; readonly fromMs: number };
  readonly cancel: () => void;
}

type State = BacktestChoice & { readonly run: BacktestRun | null };

const fresh: State = {
  file: null,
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
  changeBacktest({ given: null, unsaved: null, file: null, ...part });
  goTo('tasks', 'backtest');
}

export const csvEndings = '.csv,.tsv,.txt';

/** Makes the file the data of this cluster's backtests. */
export async function chooseCsv(chosen: File): Promise<void> {
  const { cluster } = session.getState();
  try {
    changeBacktest({ file: { name: chosen.name, text: await chosen.text() } }, cluster);
  } catch (error) {
    showNote({ title: `Could not read ${chosen.name}.`, original: errorText(error), tone: 'bad' });
  }
}

/** With `before`, it continues where that report ends. The scripts then start afresh, as after a restart. */
export function startBacktest(bridge: LabBridge, job: BacktestJob, before = emptyReport(job.fromMs)): void {
  const start: BacktestReport = { ...before, status: 'running', error: null };

  showRun({ job, report: start, file: null, lines: null }, (update) =>
    bridge.subscribe('backtest', { ...job, fromMs: before.reachedMs }, (notice) => {
      const counted = notice.kind === 'progress' ? { ...notice, points: notice.points + before.points } : notice;
      update(({ report }) => ({ report: withNotice(notice.kind === 'started' ? start : report, counted) }));
    }),
  );
}

export function startCsvBacktest(file: CsvFile, { draft, deployed }: Pick<BacktestJob, 'draft' | 'deployed'>): void {
  const job = { draft, deployed, influx: '', skipVerify: false, fromMs: 0, toMs: 0 };

  showRun({ job, report: emptyReport(0), file, lines: null }, (update) =>
    followCsvBacktest({ csv: file.text, draft, deployed }, (notice) => {
      if (notice.kind !== 'opened') return update(({ report }) => ({ report: withNotice(report, notice) }));

      const { lines, fromMs, toMs } = notice;
      const began = { at: wallNow(), fromMs };
      return update(() => ({ job: { ...job, fromMs, toMs }, report: emptyReport(fromMs), lines, began }));
    }),
  );
}

type Update = (change: (run: BacktestRun) => Partial<BacktestRun>) => void;

/** Replaces this cluster's run. `follow` starts the work, and returns what ends it. */
function showRun(first: Omit<BacktestRun, 'began' | 'cancel'>, follow: (update: Update) => () => void): void {
  const { cluster } = session.getState();
  useAll.getState()[cluster]?.run?.cancel();

  let stop = (): void => {};
  let run: BacktestRun = {
    ...first,
    began: { at: wallNow(), fromMs: first.report.reachedMs },
    cancel: () => {
      if (run.report.status === 'running') update(({ report }) => ({ report: { ...report, status: 'cancelled' } }));
    },
  };

  const update: Update = (change) => {
    run = { ...run, ...change(run) };
    // The link would start the backtest again after a reconnect.
    if (run.report.status !== 'running') stop();
    changeBacktest({ run }, cluster);
  };

  changeBacktest({ run }, cluster);
  stop = follow(update);
}
