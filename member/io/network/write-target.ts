/** The routes that take points, and where a request to one of them writes. Routes and permissions must agree on this. */
import { basePath } from '../../api/paths.ts';
import type { Query } from './query.ts';

/** The version of InfluxDB whose API the route follows. */
export type WriteProtocol = 1 | 2 | 3;

export const writePaths: ReadonlyMap<string, WriteProtocol> = new Map([
  [`${basePath}/write`, 1],
  ['/write', 1],
  ['/api/v2/write', 2],
  ['/api/v3/write_lp', 3],
]);

/** InfluxDB 2 and 3 have no retention policies, and write `db/rp` where they stand in for 1. Missing parts are empty. */
export function writeTargetOf(path: string, query: Query): { readonly database: string; readonly policy: string } {
  const protocol = writePaths.get(path) ?? 1;
  if (protocol === 1) return { database: query.get('db'), policy: query.get('rp') };
  const [database = '', ...rest] = query.get(protocol === 2 ? 'bucket' : 'db').split('/');
  return { database, policy: rest.join('/') };
}
