/** `/cluster/carried-alerts`: takes the open alerts of the server that this member replaces (verdict.md#routes-for-the-app). */
import { carryOrder, type CarryOrder, type CarryResult } from '../../api/carried-alerts.ts';
import { basePath, carriedAlertsPath } from '../../api/paths.ts';
import type { carryResult } from '../../api/routes/cluster.ts';
import type { Sent } from '../../api/routes/route.ts';
import type { Result } from '../../base/errors/result.ts';
import { failure, json, type Exchange, type PlainReply } from '../exchange.ts';
import { readJson } from '../json-body.ts';
import type { Route } from '../router.ts';

export interface CarryApi {
  carryAlerts(order: CarryOrder): Promise<Result<CarryResult, string>>;
}

export function carriedAlertRoutes(api: CarryApi): readonly Route[] {
  return [{ method: 'PUT', pattern: `${basePath}${carriedAlertsPath}`, handle: (exchange) => carry(exchange, api) }];
}

async function carry(exchange: Exchange, api: CarryApi): Promise<PlainReply> {
  const body = await readJson(exchange);
  if (!body.ok) return failure(400, `invalid JSON: ${body.error}`);
  const problem = carryOrder(body.value, 'body');
  if (problem !== null) return failure(400, problem);
  const carried = await api.carryAlerts(body.value as CarryOrder);
  return carried.ok ? json(carried.value satisfies Sent<typeof carryResult>) : failure(500, carried.error);
}
