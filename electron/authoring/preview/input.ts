/** The input to a preview. Plain data, so that it can be sent to a worker. */
import type { Var } from '../../../member/tick/evaluate/vars.ts';
import type { Dbrp, TaskType } from '../../../member/pipeline/task-types.ts';
import type { ServerInfo } from '../../../member/pipeline/environment.ts';
import type { SideloadFiles } from '../../../member/pipeline/ports/node-ports.ts';

/** The files for `sideload` nodes, by the text in their `source()`. */
export type SideloadFolders = ReadonlyMap<string, SideloadFiles>;

export interface PreviewInput {
  readonly script: string;
  /** The task type selected by the user, which the script must match. Null accepts any type. */
  readonly type: TaskType | null;
  /**
   * Databases and retention policies to use in addition to the script's `dbrp` statements. If neither specifies any,
   * the sample's database is used.
   */
  readonly dbrps?: readonly Dbrp[];
  readonly vars?: ReadonlyMap<string, Var>;
  readonly taskId?: string;
  readonly server?: ServerInfo;
  /**
   * The wall-clock time in nanoseconds since 1970. Used for points without a timestamp, and for `now()` if `clock` is
   * `still`.
   */
  readonly wallNs: bigint;
  /**
   * `data` (the default): the clock follows the points' timestamps, as if the points were arriving live, so that the
   * `deadman`, `stats` and `barrier` nodes work. `still`: all points arrive at `wallNs`.
   */
  readonly clock?: 'data' | 'still';
  /** How long the clock continues to run after the last point. */
  readonly restNs?: bigint;
  /**
   * `closed` (the default): the task stops after the last point, as in a replay, and nodes flush their buffered data.
   * `open`: the task is treated as still running.
   */
  readonly ending?: 'closed' | 'open';
  /** A stream task gets these in order. A batch task queries them, unless it has `recorded`. */
  readonly writes?: readonly PreviewWrite[];
  /** The input for a batch task: one recording per query. Each line of a recording is a batch in JSON. */
  readonly recorded?: readonly string[];
  readonly sideload?: SideloadFolders | undefined;
  readonly keepsWrites?: boolean;
  /** Lets a script with UDFs start. They pass nothing on, so this is only for finding out whether it does. */
  readonly hasStandIns?: boolean;
  readonly limits?: Partial<PreviewLimits>;
}

export interface PreviewWrite {
  /** The database and retention policy to write to. Defaults to the first of the task's dbrps. */
  readonly place?: Dbrp;
  /** Line protocol, with timestamps in nanoseconds. */
  readonly points: string;
}

export interface PreviewLimits {
  readonly timeMs: number;
  /**
   * The work limit for the whole preview. Each row that a node processes counts towards it, as does each timer wake-up.
   */
  readonly work: number;
  readonly inputRows: number;
  /** Maximum number of characters of sample data. */
  readonly inputLength: number;
  readonly groups: number;
  readonly nodes: number;
  /**
   * Maximum number of points shown per node. The rest are only counted. The same limit applies to the requests that a
   * node would send, and to its log lines.
   */
  readonly pointsPerNode: number;
  readonly alerts: number;
  /** Maximum length of any string in the result, in characters. */
  readonly textLength: number;
}

export const defaultLimits: PreviewLimits = {
  timeMs: 2_000,
  work: 1_000_000,
  inputRows: 20_000,
  inputLength: 4_000_000,
  groups: 10_000,
  nodes: 200,
  pointsPerNode: 100,
  alerts: 200,
  textLength: 10_000,
};
