/**
 * Reads a remote cluster's definitions and alert services from the first member that responds. Sends only GET requests.
 */
import { getCluster } from '../../member/api/routes/cluster.ts';
import { getTaskDefinition } from '../../member/api/routes/definitions.ts';
import type { ScriptVersion } from '../contract/jobs/backtest.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import type { ApiClient } from '../../member/api/client.ts';
import { namingProxy, type ConnectionSecrets, type ConnectionSettings } from '../contract/connections.ts';
import type { InfluxSections } from '../contract/influx-sections.ts';
import { withFluxTasks } from '../deploy/server/flux-tasks.ts';
import { readDefinitions, type Definitions } from '../deploy/server/definitions.ts';
import { fetchInfluxSource } from '../deploy/server/influx-access.ts';
import { pollingClient, retryingClient } from '../watch/api-transport.ts';
import type { LongWork } from '../deploy/server/reached-member.ts';
import { quickRead } from '../watch/cluster-watch.ts';
import { accessTo, settingsFor } from './access.ts';
import { readServices, type Services } from './alert-services.ts';
import { proxyDetour } from './proxy-detour.ts';
import { TunnelKeeper } from './ssh/tunnel-keeper.ts';
import { readInfluxSections } from './used-influx.ts';

/** All that a copy of a cluster needs. */
export interface ClusterSetup extends Definitions {
  /**
   * The alert services, or an error if the member refuses to list them. The definitions can be copied even
   * if it refuses.
   */
  readonly services: Result<Services, string>;
  readonly influx: InfluxSections;
}

/** Reads the definitions, the alert services and the subscription settings of a connection's cluster. */
export function readConnection(
  settings: ConnectionSettings,
  secrets: ConnectionSecrets,
  work?: LongWork,
): Promise<Result<ClusterSetup, string>> {
  return fromAnyMember(settings, secrets, (api) => readSetup(api, work));
}

/** Reads one task. Null if the member that responds has no such task. */
export function readDeployedTask(
  settings: ConnectionSettings,
  secrets: ConnectionSecrets,
  id: string,
): Promise<Result<ScriptVersion | null, string>> {
  return fromAnyMember(settings, secrets, (api) => readTaskVersion(api, id));
}

/**
 * Reads the address of the cluster's InfluxDB. It leaves out the login that an original's configuration may have
 * there.
 */
export function readInfluxAddress(
  settings: ConnectionSettings,
  secrets: ConnectionSecrets,
): Promise<Result<string, string>> {
  return fromAnyMember(settings, secrets, async (api) => {
    const influx = await fetchInfluxSource(api);
    if (!influx.ok) return influx;
    if (influx.value === null) return err(`${api.shown} does not say which InfluxDB it uses`);

    const { origin, pathname } = new URL(influx.value.url);
    return ok(origin + pathname.replace(/\/$/, ''));
  });
}

/** Reads a task's script, databases and vars from one server. Null if it has no such task. */
export async function readTaskVersion(api: ApiClient, id: string): Promise<Result<ScriptVersion | null, string>> {
  const task = await api.send(getTaskDefinition(id));
  if (task.ok) {
    const { script, dbrps, vars } = task.value;
    return ok({ task: id, script, dbrps, vars });
  }

  const { code, message } = task.error;
  if (code === 'not-found') return ok(null);
  if (code === 'unreachable') return err(message);
  if (code === 'malformed') return err(`${api.shown} does not respond like a Kapacitor server`);
  return err(`${api.shown}: ${id}: ${message}`);
}

/** Tries the entered addresses and then the members that were found through them, until `read` succeeds with one. */
export async function fromAnyMember<T>(
  settings: ConnectionSettings,
  secrets: ConnectionSecrets,
  read: (api: ApiClient) => Promise<Result<T, string>>,
): Promise<Result<T, string>> {
  const { tunnel: through, urls, found: foundMembers = [] } = settings;
  const entered = urls.map((url) => ({ url, via: url, clusterId: null }));
  const remembered = foundMembers.filter(({ url }) => !urls.includes(url));
  const tunnel = through === null ? null : new TunnelKeeper(through, secrets.tunnelPassword ?? null, () => undefined);

  let last: Result<T, string> = err('this connection has no address');
  try {
    for (const { url, via, clusterId } of [...entered, ...remembered]) {
      const entrance = await tunnel?.entranceTo(url);
      if (entrance?.ok === false) return err(`${entrance.error.cause} ${entrance.error.text}`.trim());

      const detour = entrance ?? (settings.usesProxy === true ? proxyDetour(url) : ok(null));
      if (!detour.ok) return detour;

      const access = accessTo(url, settingsFor(via, settings), secrets, detour.value);
      const isMember = clusterId === null || (await confirmCluster(pollingClient(url, access), clusterId));
      if (isMember) {
        const api = retryingClient(url, access);
        last = api.ok ? await read(api.value) : api;
        if (!last.ok) last = err(namingProxy(last.error, detour.value));
      }

      access.agent.destroy();
      if (last.ok) return last;
    }
    return last;
  } finally {
    tunnel?.close();
  }
}

/** Whether a remembered address says that it still belongs to this cluster. */
async function confirmCluster(api: ApiClient, clusterId: string): Promise<boolean> {
  const cluster = await api.send(getCluster(['cluster-id']), quickRead);
  return cluster.ok && cluster.value['cluster-id'] === clusterId;
}

async function readSetup(api: ApiClient, work: LongWork | undefined): Promise<Result<ClusterSetup, string>> {
  const tickDefinitions = await readDefinitions(api, work?.signal, work?.onProgress);
  const definitions = await withFluxTasks(tickDefinitions, api);
  if (!definitions.ok) return definitions;

  const influx = await readInfluxSections(api);
  if (!influx.ok) return influx;

  const services = await readServices(api);
  return ok({ ...definitions.value, services, influx: influx.value });
}
