/** The points that InfluxDB has recently sent to a remote cluster's members. Database access is read-only. */
import { err, type Result } from '../../member/base/result.ts';
import type { RecentWrite } from '../contract/requests.ts';
import { recentInInflux } from '../lab/data/influx-recent.ts';
import type { KapacitorApi } from '../deploy/server/kapacitor-api.ts';
import { influxOf } from './influx-access.ts';

/**
 * Reads recent points from the InfluxDB that a remote member uses. Fails if that InfluxDB needs a login, because the
 * member's API reveals InfluxDB's address but not the credentials.
 */
export async function recentElsewhere(api: KapacitorApi, seconds: number): Promise<Result<RecentWrite[], string>> {
  const influx = await influxOf(api);
  if (influx === null) return err('its members do not say which InfluxDB they use');
  if (influx['needs-login']) return err(`its InfluxDB at ${influx.url} needs a login, which the members do not reveal`);
  return recentInInflux(influx.url, seconds);
}
