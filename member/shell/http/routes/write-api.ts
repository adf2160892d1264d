import type { WriteBody } from '../../../influx/block.ts';
import type { LineProtocolParser } from '../../../influx/line-protocol/parse.ts';

/** What the routes that take points need from the member. */
export interface WriteApi {
  /**
   * Returns undefined if every task has already processed the body. Otherwise returns a promise that resolves when the
   * response can be sent. The delay applies backpressure to the writer.
   */
  accept(body: WriteBody, database: string, retentionPolicy: string): Promise<void> | undefined;
  readonly parser: LineProtocolParser;
  readonly defaultRetentionPolicy: string;
  readonly nowNs: () => bigint;
}
