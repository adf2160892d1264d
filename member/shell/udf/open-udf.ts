import type { UdfConnection } from '../../pipeline/nodes/udf/udf-port.ts';

/** A connection to a UDF, with operations that only the service may use. */
export interface OpenUdf extends UdfConnection {
  /** Kills the UDF immediately. */
  kill(): void;
}

export interface UdfEnds {
  /** Logs that the UDF did not exit in time and is being killed. */
  killing(reason: string): void;
  gone(): void;
}
