/** Recorded HTTP API calls: the requests, and the responses from a real kapacitord. */
import type { Call } from './exchange.ts';
import type { Need } from './servers.ts';
import type { LogLine } from './shapes.ts';

export interface ApiRecording {
  readonly note: string;
  readonly needs?: readonly Need[];
  readonly steps: readonly ApiStep[];
  /** Always played at the end, and not compared. */
  readonly cleanup?: readonly ApiStep[];
}

/** A request, a log session, or a check of what handlers have posted. */
export interface ApiStep extends Partial<Call> {
  /** Sends the request to this server instead of the default member. */
  readonly target?: 'influx' | 'auth';
  readonly sleep?: number;
  /** Polls for up to `pollMs` until the response contains these values. `status:` is the HTTP status. */
  readonly poll?: Readonly<Record<string, string>>;
  readonly pollMs?: number;
  /** Saves values from the response, or headers given as `header:<name>`. Later steps refer to them as `@name@`. */
  readonly save?: Readonly<Record<string, string>>;
  /** What handlers posted to `@OUT@/<label>`. */
  readonly collect?: { readonly label: string; readonly count: number; readonly ms?: number };
  readonly stream?: LogSession;

  /** Compares only these values. `*` matches every key. */
  readonly pick?: readonly string[];
  /** Compares only the type of these values. */
  readonly loose?: readonly string[];
  readonly unordered?: boolean;
  /** The response may contain more than was recorded. */
  readonly subset?: boolean;
  /** The response is not compared, because it varies in the original too. */
  readonly any?: boolean;
  /** Checks only that the body is not empty and that its length matches the header. */
  readonly binary?: boolean;
  /** Also compares the wording of an error, because people or scripts rely on it. */
  readonly exact?: boolean;
  readonly expect?: Expectation;
}

export interface LogSession {
  readonly path: string;
  readonly target?: 'auth';
  readonly headers?: Readonly<Record<string, string>>;
  /** Requests that produce log lines. */
  readonly during?: readonly ApiStep[];
  /** How long to keep reading the log stream. */
  readonly ms?: number;
  /** Compares only lines that match the `where` filter, and only the fields listed in `keys`. The order matters. */
  readonly where?: Readonly<Record<string, string>>;
  readonly keys: readonly string[];
  /** Every log line must have these values. */
  readonly every?: Readonly<Record<string, string>>;
}

export interface Expectation {
  readonly status?: number;
  /** Headers that differ from the usual ones. Null means that the header is not checked. */
  readonly headers?: Readonly<Record<string, string | null>>;
  readonly json?: unknown;
  readonly text?: string;
  readonly lines?: readonly LogLine[];
  readonly posts?: readonly unknown[];
  readonly bytes?: boolean;
  /** The original's error message. For reference only; it is not compared. */
  readonly wording?: string;
}

export interface Seen {
  readonly status?: number;
  readonly headers?: Readonly<Record<string, string>>;
  readonly json?: unknown;
  readonly text?: string;
  readonly bytes?: boolean;
  readonly posts?: readonly unknown[];
  /** For a log session: the lines to compare, and all lines. */
  readonly lines?: readonly LogLine[];
  readonly all?: readonly LogLine[];
  readonly during?: readonly Seen[];
}
