/** A day of this member's load, and what each task costs (http-api.md#cluster). */
import { basePath, loadHistoryPath, taskCostsPath } from '../../api/paths.ts';
import type { LoadHistory, TaskCosts } from '../../api/routes/load-history.ts';
import { quickList } from '../exchange.ts';
import type { Route } from '../router.ts';

export interface LoadHistoryApi {
  readonly history: () => LoadHistory;
  readonly costs: () => TaskCosts;
}

export function loadHistoryRoutes({ history, costs }: LoadHistoryApi): readonly Route[] {
  return [
    { method: 'GET', pattern: basePath + loadHistoryPath, handle: () => quickList(history()) },
    { method: 'GET', pattern: basePath + taskCostsPath, handle: () => quickList(costs()) },
  ];
}
