import type { UdfConnection } from '../../pipeline/nodes/udf/udf-port.ts';

/**
 * A connection to a UDF, plus operations that only the member's UDF service may use. Pipeline nodes get a plain
 * `UdfConnection`.
 */
export interface OpenUdf extends UdfConnection {
  /** Kills the UDF immediately. */
  kill(): void;
}

export interface UdfEnds {
  /** Logs that the UDF did not exit in time and is being killed. */
  killing(reason: string): void;
  gone(): void;
}
