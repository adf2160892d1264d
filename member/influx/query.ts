/** The two kinds of query that a batch task can send, and the reader for the response to each. */
import { AnswerReader, type BatchReader } from './answer-reader.ts';
import { FluxReader } from './flux-reader.ts';

/** An InfluxQL SELECT, or a Flux script. */
export type InfluxQuery = string | FluxQuery;

export interface FluxQuery {
  readonly script: string;
  /** What `now()` and relative ranges in the script refer to, in nanoseconds since 1970. */
  readonly nowNs: bigint;
  /** Empty if they are not set. */
  readonly org: string;
  readonly orgId: string;
}

export function readerFor(query: InfluxQuery, byName: boolean): BatchReader {
  return typeof query === 'string' ? new AnswerReader(byName) : new FluxReader(query.nowNs);
}
