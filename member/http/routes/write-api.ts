import { err, type Result } from '../../base/errors/result.ts';
import type { WriteErrors, WriteQueue, WriteTarget } from '../../io/intake/write-queue.ts';
import type { Query } from '../../io/network/query.ts';
import type { Exchange } from '../exchange.ts';
import { BodyError } from '../read-body.ts';

/** What the routes that take points need from the member. */
export interface WriteApi {
  readonly writes: WriteQueue;
  readonly defaultRetentionPolicy: string;
}

export function allowsPartial(query: Query): boolean {
  return query.get('accept_partial') !== 'false';
}

/** Reads the request's body, and resolves once the tasks have its points. An error means that they got none. */
export async function takeWrite(
  exchange: Exchange,
  target: WriteTarget,
  { writes }: WriteApi,
): Promise<Result<WriteErrors, Pick<BodyError, 'status' | 'message'>>> {
  let body: Buffer;
  try {
    body = await exchange.body();
  } catch (error) {
    if (!(error instanceof BodyError)) throw error;
    // There was no memory to read the body, so its points can't be counted.
    if (error.status === 503) writes.noteRefused(target, 0);
    return err(error);
  }
  const { database, retentionPolicy, precision } = target;
  // An invalid line is reported before a missing database, as in 1.5.4.
  if (database === '') return err({ status: 400, message: writes.errorIn(target, body) ?? 'database is required' });
  const taken = await writes.add({
    database,
    retentionPolicy,
    precision,
    body,
    userAgent: exchange.header('user-agent'),
    connection: exchange.connection,
    hasLeft: exchange.hasLeft,
    allowsPartial: allowsPartial(exchange.query),
  });
  return taken.ok ? taken : err({ status: 503, message: taken.error });
}
