/** The plain types that every layer of the pipeline shares. */

export type TaskType = 'stream' | 'batch';

/** What a project's task reads if nothing names a database. A lab's sample data goes there. */
export const defaultPlace: Dbrp = { db: 'telegraf', rp: 'autogen' };

export interface Dbrp {
  readonly db: string;
  readonly rp: string;
}

/** The `[deadman]` section: settings for the alert nodes that `deadman()` creates. */
export interface DeadmanSettings {
  readonly isGlobal: boolean;
  readonly threshold: number;
  readonly intervalNs: bigint;
  readonly id: string;
  readonly message: string;
}

/** An error in a script, worded as in Kapacitor 1.5.4 but without the prefix that the API adds. */
export interface DefineError {
  /** For `script` errors, the API's message begins with `invalid TICKscript: `. For `type` errors, it has no prefix. */
  readonly kind: 'script' | 'type';
  readonly message: string;
  /** 0 if the error has no position. */
  readonly line: number;
  readonly char: number;
}
