/**
 * Points that arrive without a retention policy, on a member whose `default-retention-policy` is empty. They go to
 * `autogen`. A task that reads the empty policy gets them under that name, as in 1.5.4, so its `influxDBOut` still
 * writes to the database's default policy. It doesn't get the points that name `autogen`, which may be copies.
 */
import type { WriteBody } from '../influx/block.ts';
import type { Dbrp } from './task-types.ts';

export const defaultPolicy = 'autogen';

/** The policies under which tasks read the points that were written to `rp`. */
export function policiesFedBy(rp: string): readonly string[] {
  return rp === '' ? [defaultPolicy, ''] : [rp];
}

/** The same points in `autogen`. The columns are shared. */
export function inDefaultPolicy(body: WriteBody): WriteBody {
  return { ...body, blocks: body.blocks.map((block) => ({ ...block, retentionPolicy: defaultPolicy })) };
}

/** Leaves out the empty policy of a database whose `autogen` is listed too, or its points would arrive twice. */
export function distinctSources(dbrps: readonly Dbrp[]): readonly Dbrp[] {
  const readsDefault = (database: string): boolean =>
    dbrps.some(({ db, rp }) => db === database && rp === defaultPolicy);
  return dbrps.filter(({ db, rp }) => rp !== '' || !readsDefault(db));
}
