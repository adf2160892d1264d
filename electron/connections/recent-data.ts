/** Reads from the InfluxDB of a remote cluster, by the connection's route. */
import { err, type Result } from '../../member/base/errors/result.ts';
import { chooseInflux, type InfluxAccess, type InfluxSource } from '../deploy/server/influx-access.ts';
import { askInflux, withoutLogin, type AskInflux } from '../watch/subscriptions.ts';
import { agentFor } from './access.ts';
import { namingProxy, type Detour } from '../contract/connections.ts';

/**
 * Connects to the cluster's InfluxDB, runs `read`, and disconnects. `used` is what a member says. It reveals only
 * the address, so a login must be among what the user has given.
 */
export async function readFromInflux<T>(
  used: InfluxSource | null,
  access: InfluxAccess,
  detourTo: (url: string) => Promise<Result<Detour, string>>,
  read: (ask: AskInflux) => Promise<Result<T, string>>,
): Promise<Result<T, string>> {
  const chosen = chooseInflux(access, used);
  if (!chosen.ok) return chosen;

  const url = chosen.value;
  const { address = used?.url, skipVerify = false } = access;
  if (used !== null && address === used.url && used['needs-login'] && new URL(url).password === '')
    return err(`its InfluxDB at ${address} needs a login, which the members do not reveal`);

  const detour = await detourTo(withoutLogin(url));
  if (!detour.ok) return detour;

  const agent = agentFor(url, { ca: null, certificate: null, skipVerify }, detour.value);
  const found = await read((statement) => askInflux(url, statement, { agent })).finally(() => agent.destroy());
  return found.ok ? found : err(namingProxy(found.error, detour.value));
}
