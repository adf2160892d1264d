/** The result of a preview. It is plain data, so that a web worker can post it to the page. */
import type { Level } from '../../../member/alerts/model/publication.ts';
import type { JsonValue } from '../../../member/base/cores/store.ts';
import type { ResultValue } from '../../../member/influx/result.ts';
import type { TaskType } from '../../../member/pipeline/task-types.ts';
import type { LogEntry } from '../../../member/pipeline/environment.ts';

export type PreviewOutcome = PreviewRefusal | PreviewShown;

export interface PreviewRefusal {
  readonly kind: 'refused';
  /**
   * The source of the error: `script` if the script is invalid or can't start, or `data` if the sample can't be read.
   */
  readonly of: 'script' | 'data';
  /** The same error message that the API would return. */
  readonly message: string;
  /** The 1-based line number in the script, or 0 if the error has no position. */
  readonly line: number;
  readonly char: number;
}

export interface PreviewShown {
  readonly kind: 'shown';
  readonly type: TaskType;
  /** Graphviz text with the number of points on each edge. */
  readonly dot: string;
  /** The results for each node, in graph order. */
  readonly nodes: readonly PreviewNode[];
  readonly alerts: readonly PreviewAlert[];
  readonly cutAlerts: number;
  /** What `influxDBOut` and `kapacitorLoopback` have written, in full. Empty unless the input has `keepsWrites`. */
  readonly written: readonly PreviewWritten[];
  /** The error that stopped the task, such as `alert2: …`. Null if there was none. */
  readonly taskError: string | null;
  /** Number of points or batches that were processed. */
  readonly played: number;
  /** The last statement of each query, if the queries ran on points. */
  readonly statements?: readonly string[];
  /** False if a limit or a failure ended the preview early. `notes` then contains the reason. */
  readonly isComplete: boolean;
  readonly notes: readonly PreviewNote[];
}

export interface PreviewWritten {
  readonly database: string;
  readonly retentionPolicy: string;
  readonly precision: string;
  readonly lines: string;
}

export interface PreviewNote {
  readonly kind: 'time' | 'work' | 'groups' | 'input' | 'failure';
  /** A sentence to show to the user. */
  readonly text: string;
}

export interface PreviewNode {
  /** The node's name, such as `from1`. */
  readonly name: string;
  readonly kind: string;
  readonly parents: readonly string[];
  /** True if the script has alerts, and none of them depends on this node. */
  readonly isBesideAlerts: boolean;
  readonly provides: 'stream' | 'batch' | 'none';
  /** Number of points that the node emitted, or number of batches if it emits batches. */
  readonly emitted: number;
  /** The first points that the node emitted. */
  readonly points: readonly PreviewPoint[];
  readonly batches: readonly PreviewBatch[];
  /** Number of points that are not shown, including those in batches. */
  readonly cutPoints: number;
  readonly cutBatches: number;
  /** The names of the fields in everything that the node emitted. */
  readonly fields: ReadonlySet<string>;
  readonly errors: number;
  /** Null behind `.quiet()`. */
  readonly lastError: string | null;
  /** The same, also behind `.quiet()`. */
  readonly cause: string | null;
  /** The field or tag whose absence has caused `lastError`. */
  readonly missing: string | undefined;
  /** Requests that the node would have sent, and changes that it would have made. */
  readonly sent: readonly PreviewEffect[];
  readonly cutSent: number;
  readonly stats: Readonly<Record<string, number>>;
}

export interface PreviewPoint {
  readonly name: string;
  /** The group ID as it appears in templates. Empty for ungrouped points. */
  readonly group: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly fields: Readonly<Record<string, ResultValue>>;
  readonly timeNs: bigint;
}

export interface PreviewBatch {
  readonly name: string;
  readonly group: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly timeNs: bigint;
  readonly points: readonly PreviewPoint[];
  readonly cutPoints: number;
}

export type PreviewEffect =
  | {
      readonly kind: 'http-post';
      /** The URL, or the name of a configured endpoint. */
      readonly target: string;
      readonly headers: Readonly<Record<string, string>>;
      readonly body: string;
    }
  | {
      readonly kind: 'influx-write';
      readonly cluster: string;
      readonly database: string;
      readonly retentionPolicy: string;
      readonly precision: string;
      readonly lines: string;
      readonly points: number;
    }
  | {
      /** Points that the task would write back to the member, where other tasks would receive them too. */
      readonly kind: 'loopback';
      readonly database: string;
      readonly retentionPolicy: string;
      readonly lines: string;
      readonly points: number;
    }
  | { readonly kind: 'influx-query'; readonly cluster: string; readonly statement: string }
  | {
      readonly kind: 'scale';
      readonly system: 'kubernetes' | 'swarm' | 'ec2';
      /** The `id` of the Kubernetes, Swarm or EC2 cluster in the configuration. Empty for the default cluster. */
      readonly cluster: string;
      /** The Kubernetes namespace. Empty for other systems. */
      readonly namespace: string;
      readonly resourceKind: string;
      readonly name: string;
      readonly replicas: number;
    }
  | ({ readonly kind: 'log' } & LogEntry);

export interface PreviewAlert {
  /** The alert node's name. */
  readonly node: string;
  readonly topic: string;
  readonly id: string;
  readonly level: Level;
  readonly previousLevel: Level;
  readonly message: string;
  readonly details: string;
  readonly timeNs: bigint;
  readonly durationNs: bigint;
  readonly name: string;
  readonly group: string;
  readonly tags: Readonly<Record<string, string>>;
  readonly fields: Readonly<Record<string, number | bigint | string | boolean | null>>;
  readonly category: string;
  readonly recoverable: boolean;
  /** True if another alert inhibits this event's category. The event then reaches no handler. */
  readonly isInhibited: boolean;
  /** The handlers defined in the script. Topic handlers are not included, because a preview has no access to them. */
  readonly handlers: readonly { readonly kind: string; readonly options: JsonValue }[];
}
