/** Reads from the InfluxDB of a remote cluster, by the connection's route. */
import { err, type Result } from '../../member/base/result.ts';
import type { KapacitorApi } from '../deploy/server/kapacitor-api.ts';
import { askInflux, type AskInflux } from '../watch/subscriptions.ts';
import { agentFor, type Detour } from './access.ts';
import { influxOf } from '../deploy/server/influx-access.ts';

/** Fails if that InfluxDB needs a login, because a member reveals only its address. */
export async function fromInfluxOf<T>(
  api: KapacitorApi,
  detourTo: (url: string) => Promise<Result<Detour, string>>,
  read: (ask: AskInflux) => Promise<Result<T, string>>,
): Promise<Result<T, string>> {
  const influx = await influxOf(api);
  if (influx === null) return err('its members do not say which InfluxDB they use');
  if (influx['needs-login']) return err(`its InfluxDB at ${influx.url} needs a login, which the members do not reveal`);
  const detour = await detourTo(influx.url);
  if (!detour.ok) return detour;
  const agent = agentFor(influx.url, { ca: null, certificate: null, skipVerify: false }, detour.value);
  return read((statement) => askInflux(influx.url, statement, { agent })).finally(() => agent.destroy());
}
