/** Recorded HTTP API calls: the requests, and the responses from a real kapacitord. */
import type { Call } from './exchange.ts';
import type { Need } from './servers.ts';
import type { LogLine } from './shapes.ts';

export interface ApiRecording {
  readonly note: string;
  readonly needs?: readonly Need[];
  readonly steps: readonly ApiStep[];
  /** Steps that always run at the end. Their responses are not compared. */
  readonly cleanup?: readonly ApiStep[];
}

/** A request, a log session, or a check of what handlers have posted. */
export interface ApiStep extends Partial<Call> {
  /** The server to send the request to, instead of the default member. */
  readonly target?: 'influx' | 'auth';
  readonly sleep?: number;
  /**
   * Repeats the request for 10 s, or for `pollMs` if that is longer, until the response contains these values. The special key `status:` refers
   * to the HTTP status.
   */
  readonly poll?: Readonly<Record<string, string>>;
  readonly pollMs?: number;
  /**
   * Values to save from the response. Each entry maps a name to a path in the JSON body, or to a header
   * (`header:<header name>`). Later steps refer to the value as `@name@`.
   */
  readonly save?: Readonly<Record<string, string>>;
  /**
   * Collects the requests that handlers posted to `@OUT@/<label>`. `@OUT@` stands for the URL of the test's own HTTP
   * server.
   */
  readonly collect?: { readonly label: string; readonly count: number; readonly ms?: number };
  readonly stream?: LogSession;

  /** If set, only the values at these paths are compared. `*` matches any key. */
  readonly pick?: readonly string[];
  /** The values at these paths are compared by type only. */
  readonly loose?: readonly string[];
  readonly unordered?: boolean;
  /** If true, the response may contain more than was recorded. */
  readonly subset?: boolean;
  /** If true, the response is not compared, because it varies even in Kapacitor 1.5.4. */
  readonly any?: boolean;
  /** If true, the body only has to be non-empty and match the length in the header. */
  readonly binary?: boolean;
  /** If true, the error message must match too, because people or scripts rely on its wording. */
  readonly exact?: boolean;
  readonly expect?: Expectation;
}

export interface LogSession {
  readonly path: string;
  readonly target?: 'auth';
  readonly headers?: Readonly<Record<string, string>>;
  /** The requests to send during the session, to produce log lines. */
  readonly during?: readonly ApiStep[];
  /** How long to read the log stream while recording. */
  readonly ms?: number;
  /**
   * Compares only lines that match the `where` filter, and only the fields listed in `keys`. The lines must be in the
   * recorded order.
   */
  readonly where?: Readonly<Record<string, string>>;
  readonly keys: readonly string[];
  /** For each key, a regular expression that its value must match in every log line. */
  readonly every?: Readonly<Record<string, string>>;
}

export interface Expectation {
  readonly status?: number;
  /**
   * Expected headers that differ from the defaults (`usualHeaders` in api.ts). Null means that the header is not
   * checked.
   */
  readonly headers?: Readonly<Record<string, string | null>>;
  readonly json?: unknown;
  readonly text?: string;
  readonly lines?: readonly LogLine[];
  readonly posts?: readonly unknown[];
  readonly bytes?: boolean;
  /** The error message from Kapacitor 1.5.4. For reference only; it is not compared. */
  readonly wording?: string;
}

export interface Seen {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly json?: unknown;
  readonly text?: string;
  readonly bytes?: boolean;
  readonly posts?: readonly unknown[];
  /** For a log session: `lines` holds the log lines selected for comparison, and `all` holds every line received. */
  readonly lines?: readonly LogLine[];
  readonly all?: readonly LogLine[];
  readonly during?: readonly Seen[];
}
