/**
 * What a member and a user-defined function tell each other during setup: the function's options, and whether it takes
 * and produces streams or batches.
 */

/** The option types as they are named in error messages. Each one's index is its numeric value in the protocol. */
export const optionTypes = ['BOOL', 'INT', 'DOUBLE', 'STRING', 'DURATION'] as const;

export type UdfOptionType = (typeof optionTypes)[number];

export interface UdfInfo {
  readonly wants: 'stream' | 'batch';
  readonly provides: 'stream' | 'batch';
  /** The argument types of each option, keyed by option name. Only a stand-in has `any`. */
  readonly options: ReadonlyMap<string, readonly UdfOptionType[] | 'any'>;
}

export interface UdfOptionValue {
  readonly type: UdfOptionType;
  /** Integers and durations are bigints. */
  readonly value: boolean | bigint | number | string;
}

export interface UdfOption {
  readonly name: string;
  readonly values: readonly UdfOptionValue[];
}

export interface InitRequest {
  readonly options: readonly UdfOption[];
  readonly taskId: string;
  readonly nodeId: string;
}

/**
 * The field numbers in the top-level messages that wrap every request and response. Most requests use the same number
 * as their response.
 */
export const messageField = {
  info: 1,
  init: 2,
  keepalive: 3,
  snapshot: 4,
  restore: 5,
  error: 6,
  begin: 16,
  point: 17,
  end: 18,
} as const;
