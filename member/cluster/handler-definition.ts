import type { JsonValue } from '../base/store.ts';

/**
 * A handler that a user defined on a topic, rather than inline in a task's script. Has the same shape as `HandlerSpec`
 * in the alerts core.
 */
export interface HandlerDefinition {
  /** Unique within its topic. */
  readonly id: string;
  readonly topic: string;
  readonly kind: string;
  /** Null if none were given. */
  readonly options: { readonly [name: string]: JsonValue } | null;
  /** A lambda as text. If empty, every event matches. */
  readonly match: string;
}
