/** What a script reads, and where its alerts and points go. `member/pipeline/outline` gets it from the compiler. */
import type { Millis } from '../../base/time/deadline.ts';
import type { JsonValue } from '../../base/cores/store.ts';

export type AlertLevel = 'OK' | 'INFO' | 'WARNING' | 'CRITICAL';

/**
 * The outline of a script, or why there is none. It holds the options of the script's handlers, so it is never
 * served, stored or logged.
 */
export type Outline = KnownOutline | { readonly known: 'nothing'; readonly why: 'hidden' | 'not-compiled' };

/** The outline of a script that compiles. */
export interface KnownOutline {
  /** `partly` means that a stand-in has replaced a UDF. */
  readonly known: 'all' | 'partly';
  readonly task: string;
  readonly type: 'stream' | 'batch';
  /** From the script's `dbrp` statements. */
  readonly dbrps: readonly { readonly db: string; readonly rp: string }[];
  readonly sources: readonly OutlinedSource[];
  /** Parents come before their children. */
  readonly nodes: readonly OutlinedNode[];
  readonly alerts: readonly OutlinedAlert[];
  readonly outputs: readonly OutlinedOutput[];
  /** A UDF is a program, so its effects are unknown. */
  readonly hasUdf: boolean;
  readonly varNames: readonly string[];
  /** The script's `expect_data`. Null if it has none. */
  readonly expectedMs: Millis | null;
}

/**
 * What a `from` or `query` node reads. A name is empty if the script leaves it open, and null if only Flux or a
 * pattern knows it.
 */
export interface OutlinedSource {
  readonly node: string;
  readonly db: string | null;
  readonly rp: string | null;
  readonly measurement: string | null;
  /** How often it queries. 0 for a stream. */
  readonly everyMs: Millis;
}

/** One node of a script, and its place in the pipeline. */
export interface OutlinedNode {
  /** As in a server's counters, such as `influxdb_out4`. */
  readonly name: string;
  readonly kind: string;
  readonly parents: readonly string[];
  /** What the edges into the node carry. */
  readonly unit: 'points' | 'batches' | 'unknown';
  /** True if it is an alert node, or if one depends on its output. */
  readonly feedsAlert: boolean;
  readonly isQuiet: boolean;
  /** The `[[influxdb]]` that it queries or writes to. Empty for the default one, and missing if it uses none. */
  readonly influxdb?: string;
}

/** An alert node, and where it sends its alerts. */
export interface OutlinedAlert extends AlertSource {
  readonly node: string;
  /** Empty without `.topic()`. */
  readonly topic: string;
  readonly id: readonly IdPart[];
  /** The handlers in the script. */
  readonly handlers: readonly { readonly kind: string; readonly options: Readonly<Record<string, JsonValue>> }[];
  /** It watches a `stats` node, so it makes its own points. */
  readonly isDeadman: boolean;
  /** The longest window or query interval on the way to it. */
  readonly periodMs: Millis;
  readonly category: string;
  readonly inhibits: readonly { readonly category: string; readonly equalTags: readonly string[] }[];
}

/** A part of an alert's ID. `other` is a part that only a running task can work out. */
export interface IdPart {
  readonly kind: 'text' | 'tag' | 'other';
  readonly text: string;
}

/** A node that sends points out of the task. */
export interface OutlinedOutput {
  readonly node: string;
  readonly kind: 'influxDBOut' | 'httpOut' | 'httpPost' | 'loopback' | 'autoscale';
  /** Where an `influxDBOut` or a loopback writes. A name is empty if the script leaves it open. */
  readonly into?: { readonly db: string; readonly rp: string; readonly measurement: string };
}

/** What is certain about the alerts from one alert node, group or summary. Undefined stands for anything. */
export interface AlertSource {
  /** For people, such as `the task cpu_high`. */
  readonly from: string;
  readonly task: string | undefined;
  readonly name: string | undefined;
  /** Lowest first. */
  readonly levels: readonly AlertLevel[];
  /** All tags and fields. */
  readonly tags: readonly string[] | undefined;
  readonly fields: readonly string[] | undefined;
  /** Why no OK gets this far, if none does: `noRecoveries()`, the match of a handler on the way, or that of the last one. */
  readonly noRecovery?: { readonly cause: 'script' | 'forwarding' | 'match'; readonly remedy: string };
  /** True if a level is sent only when it changes, and never repeated. */
  readonly isSentOnce?: boolean;
}

/** Which points a script's alerts depend on. */
export interface Selection {
  /** Equal for scripts that read the same data, and group it in the same way. */
  readonly input: string;
  /** Each condition by its text, with whether a point that has these tags meets it. Undefined if the tags can't decide that. */
  readonly filters: ReadonlyMap<string, (tags: Readonly<Record<string, string>>) => boolean | undefined>;
  /** False only if no point with these tags gets through to an alert node. */
  readonly mayAlertOn: (tags: Readonly<Record<string, string>>) => boolean;
}

/** One version of a task. */
export interface OutlinedTask {
  readonly id: string;
  readonly outline: Outline;
  /** It compiles the script again at its first call. Undefined if the script is unknown. */
  readonly selection: () => Selection | undefined;
}

/** A script's alert nodes. Empty if the script is unknown. */
export function alertsIn(outline: Outline): readonly OutlinedAlert[] {
  return outline.known === 'nothing' ? [] : outline.alerts;
}

/** The topics that a script names with `.topic()`. */
export function topicsIn(outline: Outline): readonly string[] {
  const topics = alertsIn(outline).map(({ topic }) => topic);
  return [...new Set(topics)].filter((topic) => topic !== '');
}
