/** What holds the data for one rule's view. */
import type { ViewAnswer, ViewRead } from '../../../../member/base/rules/rule-view.ts';
import type { ScriptRun } from '../../backtest/script-run.ts';
import { type PreparedScript } from '../../backtest/script-run.ts';
import type { ReplayData } from '../../rule-view/see-rule.ts';
import type { InfluxReader } from '../backtest/influx-reader.ts';
import type { ViewJob } from '../../../contract/jobs/rule-view.ts';

/** The data for a replay, or else the answer that takes its place. */
export type Supplied =
  | Exclude<ViewAnswer, { kind: 'seen' }>
  | (Required<Omit<ReplayData, 'replay'>> & {
      readonly kind: 'supplied';
      readonly startMs: number;
      readonly read: Omit<ViewRead, 'queries'>;
      /** Why a batch rule's query gets no rows now. */
      readonly emptyReason?: string | undefined;
      readonly feed: (run: ScriptRun, script: PreparedScript) => void;
    });

export interface Holder {
  /** The draft is the first of `scripts`. @throws if InfluxDB fails. */
  supply(job: ViewJob, scripts: readonly PreparedScript[], influx: InfluxReader): Promise<Supplied>;
}
