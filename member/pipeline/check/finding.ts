/** What a check finds in a script. Plain data, so that it can be sent to an editor. */
import type { Var } from '../../tick/evaluate/vars.ts';
import type { PipelineDefinition } from '../definition.ts';
import type { Dbrp } from '../task-types.ts';
import type { DataNames } from '../editing/data-names.ts';
import type { PipelineNode } from '../graph/node.ts';
import type { Shape } from './shapes.ts';
import type { ScriptText } from './script-text.ts';

/** Offsets in the script, in UTF-16 code units. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface Fix {
  readonly title: string;
  readonly edits: readonly (Span & { readonly insert: string })[];
}

export interface Finding extends Span {
  /** A note is a hint without proof. It does not make `check` fail. */
  readonly severity: 'error' | 'warning' | 'note';
  /** Names the check, as in `// check-ignore: alert-id`. */
  readonly rule: string;
  readonly message: string;
  readonly fix?: Fix;
  /** For `unread-database`: what the `from()` asks for. An empty name fits any. */
  readonly asksFor?: Dbrp | undefined;
  /** For `unhandled-topic`: the topic. */
  readonly unhandledTopic?: string | undefined;
}

export type Original = '1.5' | '1.8';

/** What is known about the place where a script will run. A check stays silent if it lacks what it needs. */
export interface CheckOptions {
  readonly vars?: ReadonlyMap<string, Var>;
  /** A template may leave variables without a value. */
  readonly isTemplate?: boolean;
  /** The databases that the task reads, if the script doesn't declare them. */
  readonly dbrps?: readonly Dbrp[];
  /** The names and types in the data that the script will get. */
  readonly names?: DataNames;
  /** True if several members will run the script. */
  readonly isCluster?: boolean;
  /** Whether those members have `share-script-handlers` on. Undefined means their default. */
  readonly sharesHandlers?: boolean | undefined;
  /** The topics that have handlers. */
  readonly handledTopics?: readonly string[];
  /** The release of the original Kapacitor that will run the script. */
  readonly original?: Original;
  /** True if no member will compile the script before it is deployed, as one does for the app's editor. */
  readonly isFile?: boolean;
}

/** A script that compiles, as the checks see it. */
export interface Checked {
  readonly definition: PipelineDefinition;
  readonly text: ScriptText;
  readonly options: CheckOptions;
  /** What is known about the points that a node receives. */
  readonly inputOf: (node: PipelineNode) => Shape;
  /** The name in the call that creates a node. */
  readonly spanOf: (node: PipelineNode) => Span;
}

/** Our members share the handlers in scripts by default. InfluxData's Kapacitor never does. */
export function sharesHandlers(options: CheckOptions): boolean {
  return options.sharesHandlers ?? options.original === undefined;
}

export function warning(rule: string, { from, to }: Span, message: string, fix?: Fix): Finding {
  return { severity: 'warning', rule, from, to, message, ...(fix === undefined ? {} : { fix }) };
}

export function refused(original: Original, span: Span, what: string): Finding {
  return { ...warning('original', span, `Kapacitor ${original} refuses ${what}.`), severity: 'error' };
}

export function insertion(at: number, insert: string): Fix['edits'][number] {
  return { from: at, to: at, insert };
}

export function applyFix(script: string, { edits }: Fix): string {
  return edits
    .toSorted((a, b) => b.from - a.from)
    .reduce((text, { from, to, insert }) => text.slice(0, from) + insert + text.slice(to), script);
}
