/** What holds the data for one rule's view. */
import type { SightAnswer, SightRead } from '../../../base/sight.ts';
import type { ScriptRun } from '../../backtest/script-run.ts';
import { type PreparedScript } from '../../backtest/script-run.ts';
import type { ReplayData } from '../../sight/see-rule.ts';
import type { InfluxReader } from '../backtest/influx-reader.ts';
import type { SightJob } from '../../../api/sight.ts';

/** The data for a replay, or else the answer that takes its place. */
export type Supplied =
  | Exclude<SightAnswer, { kind: 'seen' }>
  | (Required<Omit<ReplayData, 'replay'>> & {
      readonly kind: 'supplied';
      readonly startMs: number;
      readonly read: Omit<SightRead, 'queries'>;
      /** Why a batch rule's query gets no rows now. */
      readonly emptyReason?: string | undefined;
      readonly feed: (run: ScriptRun, script: PreparedScript) => void;
    });

export interface Holder {
  /** The draft is the first of `scripts`. @throws if InfluxDB fails. */
  supply(job: SightJob, scripts: readonly PreparedScript[], influx: InfluxReader): Promise<Supplied>;
}
