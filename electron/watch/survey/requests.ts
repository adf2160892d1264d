/**
 * What a survey asks about a server's tasks. Kapacitor 1.5 and 1.8 have all of these fields. A survey never reads logs,
 * `httpOut` or a backup, because an original holds a lock while it answers those.
 */
import type { ApiResult } from '../../../member/api/client.ts';
import type { ReadRequest, ResponseTo } from '../../../member/api/routes/route.ts';
import { listTasks } from '../../../member/api/routes/tasks.ts';

const counterFields = ['status', 'executing', 'error', 'modified', 'last-enabled', 'stats'] as const;

/** Lists the state and the statistics of all tasks. */
export const listCounters = listTasks({ fields: counterFields });

export type CountedTask = ResponseTo<typeof listCounters>['tasks'][number];

export const scriptsPerPage = 100;

/** Lists one page of the tasks' scripts. */
export function listScripts(offset: number) {
  return listTasks({ offset, limit: scriptsPerPage, fields: ['type', 'dbrps', 'script', 'vars'] });
}

interface MeasuredResponse<T> {
  readonly body: T;
  /** The size as it was sent. */
  readonly bytes: number;
  /** The time by the server's clock. */
  readonly serverAt: number;
}

/** Sends one of a survey's requests to its server. */
export type SurveyReader = <T>(request: ReadRequest<T>) => Promise<ApiResult<MeasuredResponse<T>>>;
