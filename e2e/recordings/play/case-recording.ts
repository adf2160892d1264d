/** A TICKscript, its input, and all the output that a real kapacitord produced for it. */

export interface CaseRecording {
  readonly note: string;
  readonly type: 'stream' | 'batch';
  /** Empty if the script itself names its databases. */
  readonly dbrps?: readonly Dbrp[];
  readonly vars?: unknown;
  /** The input files by name: `task.tick`, any other scripts, line protocol data, and files that the script uses. */
  readonly given: Readonly<Record<string, string>>;
  /** Line protocol files to send to Kapacitor, in order. By default, `input.lp` goes to the task's first database. */
  readonly writes?: readonly (Dbrp & { readonly file: string })[];
  /** Replays the data in `influx.lp` as a batch recording that covers this time range. */
  readonly replay?: { readonly start: string; readonly stop: string };
  /** A database that is deleted before the task is defined. Unless `create` is false, it is then created again. */
  readonly influx?: Dbrp & { readonly create?: boolean };
  /**
   * If true, the script is defined as a template. That template is updated to `template2.tick` before any data is
   * written.
   */
  readonly template?: boolean;
  readonly tasks?: readonly FurtherTask[];
  readonly handlers?: readonly { readonly topic: string; readonly handler: unknown }[];
  /** Steps to run after the input has been processed. */
  readonly steps?: readonly CaseStep[];

  /** The `httpOut` endpoints, topics, files and InfluxQL queries to read at the end. */
  readonly httpOut?: readonly string[];
  readonly topics?: readonly string[];
  readonly files?: readonly (string | { readonly name: string; readonly mode: true })[];
  readonly readback?: readonly string[];
  /** The names of the request headers to record for each post. */
  readonly headers?: readonly string[];
  /** Whether to record the data sent to `@TCP@`, the placeholder for the address of the test's own TCP server. */
  readonly tcp?: boolean;

  /** True if the order of the HTTP posts and of the data series doesn't matter. */
  readonly unordered?: boolean;
  /**
   * True if the behaviour depends on real time. Current times and durations are then not compared, and identical posts
   * are counted once.
   */
  readonly wallClock?: boolean;
  /** The case ends once nothing has arrived for this long. Set this only if the default is too short. */
  readonly settleMs?: number;
  /** A fixed time to wait, instead of waiting for the output to stop. */
  readonly waitMs?: number;
  readonly expected?: Outcome;
}

export interface Dbrp {
  readonly db: string;
  readonly rp: string;
}

export interface FurtherTask {
  /** The task's ID is `@CASE@-<id>`, where `@CASE@` stands for the ID of this test case. */
  readonly id: string;
  readonly script: string;
  readonly type?: string;
  readonly dbrps?: readonly Dbrp[];
}

/** One step: a `request`, a `write`, a `wait` or a `mark`. With `statusOnly`, a response's body is not recorded. */
export interface CaseStep {
  /** An API request. Its `path` is relative to `/kapacitor/v1`. */
  readonly request?: { readonly method?: string; readonly path: string; readonly body?: unknown };
  readonly statusOnly?: boolean;
  readonly write?: string;
  readonly wait?: number;
  /** A prefix for later posts: after this step, posts to `@OUT@/<label>` are recorded under `<mark>/<label>`. */
  readonly mark?: string;
}

export interface Refusal {
  readonly status: number;
  readonly error?: unknown;
}

export interface TaskOutcome {
  dot?: string;
  executing?: unknown;
  taskError?: unknown;
}

export interface Outcome extends TaskOutcome {
  handlerErrors?: { readonly status: number; readonly json: unknown }[];
  templateError?: Refusal;
  templateUpdateError?: Refusal;
  templateVars?: unknown;
  defineError?: Refusal;
  taskErrors?: Record<string, Refusal>;
  replayError?: unknown;
  replayStatus?: unknown;
  writeError?: Refusal;
  steps?: { readonly request: string; readonly status: number; readonly body?: unknown }[];
  httpOut?: Record<string, unknown>;
  topics?: Record<string, unknown>;
  formatted?: unknown;
  dbrps?: unknown;
  vars?: unknown;
  taskVars?: unknown;
  /** The error count of each node that reported errors, by node name. */
  errors?: Record<string, number>;
  tasks?: Record<string, TaskOutcome>;
  /** The HTTP posts to `@OUT@/<label>`, keyed by label. `@OUT@` stands for the URL of the test's own server. */
  posts?: Record<string, unknown[]>;
  influx?: Record<string, unknown>;
  tcp?: unknown[][];
  files?: Record<string, unknown>;
}
