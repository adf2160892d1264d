import type { Result } from '../../base/errors/result.ts';
import { findNamelessTemplates } from '../odd-entries.ts';
import { listTemplates } from './tasks.ts';
import type { ReadRequest } from './route.ts';

type Get = <T>(request: ReadRequest<T>) => Promise<Result<T, unknown>>;

/** The IDs of the `total` templates that an original lists without one. */
export function fetchNamelessTemplates(total: number, get: Get): Promise<readonly string[]> {
  return findNamelessTemplates(total, async (pattern) => {
    const list = await get(listTemplates({ fields: ['id'], pattern }));
    return list.ok ? (list.value.namelessCount ?? 0) : null;
  });
}
